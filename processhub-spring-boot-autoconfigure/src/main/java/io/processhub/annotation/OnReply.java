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
 * Marks a method of a {@link HubProcess} as the handler for the replies to its
 * {@linkplain io.processhub.process.ProcessContext#request(String, Object) requests}.
 * <p>
 * The first parameter is the request, and its type selects the method. The reply and a
 * {@link io.processhub.process.ProcessContext} may follow, in that order. The reply is
 * delivered as a durable message, so it changes the state exactly once.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface OnReply {

}
