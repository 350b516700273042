/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * A declared type with a generator of its values.
 *
 * @param source the type in Java source code
 * @param height how deeply the type nests other types
 * @param sortable whether the values have a natural order
 * @param constants finds the class if the type is an enum
 * @param values creates a value that is not {@code null}
 */
record Shape(String source, int height, boolean sortable, @Nullable Function<Draw, Class<?>> constants,
		Function<Draw, Object> values) {

	static Shape of(String source, int height, Function<Draw, Object> values) {
		return new Shape(source, height, false, null, values);
	}

	boolean isPrimitive() {
		return ClassUtils.resolvePrimitiveClassName(this.source) != null && !this.source.endsWith("]");
	}

	boolean isString() {
		return this.source.equals(String.class.getName());
	}

	boolean isGeneric() {
		return this.source.contains("<");
	}

}
