/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Instant;

/**
 * The exception with which an instance of a process crashed or failed to start. The log
 * has the stack trace.
 *
 * @param time when the supervisor handled the crash
 * @param exception the class name of the exception
 * @param message the message of the exception, or its class name if it has none
 * @since 0.1.0
 * @see SupervisedInstance#lastFailure()
 */
public record ProcessFailure(Instant time, String exception, String message) {
}
