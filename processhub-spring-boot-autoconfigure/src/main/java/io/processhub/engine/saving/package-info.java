/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Saves the states of processes in the directory and in the store, and takes them from
 * there.
 * <p>
 * With {@code AUTO}, states are copied in batches of limited size, and copied anew if the
 * directory does not answer: many processes may have changed, and nothing waits for them.
 * With {@code CLUSTER} and {@code STORE}, a save is repeated until it is done.
 * <p>
 * With {@code NONE}, only the reminders are saved, when they change. With {@code AUTO}, a
 * state is also saved when its reminders change.
 */
@NullMarked
package io.processhub.engine.saving;

import org.jspecify.annotations.NullMarked;
