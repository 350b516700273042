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

import org.springframework.aot.hint.annotation.Reflective;

/**
 * Marks a method of a singleton bean as a task: a durable background job with retries and
 * cluster-wide limits. A task is started with
 * {@link io.processhub.MessagingOperations#submit(Object)} or
 * {@link io.processhub.process.ProcessContext#request(Object)}, and the type of its first
 * parameter selects the method. A {@link io.processhub.process.TaskContext} may follow.
 * <p>
 * A task runs at least once. If the method is transactional, the same transaction marks
 * the task as completed, so that its changes to the database are committed exactly once.
 * Any exception rolls that transaction back, unless {@code noRollbackFor} lists it.
 * <p>
 * All attributes except {@link #per()} may contain property placeholders.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface HubTask {

	/**
	 * The name under which waiting tasks are stored. Defaults to the name of the
	 * parameter's class, without the package.
	 * @return the name of the task
	 */
	String name() default "";

	/**
	 * The id of the hub that runs the task. Defaults to the only hub or the primary hub.
	 * @return the hub id
	 */
	String hub() default "";

	/**
	 * The number of these tasks that may run at once in the whole cluster.
	 * @return a number between 1 and 10,000
	 */
	String concurrency() default "8";

	/**
	 * The maximum rate at which attempts start in the whole cluster, such as
	 * {@code 100/s} or {@code 5/10m}. The starts are evenly spaced. By default there is
	 * no limit.
	 * @return a count, a slash, and a unit or a duration
	 */
	String rate() default "";

	/**
	 * A SpEL expression for a key, such as {@code #sync.tenant}. The limits then apply to
	 * each key separately. The task is the root object, and is also available under the
	 * name of its parameter.
	 * @return the expression
	 */
	String per() default "";

	/**
	 * How long one attempt may run. The attempt is then
	 * {@linkplain io.processhub.process.TaskContext#isCancelled() cancelled}, and fails
	 * with a {@link java.util.concurrent.TimeoutException}. The time that a task waits in
	 * its queue, or for the connection of its transaction, does not count. By default
	 * there is no timeout.
	 * @return a simple ({@code 30s}) or ISO-8601 duration
	 */
	String timeout() default "";

	/**
	 * How long running tasks may take to finish when their node shuts down. They are then
	 * interrupted, and run again later. Defaults to the shutdown timeout of the hub.
	 * @return a simple ({@code 10s}) or ISO-8601 duration
	 */
	String shutdownTimeout() default "";

}
