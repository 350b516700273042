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
 * Marks a method of a {@link HubProcess} as the handler for those of its
 * {@linkplain io.processhub.process.ProcessContext#request(String, Object) requests} that
 * have failed permanently, timed out or been cancelled. At most one failure is delivered
 * for each request. Without such a method, a failed request is kept as a dead letter.
 * <p>
 * The first parameter is the request, and its type selects the method. A
 * {@link io.processhub.process.RequestFailure} and a
 * {@link io.processhub.process.ProcessContext} may follow, in that order.
 *
 * @since 0.1.0
 */
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@Documented
@Reflective
public @interface OnFailure {

}
