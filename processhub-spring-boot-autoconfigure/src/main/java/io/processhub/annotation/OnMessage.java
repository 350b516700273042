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
 * Marks a method of a {@link HubProcess} as the handler of the messages of its
 * parameter's type. The handler with the most specific type gets the message.
 * <p>
 * The method takes the message, and optionally a
 * {@link io.processhub.process.ProcessContext} after it. It may return a value, the
 * answer of a call; nothing; or a {@link java.util.concurrent.CompletionStage} of the
 * answer, in which case the next message waits until it has completed.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface OnMessage {

	/**
	 * Whether the method leaves the state of the process as it is, and may reply from
	 * memory. With {@link Durability#CLUSTER} and {@link Durability#STORE}, its reply
	 * then waits neither for a save nor for a confirmation that this node still owns the
	 * process. The reply can therefore be stale on a node that is isolated and has not
	 * noticed it yet. A change that the method makes all the same may be lost.
	 * @return whether the method changes nothing
	 */
	boolean readOnly() default false;

}
