/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

import io.processhub.process.ProcessContext;

/**
 * A value that a handler method takes or returns.
 *
 * @param description names the value and its method, for log messages
 * @param type the declared type, without the future or the stream around it
 */
public record DeclaredValue(String description, ResolvableType type) {

	/**
	 * Return the parameters and the result of a method.
	 */
	static List<DeclaredValue> of(Method method, Class<?> userClass) {
		String name = method.getDeclaringClass().getSimpleName() + "." + method.getName();
		List<DeclaredValue> values = new ArrayList<>();
		for (int i = 0; i < ReactiveTypes.parameterTypes(method).length; i++) {
			if (method.getParameterTypes()[i] != ProcessContext.class) {
				values.add(new DeclaredValue("parameter %d of %s".formatted(i + 1, name),
						ResolvableType.forMethodParameter(method, i, userClass)));
			}
		}
		ResolvableType result = resultOf(method, userClass);
		boolean stream = Publishers.isStream(method.getReturnType());
		if (!ClassUtils.isVoidType(result.toClass())) {
			values.add(new DeclaredValue((stream ? "the items of " : "the reply of ") + name, result));
		}
		return values;
	}

	/**
	 * Return the type of the reply of a method, or that of its items if the method
	 * returns a stream.
	 */
	public static ResolvableType resultOf(Method method, Class<?> userClass) {
		ResolvableType result = ResolvableType.forMethodReturnType(method, userClass);
		if (Publishers.isStream(method.getReturnType())) {
			return result.getGeneric(0);
		}
		if (ReactiveTypes.isDeferred(method)) {
			return ReactiveTypes.replyType(method, userClass);
		}
		return CompletionStage.class.isAssignableFrom(method.getReturnType())
				? result.as(CompletionStage.class).getGeneric(0) : result;
	}

}
