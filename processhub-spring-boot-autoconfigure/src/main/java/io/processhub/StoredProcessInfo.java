/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A process in the store.
 *
 * @param id the process id
 * @param type the name of its type
 * @param tag its tag, or {@code null} if it has none
 * @param asleep whether it sleeps
 * @param node the name of the node that it last started on
 * @param nextReminder when its next reminder is due, or {@code null} if it has none
 * @param changedAt when it last saved its state, started or fell asleep
 * @since 0.1.0
 */
public record StoredProcessInfo(String id, String type, @Nullable String tag, boolean asleep, String node,
		@Nullable Instant nextReminder, Instant changedAt) {
}
