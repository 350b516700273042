/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

import io.processhub.store.NamedValues;

/**
 * A member of a stored object of {@link NamedValues} that the process class has no field
 * for. The JSON is copied instead of parsed, so that numbers keep their digits and no
 * class has to exist on this node.
 *
 * @param json the JSON of the value
 * @param hints the {@link TypeHints} within the value, by their pointers relative to the
 * value
 * @param enumNames whether enums were written by name
 */
record UnknownValue(String json, Map<String, String> hints, boolean enumNames) {

	/**
	 * Return the JSON of the value of each member of a well-formed object.
	 */
	static List<String> split(byte[] object) {
		List<String> values = new ArrayList<>();
		int depth = 0;
		int start = 0;
		for (int i = 0; i < object.length; i++) {
			byte next = object[i];
			if (depth == 1 && (next == ',' || next == '}')) {
				values.add(new String(object, start, i - start, StandardCharsets.UTF_8).strip());
			}
			switch (next) {
				case '"' -> i = endOfString(object, i);
				case '{', '[' -> depth++;
				case '}', ']' -> depth--;
				default -> start = (depth == 1 && next == ':') ? i + 1 : start;
			}
		}
		return values;
	}

	private static int endOfString(byte[] json, int start) {
		int end = start + 1;
		while (json[end] != '"') {
			end += (json[end] == '\\') ? 2 : 1;
		}
		return end;
	}

	/**
	 * Add the unknown values of a state to the object that is being written.
	 * @return whether the values may contain enums that were written by name
	 */
	static boolean writeAll(@Nullable Object state, JsonGenerator generator, TypeHints hints) {
		boolean enumNames = false;
		if (state instanceof NamedValues.Values values) {
			for (Map.Entry<String, ?> member : values.getUnknown().entrySet()) {
				if (member.getValue() instanceof UnknownValue value) {
					generator.writeName(member.getKey()).writeRawValue(value.json);
					hints.addAll(Position.ROOT.property(member.getKey()), value.hints);
					enumNames |= value.enumNames;
				}
			}
		}
		return enumNames;
	}

}
