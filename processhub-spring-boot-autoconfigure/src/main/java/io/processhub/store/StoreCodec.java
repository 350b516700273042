/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.lang.reflect.Type;

import org.jspecify.annotations.Nullable;

/**
 * Converts values to and from JSON for the store. Implementations must be thread-safe.
 *
 * @since 0.1.0
 */
public interface StoreCodec {

	/**
	 * Write a value.
	 * @param value the value
	 * @param type the type that it will be read as
	 * @return its JSON in UTF-8
	 * @throws RuntimeException if it cannot be written
	 */
	byte[] write(Object value, Type type);

	/**
	 * Read a value. Properties that the class does not have are ignored, and fields that
	 * are missing from the JSON are {@code null} or 0.
	 * @param json the JSON
	 * @param type the type of the value
	 * @return the value
	 * @throws RuntimeException if the value cannot be read
	 */
	@Nullable Object read(byte[] json, Type type);

	/**
	 * Check up front whether values of a type can be read.
	 * @param type the type
	 * @throws RuntimeException with the reason, if it is certain that they cannot be read
	 */
	default void check(Type type) {
	}

	/**
	 * Return whether this codec is exact: {@link #write} throws an exception for every
	 * value that {@link #read} would not restore with the same class, content and
	 * ordering. If the codec is not exact, the engine reads values back after it has
	 * written them, and compares some of them with the original.
	 * @return whether written values need no further check
	 */
	default boolean isExact() {
		return false;
	}

}
