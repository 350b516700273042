/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A process in a list of the store.
 *
 * @param process the process
 * @param asleep whether it sleeps
 * @param wakeAt when it is to be woken, or {@code null} if never or if it is awake
 * @param calls the {@link StoredState#calls()} of one that is awake, which have its
 * reminders
 * @param changedAt when its entry has last changed
 * @since 0.1.0
 */
public record ListedProcess(StoredProcess process, boolean asleep, @Nullable Instant wakeAt, byte @Nullable [] calls,
		Instant changedAt) {
}
