/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.annotation;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Disables backpressure for a method that returns a stream, such as a {@code Flux}, so
 * that the source never waits for a subscriber. Use it for live data that many
 * subscribers share. The annotation can be placed on the method of the interface or of
 * the process class.
 * <p>
 * Without this annotation, the hub requests only as many items as a subscriber can
 * accept, so a slow subscriber slows down the source. The exception is a
 * {@link java.util.concurrent.SubmissionPublisher}, where backpressure would block the
 * process. Without this annotation, such a publisher behaves as with
 * {@link Overflow#ERROR}.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface OnOverflow {

	/**
	 * The default number of items that are buffered for each subscriber.
	 */
	int DEFAULT_BUFFER = 256;

	/**
	 * The strategy to apply when the buffer of a subscriber is full.
	 * @return the overflow strategy
	 */
	Overflow value();

	/**
	 * The number of items that are buffered for each subscriber on the node of the
	 * process. The node of the subscriber has a second buffer of the same size, but of at
	 * most 256 items. With {@link Overflow#ERROR}, the items that the source emits while
	 * the hub subscribes to it, such as a replayed history, do not count against this
	 * size.
	 * @return the buffer size, at least 1
	 */
	int buffer() default DEFAULT_BUFFER;

}
