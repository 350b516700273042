/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.annotation;

/**
 * Determines how an exception from a message handler affects the process. Whether the
 * changes of the handler are undone first depends on {@link HubProcess#atomic()}. A
 * stored process whose handler has been rolled back does not crash under any policy,
 * although {@link #RESTART} replaces its instance.
 *
 * @since 0.1.0
 */
public enum ErrorPolicy {

	/**
	 * The effect depends on the kind of message. If the message is a call, the exception
	 * is returned to the caller, and the process continues with its state. For any other
	 * message, such as a one-way message, the process crashes, and the next instance
	 * receives the state.
	 */
	REPLY,

	/**
	 * Any exception from a handler crashes the process. During a call, the exception is
	 * also returned to the caller.
	 */
	RESTART,

	/**
	 * The same instance continues after any exception from a handler, and keeps its
	 * timers, unless a rollback requires a new instance. An exception that is not
	 * returned to a caller is logged.
	 */
	CONTINUE

}
