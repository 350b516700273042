/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.util.concurrent.ThreadFactory;

/**
 * The interface through which a hub controls threads that run user code. It creates the
 * dedicated threads of background processes, and interrupts handlers and tasks.
 */
@FunctionalInterface
public interface UserThreads extends ThreadFactory {

	/**
	 * Ask the handler, callback or task that runs on a thread to end. The request may be
	 * ignored, as the {@link InterruptPolicy} decides.
	 */
	default void interrupt(Thread thread) {
		thread.interrupt();
	}

}
