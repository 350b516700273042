/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Kills nodes and databases under load, and finds out whether a change that was answered
 * or a durable message is lost, or counts twice.
 */
@NullMarked
package io.processhub.kill;

import org.jspecify.annotations.NullMarked;
