/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A description of a process, as recorded in the store.
 *
 * @param id the process id
 * @param type the name of the process type
 * @param tag the tag, or {@code null} if the process has none
 * @param asleep whether the process is passivated
 * @param node the name of the node on which the process last started, or
 * {@code " unlisted"} if {@code ensure} has stopped the process
 * @param nextReminder when the next reminder is due, or {@code null} if the process has
 * none
 * @param changedAt when the process last saved its state, started or was passivated
 * @since 0.1.0
 */
public record StoredProcessInfo(String id, String type, @Nullable String tag, boolean asleep, String node,
		@Nullable Instant nextReminder, Instant changedAt) {
}
