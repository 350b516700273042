/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import io.processhub.StopReason;

/**
 * Told what happens to the processes of one type on this node, and to each of their
 * messages. Called within every call of a process, so it must do no more than count.
 *
 * @since 0.1.0
 */
public interface ProcessMonitor {

	/**
	 * Counts nothing.
	 */
	ProcessMonitor NONE = new ProcessMonitor() {

		@Override
		public boolean isActive() {
			return false;
		}

	};

	/**
	 * Return whether it is worth while to measure how long messages wait.
	 * @return whether anybody wants to know
	 */
	default boolean isActive() {
		return true;
	}

	/**
	 * A message has waited in the mailbox and is handled now.
	 * @param nanos how long it has waited
	 */
	default void waited(long nanos) {
	}

	/**
	 * A handler has returned, or thrown.
	 * @param nanos how long it took
	 */
	default void handled(long nanos) {
	}

	/**
	 * A handler has thrown, or the answer that it promised has failed.
	 */
	default void failed() {
	}

	/**
	 * A call was dropped before its handler, because its reply would have been late.
	 */
	default void expired() {
	}

	/**
	 * An instance has crashed.
	 */
	default void crashed() {
	}

	/**
	 * An instance runs in the place of one that crashed or ended.
	 */
	default void restarted() {
	}

	/**
	 * A process has crashed more often than allowed and was given up.
	 */
	default void givenUp() {
	}

	/**
	 * An instance stops, other than by a crash.
	 * @param reason why
	 */
	default void stopped(StopReason reason) {
	}

}
