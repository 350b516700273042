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

import org.springframework.beans.factory.config.ConfigurableBeanFactory;
import org.springframework.context.annotation.Scope;
import org.springframework.core.annotation.AliasFor;
import org.springframework.stereotype.Component;

import io.processhub.RestartPolicy;

/**
 * Marks a class as a process type: a prototype bean of which a hub creates an instance
 * for each process.
 *
 * @since 0.1.0
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Component
@Scope(ConfigurableBeanFactory.SCOPE_PROTOTYPE)
public @interface HubProcess {

	/**
	 * The name of the process type. By default the bean name.
	 * @return the type name
	 */
	@AliasFor(annotation = Component.class)
	String value() default "";

	/**
	 * The id of the hub that the type belongs to. By default the only or primary hub.
	 * @return the hub id
	 */
	String hub() default "";

	/**
	 * The id of a process of this type that is started with the hub. By default none.
	 * @return the process id
	 */
	String id() default "";

	/**
	 * The class of the argument that a process of this type takes. The {@code argument}
	 * of a process in the configuration is bound to it like properties to a
	 * {@code @ConfigurationProperties} class: through the constructor of a record or of a
	 * class that has only one, otherwise through setters. Like any argument, it must be
	 * serializable. A process that is declared without an argument, in the configuration
	 * or by {@link #id()}, gets one with the defaults of a class that has properties. An
	 * argument that is passed to a start at run time is checked against it only with
	 * {@link Durability#STORE}.
	 * <p>
	 * By default an argument is taken as it is written: text, numbers included, as a
	 * {@code String}, and the rest as a {@code List} and a {@code Map} of these.
	 * @return the class of the argument
	 */
	Class<?> argumentType() default Object.class;

	/**
	 * When a process of this type is restarted after it ended.
	 * @return the restart policy
	 */
	RestartPolicy restart() default RestartPolicy.PERMANENT;

	/**
	 * How long a process of this type may take to stop, as a simple ({@code 10s}) or
	 * ISO-8601 duration. By default the timeout of the hub.
	 * @return the shutdown timeout
	 */
	String shutdownTimeout() default "";

	/**
	 * A tag to find processes of this type by. By default none.
	 * @return the tag
	 */
	String tag() default "";

	/**
	 * The labels that a node must have to run processes of this type, from
	 * {@code processhub.cluster.labels}. Each is {@code name=value}, or a name alone,
	 * which any value but {@code false} fulfils. While there is no such node, the
	 * processes wait. By default none.
	 * @return the labels
	 */
	String[] labels() default {};

	/**
	 * What an exception from a handler means.
	 * @return the error policy
	 */
	ErrorPolicy onError() default ErrorPolicy.REPLY;

	/**
	 * Whether a handler may run on the thread of its caller, if that is on the same node,
	 * the process is idle, and the handler is known to be quick. Such a call takes a
	 * tenth of the time. But the handler then sees and changes what is bound to the
	 * caller's thread, such as a transaction, the MDC or the security context. By default
	 * handlers run on the workers of the hub.
	 * @return whether callers may run handlers
	 */
	boolean callerRuns() default false;

	/**
	 * The number of handlers of this type that may run at once on a node. Further
	 * messages wait in their mailboxes without holding a thread. A handler that waits for
	 * a call to another process does not block the calls that it needs, even if those
	 * exceed the limit. Placeholders are resolved. By default there is no limit.
	 * @return a whole number of 1 or more
	 */
	String maxConcurrency() default "";

	/**
	 * The ids of processes that need not be started: the first message to such an id
	 * starts the process, without an argument. {@code *} stands for any text, as in
	 * {@code room-*}. If several types match, the longest pattern counts. By default
	 * none.
	 * @return the pattern
	 */
	String onDemand() default "";

	/**
	 * After how long without a message a process with such an id goes to sleep, as a
	 * simple ({@code 15m}) or ISO-8601 duration of a second or more. It leaves memory and
	 * registry, and the next message or reminder wakes it with its state, for which it
	 * must be {@code durable = STORE}. By default it does not sleep.
	 * @return the duration
	 */
	String idle() default "";

	/**
	 * What happens to the state of a process of this type when its node is lost. By
	 * default the next instance continues with a copy that is about a second old.
	 * @return how durable the state is
	 */
	Durability durable() default Durability.AUTO;

	/**
	 * The version of the class of the state. Raise it when the class changes, and no node
	 * of an application with a lower version takes over a process that a node with this
	 * one has had: it would drop what only the new class knows. See also
	 * {@link io.processhub.process.StateUpgrade}.
	 * @return the version, 1 or higher
	 */
	int stateVersion() default 1;

}
