/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.time.Duration;

/**
 * Statistics for one method of a process type on this node, since the hub started.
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
	 * Return the name of the interface and method, or of the message class.
	 * @return the name, without the package
	 */
	String method();

	/**
	 * Return the number of messages that this node has handled, including those whose
	 * handler failed.
	 * @return the number of messages
	 */
	long handled();

	/**
	 * Return the number of invocations of the method that have failed on this node.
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
	 * Return a percentile of the handler durations in the last minute.
	 * @param fraction the percentile as a fraction, such as 0.99
	 * @return the duration, with an error of up to 13 %, or zero if no handler has
	 * completed
	 */
	Duration duration(double fraction);

}
