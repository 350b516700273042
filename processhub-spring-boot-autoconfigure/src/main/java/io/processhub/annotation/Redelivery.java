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
 * Configures the retries of the durable messages that a handler or a {@link HubTask}
 * fails to handle. On a class, the annotation applies to all methods that do not have
 * their own. Attributes that are not set default to {@code processhub.messages.retry.*}.
 * Calls, reminders and messages that are not durable are not affected.
 *
 * @since 0.1.0
 */
@Target({ ElementType.METHOD, ElementType.TYPE })
@Retention(RetentionPolicy.RUNTIME)
@Documented
public @interface Redelivery {

	/**
	 * The maximum number of attempts, including the first one.
	 * @return the number of attempts, or 0 for the default
	 */
	int maxAttempts() default 0;

	/**
	 * The backoff after the first failed attempt, as a simple ({@code 10s}) or ISO-8601
	 * duration. May contain property placeholders.
	 * @return the initial backoff
	 */
	String initialDelay() default "";

	/**
	 * The factor by which the backoff grows with each further attempt.
	 * @return a factor between 1 and 100, or 0 for the default
	 */
	double multiplier() default 0;

	/**
	 * The maximum backoff, in the same format as {@link #initialDelay()}.
	 * @return the maximum backoff
	 */
	String maxDelay() default "";

	/**
	 * The exceptions after which the message fails permanently without a retry.
	 * Subclasses and nested causes match too.
	 * @return the exception types
	 */
	Class<? extends Throwable>[] noRetryFor() default {};

}
