/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

import io.processhub.StopReason;

/**
 * Implemented by a process that needs callbacks when an instance starts and stops.
 *
 * @since 0.1.0
 */
public interface ProcessLifecycle {

	/**
	 * Called once on a worker thread, before any message is handled. An exception crashes
	 * the process.
	 * @param context the context of the instance
	 * @throws Exception if the process cannot start
	 */
	default void started(ProcessContext context) throws Exception {
	}

	/**
	 * Called once on a worker thread, after the last message has been handled. This
	 * method is not called after a crash or when the node dies. An exception is logged.
	 * @param reason the reason why the instance stops
	 * @throws Exception if the cleanup fails
	 */
	default void stopping(StopReason reason) throws Exception {
	}

}
