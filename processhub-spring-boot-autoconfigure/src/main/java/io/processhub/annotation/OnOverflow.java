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
 * Says of a method that returns a stream, such as a {@code Flux}, that its source never
 * waits for a subscriber. Use it for live items that many subscribers share. It may stand
 * in the interface or in the process class.
 * <p>
 * Without it, the source is asked for no more than a subscriber can take, so a slow
 * subscriber slows it down. A {@link java.util.concurrent.SubmissionPublisher}, which
 * would block the process then, counts as {@link Overflow#ERROR}.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface OnOverflow {

	/**
	 * The number of items that are kept for a subscriber unless a method says otherwise.
	 */
	int DEFAULT_BUFFER = 256;

	/**
	 * What happens when the buffer of a subscriber is full.
	 * @return what happens
	 */
	Overflow value();

	/**
	 * How many items are kept for each subscriber on the node of the process. As many
	 * again, but 256 at most, wait on its own node.
	 * @return the number, 1 or more
	 */
	int buffer() default DEFAULT_BUFFER;

}
