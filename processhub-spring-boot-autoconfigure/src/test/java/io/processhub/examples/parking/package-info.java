/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Parking garages that show the life cycle, reminders, errors and threads of processes.
 */
@NullMarked
package io.processhub.examples.parking;

import org.jspecify.annotations.NullMarked;
