/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The shop of the tutorial after step 4, with passivation and a reminder.
 */
@NullMarked
package io.processhub.examples.tutorial.reminder;

import org.jspecify.annotations.NullMarked;
