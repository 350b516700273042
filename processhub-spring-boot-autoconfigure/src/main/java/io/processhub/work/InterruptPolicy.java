/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.util.concurrent.ThreadFactory;

/**
 * Decides whether the hubs may interrupt threads that run user code or access the store.
 */
public interface InterruptPolicy {

	/**
	 * The policy for an application in which interrupts do no harm.
	 */
	InterruptPolicy ALWAYS = new InterruptPolicy() {

		@Override
		public boolean mayInterrupt() {
			return true;
		}

		@Override
		public UserThreads userThreads(ThreadFactory loopThreads) {
			return loopThreads::newThread;
		}

	};

	/**
	 * Return whether interrupts are allowed. Never blocks.
	 */
	boolean mayInterrupt();

	/**
	 * Return threads that follow this policy.
	 * @param loopThreads creates the ordinary threads of background processes
	 */
	UserThreads userThreads(ThreadFactory loopThreads);

}
