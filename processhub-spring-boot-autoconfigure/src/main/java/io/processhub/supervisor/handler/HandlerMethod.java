/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.core.BridgeMethodResolver;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * The declaration of a handler or task method.
 *
 * @param name the name of the method, qualified with the application's class
 * @param replyType the type of the reply, without an asynchronous wrapper
 * @param redelivery the retry settings for durable messages
 * @param method the most specific declaration in the application's class, if any
 */
public record HandlerMethod(String name, ResolvableType replyType, RedeliveryPolicy redelivery,
		@Nullable Method method) {

	/**
	 * Stands for a handler that is not a method of the application.
	 */
	public static final HandlerMethod NONE = new HandlerMethod("(none)", ResolvableType.forClass(Object.class),
			RedeliveryPolicy.DEFAULT);

	public HandlerMethod(String name, ResolvableType replyType, RedeliveryPolicy redelivery) {
		this(name, replyType, redelivery, null);
	}

	/**
	 * Introspect a method.
	 * @param durations parses the durations in annotations
	 */
	public static HandlerMethod of(Method method, Class<?> userClass, Function<String, Duration> durations) {
		return new HandlerMethod(ClassUtils.getQualifiedMethodName(method, userClass),
				DeclaredValue.resultOf(method, userClass),
				RedeliveryPolicy.of(ClassUtils.getMostSpecificMethod(method, userClass), userClass, durations),
				BridgeMethodResolver.getMostSpecificMethod(method, userClass));
	}

	public boolean returnsStream() {
		return this.method != null && Publishers.isStream(this.method.getReturnType());
	}

	/**
	 * Return whether a qualified method name, such as the name of a transaction, refers
	 * to this method. The name may be qualified with a subclass that the container has
	 * generated.
	 */
	public boolean hasName(String qualified) {
		int generated = qualified.indexOf(ClassUtils.CGLIB_CLASS_SEPARATOR);
		int method = qualified.lastIndexOf('.');
		return ((generated >= 0 && generated < method) ? qualified.substring(0, generated) + qualified.substring(method)
				: qualified)
			.equals(this.name);
	}
}
