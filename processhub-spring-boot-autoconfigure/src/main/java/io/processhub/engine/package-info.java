/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Puts the rooms of the engine together. {@link io.processhub.engine.HubEngine} is the
 * entry point.
 * <p>
 * From the bottom up, the rooms are {@code support}, {@code protocol}, {@code view},
 * {@code records}, {@code saving}, {@code placement}, {@code events}, {@code routing},
 * {@code lifecycle}, {@code move}, {@code reconcile}, {@code heal}, {@code control},
 * {@code durable} and {@code streams}. Each knows only the rooms beneath it.
 * <p>
 * If a process ran twice, look at {@code InstanceReview} and {@code InstanceCheck}, after
 * a healed split also at {@code Rejoin} and {@code Slot.merge}. If messages came out of
 * order, look at {@code WaitingRoom} and {@code MessageSequence}.
 */
@NullMarked
package io.processhub.engine;

import org.jspecify.annotations.NullMarked;
