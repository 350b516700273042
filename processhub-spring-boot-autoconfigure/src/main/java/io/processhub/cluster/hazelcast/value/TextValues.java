/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

import io.processhub.wire.WireException;

/**
 * Converts {@code OptionalInt}, {@code OptionalLong} and {@code OptionalDouble} to and
 * from strings. Also reads JSON trees that were written as strings.
 */
final class TextValues {

	private TextValues() {
	}

	static boolean contains(Class<?> type) {
		return type == OptionalInt.class || type == OptionalLong.class || type == OptionalDouble.class;
	}

	static String write(Object value) {
		if (value instanceof OptionalInt number) {
			return number.isPresent() ? Integer.toString(number.getAsInt()) : "";
		}
		if (value instanceof OptionalLong number) {
			return number.isPresent() ? Long.toString(number.getAsLong()) : "";
		}
		OptionalDouble number = (OptionalDouble) value;
		return number.isPresent() ? Double.toString(number.getAsDouble()) : "";
	}

	static Object read(Class<?> type, String text) {
		if (type == OptionalInt.class) {
			return text.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text));
		}
		if (type == OptionalLong.class) {
			return text.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Long.parseLong(text));
		}
		if (type == OptionalDouble.class) {
			return text.isEmpty() ? OptionalDouble.empty() : OptionalDouble.of(Double.parseDouble(text));
		}
		if (!JsonTrees.isNode(type)) {
			throw new WireException(type.getName() + " is not serialized as text");
		}
		return JsonTrees.parse(text);
	}

}
