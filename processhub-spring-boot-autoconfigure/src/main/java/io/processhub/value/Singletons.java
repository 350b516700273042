/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;

import org.jspecify.annotations.Nullable;

/**
 * Finds the only instance of a class such as a Kotlin {@code object}.
 */
public final class Singletons {

	private Singletons() {
	}

	/**
	 * Return the value of the static {@code INSTANCE} field of a class.
	 * @param type any class
	 * @return the instance, or {@code null} if the class has no such field of its own
	 * type
	 */
	public static @Nullable Object instanceOf(Class<?> type) {
		try {
			Field instance = type.getDeclaredField("INSTANCE");
			boolean one = Modifier.isStatic(instance.getModifiers()) && instance.getType() == type
					&& instance.trySetAccessible();
			return one ? instance.get(null) : null;
		}
		catch (ReflectiveOperationException ex) {
			return null;
		}
	}

}
