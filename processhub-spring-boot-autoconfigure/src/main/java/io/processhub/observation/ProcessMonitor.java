/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import io.processhub.StopReason;

/**
 * Callbacks for collecting metrics about the processes of one type on this node and their
 * messages. The methods are called for every message, so they must do no more than update
 * counters.
 *
 * @since 0.1.0
 */
public interface ProcessMonitor {

	/**
	 * A monitor that does nothing.
	 */
	ProcessMonitor NONE = new ProcessMonitor() {

		@Override
		public boolean isActive() {
			return false;
		}

	};

	/**
	 * Return whether this monitor records anything. If not, the hub does not measure how
	 * long messages wait.
	 * @return {@code true} by default
	 */
	default boolean isActive() {
		return true;
	}

	/**
	 * Called when a message is taken from the mailbox to be handled.
	 * @param nanos how long the message has waited, in nanoseconds
	 */
	default void waited(long nanos) {
	}

	/**
	 * Called when a handler has returned or thrown an exception.
	 * @param nanos how long the handler took, in nanoseconds
	 */
	default void handled(long nanos) {
	}

	/**
	 * Called when a handler has thrown an exception, or its asynchronous result has
	 * failed.
	 */
	default void failed() {
	}

	/**
	 * Called when a call is dropped without being handled, because its reply would arrive
	 * too late.
	 */
	default void expired() {
	}

	/**
	 * Called when an instance has crashed.
	 */
	default void crashed() {
	}

	/**
	 * Called when a new instance has replaced one that crashed or ended.
	 */
	default void restarted() {
	}

	/**
	 * Called when a process has failed permanently, because it has exceeded its restart
	 * limit.
	 */
	default void givenUp() {
	}

	/**
	 * Called when an instance stops for a reason other than a crash.
	 * @param reason the reason for the stop
	 */
	default void stopped(StopReason reason) {
	}

}
