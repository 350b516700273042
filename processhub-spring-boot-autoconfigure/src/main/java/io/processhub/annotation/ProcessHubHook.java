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

import io.processhub.hook.HookHandler;
import io.processhub.hook.HookKey;

/**
 * Marks a method of a singleton bean as a handler for an event of a hub. The method takes
 * either the payload of the hook key or no parameters. For
 * {@link HookKey#CHILD_DATA_ALTER}, it takes and returns a
 * {@link io.processhub.hook.ChildDataAlter}; for all other keys, the return value is
 * ignored.
 * <p>
 * Like a {@link HookHandler}, the method is invoked on a worker thread, for one event at
 * a time. An exception is logged and has no other effect. These limits apply:
 * <ul>
 * <li>After one second, the hub stops waiting for the handler, and does not invoke it
 * again until it has returned.</li>
 * <li>A start, move or stop waits at most two seconds for all of its handlers. Handlers
 * for {@code CHILD_DATA_ALTER} have one second for each process, and may be invoked
 * concurrently by several starts.</li>
 * <li>When 100,000 events are queued, further events are dropped.</li>
 * </ul>
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface ProcessHubHook {

	/**
	 * The event that the method handles.
	 * @return the hook key
	 */
	HookKey value();

	/**
	 * The id of the handler, which must be unique among the handlers of the key. Defaults
	 * to {@code beanName.methodName}.
	 * @return the id
	 */
	String id() default "";

	/**
	 * The priority of the handler. Handlers with a lower value are invoked first.
	 * @return the priority
	 */
	int priority() default HookHandler.DEFAULT_PRIORITY;

	/**
	 * The hub whose events the method handles. Defaults to all hubs of the application.
	 * @return the hub id, which may contain property placeholders
	 */
	String hub() default "";

}
