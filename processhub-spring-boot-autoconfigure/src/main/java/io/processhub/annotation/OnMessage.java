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
 * Marks a method of a {@link HubProcess} as the handler for messages of its parameter
 * type. If several handlers match, the one with the most specific type receives the
 * message.
 * <p>
 * The method takes the message, optionally followed by a
 * {@link io.processhub.process.ProcessContext}. It may be {@code void}, return the reply,
 * or return a {@link java.util.concurrent.CompletionStage} or a {@code Mono} of the
 * reply. It may also be a Kotlin {@code suspend} function. The next message is not
 * handled until an asynchronous handler has completed.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface OnMessage {

	/**
	 * Whether the method leaves the state of the process unchanged, so that its reply can
	 * be sent immediately. With {@link Durability#CLUSTER} and {@link Durability#STORE},
	 * the reply then waits neither for a save nor for a confirmation that this node still
	 * owns the process, although it does wait until earlier changes have been saved. The
	 * reply can be stale on a node that has not yet detected that it is isolated. If the
	 * method does change the state, that change may be lost.
	 * @return whether the method is read-only
	 */
	boolean readOnly() default false;

}
