/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.concurrent.TimeoutException;

/**
 * The failure of an attempt that the hub has cancelled after the timeout of its task. The
 * work of the attempt may have succeeded. The class name is part of the persistence
 * format.
 */
@SuppressWarnings("serial")
public final class AttemptTimeoutException extends TimeoutException {

	public AttemptTimeoutException(String task, Duration timeout) {
		super("The task '%s' has exceeded its timeout of %d ms".formatted(task, timeout.toMillis()));
	}

}
