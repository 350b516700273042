/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;

import tools.jackson.databind.json.JsonMapper;

import io.processhub.wire.WireException;

/**
 * Values that a stored state may have, but neither Hazelcast nor their fields can carry.
 * They travel as text.
 */
final class TextValues {

	private static final String JSON_NODES = "tools.jackson.databind.node.";

	private TextValues() {
	}

	/**
	 * Return whether a value is one of them.
	 */
	static boolean isOne(Object value) {
		return value instanceof OptionalInt || value instanceof OptionalLong || value instanceof OptionalDouble
				|| value.getClass().getName().startsWith(JSON_NODES);
	}

	static String write(Object value) {
		if (value instanceof OptionalInt number) {
			return number.isPresent() ? Integer.toString(number.getAsInt()) : "";
		}
		if (value instanceof OptionalLong number) {
			return number.isPresent() ? Long.toString(number.getAsLong()) : "";
		}
		if (value instanceof OptionalDouble number) {
			return number.isPresent() ? Double.toString(number.getAsDouble()) : "";
		}
		return value.toString();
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
		if (!type.getName().startsWith(JSON_NODES)) {
			throw new WireException(type.getName() + " does not travel as text");
		}
		return Trees.read(text);
	}

	/**
	 * Only loaded where Jackson is there.
	 */
	private static final class Trees {

		private Trees() {
		}

		static Object read(String json) {
			return JsonMapper.shared().readTree(json);
		}

	}

}
