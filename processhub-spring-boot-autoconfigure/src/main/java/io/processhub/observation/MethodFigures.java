/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.time.Duration;

/**
 * The messages of one method of a process type on this node, since the hub has started.
 * Thread-safe.
 *
 * @since 0.1.0
 */
public interface MethodFigures {

	/**
	 * Return the name of the process type.
	 * @return the name
	 */
	String type();

	/**
	 * Return the interface and the method, or the class of the messages.
	 * @return the name without its package
	 */
	String method();

	/**
	 * Return the number of messages that this node has handled, including the errors.
	 * @return the number
	 */
	long handled();

	/**
	 * Return the number of handlers on this node that have failed.
	 * @return the number
	 */
	long errors();

	/**
	 * Return the number of calls from this node that have timed out.
	 * @return the number
	 */
	long timeouts();

	/**
	 * Return the number of calls from this node that were refused because of overload.
	 * @return the number
	 */
	long rejections();

	/**
	 * Return a percentile of the durations of the handlers in the last minute.
	 * @param fraction the fraction of the handlers that took no longer, such as 0.99
	 * @return the duration with an error of up to 13 %, or zero if no handler has ended
	 */
	Duration duration(double fraction);

}
