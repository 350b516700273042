/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * An immutable table with one value for each constant of an enum, such as one meter for
 * each value of a tag.
 *
 * @param <E> the enum type
 * @param <T> the value type
 */
final class EnumTable<E extends Enum<E>, T> {

	private final List<T> all;

	EnumTable(Class<E> type, Function<E, T> factory) {
		this.all = Arrays.stream(type.getEnumConstants()).map(factory).toList();
	}

	T get(E constant) {
		return this.all.get(constant.ordinal());
	}

}
