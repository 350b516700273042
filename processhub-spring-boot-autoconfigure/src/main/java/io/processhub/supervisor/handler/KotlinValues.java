/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.util.ReflectionUtils;

/**
 * Interprets the values that Kotlin functions return, without requiring Kotlin on the
 * class path.
 */
public final class KotlinValues {

	private KotlinValues() {
	}

	/**
	 * Return whether a type is {@code Job}, which a function returns unintentionally if
	 * its expression body ends with {@code launch}.
	 */
	public static boolean isJob(Class<?> type) {
		return type.getName().equals("kotlinx.coroutines.Job");
	}

	/**
	 * Return the exception of a failed {@code Result}, whether boxed or not, or
	 * {@code null} for any other value.
	 */
	public static @Nullable Throwable failureOf(@Nullable Object value) {
		if (value == null) {
			return null;
		}
		return switch (value.getClass().getName()) {
			case "kotlin.Result" -> failureOf(unbox(value));
			case "kotlin.Result$Failure" -> (Throwable) unbox(value);
			default -> null;
		};
	}

	/**
	 * Return whether a type is a value class that the compiler replaces with the given
	 * type in the parameters of a function.
	 */
	public static boolean isErasedTo(Class<?> type, Class<?> parameter) {
		return KotlinDetector.isInlineClass(type) && !parameter.isAssignableFrom(type)
				&& valueField(type).getType() == parameter;
	}

	/**
	 * Return the underlying value of an instance of a value class.
	 */
	public static @Nullable Object unbox(Object value) {
		Field field = valueField(value.getClass());
		ReflectionUtils.makeAccessible(field);
		return ReflectionUtils.getField(field, value);
	}

	private static Field valueField(Class<?> type) {
		return Arrays.stream(type.getDeclaredFields())
			.filter((field) -> !Modifier.isStatic(field.getModifiers()))
			.findFirst()
			.orElseThrow();
	}

}
