/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

import java.util.HashMap;
import java.util.Map;

import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Reads and writes the trace context of a message between nodes: a few short strings, or
 * a single byte if there are none.
 */
public final class TraceFields {

	static final int MAX_COUNT = 16;

	static final int MAX_LENGTH = 1024;

	private TraceFields() {
	}

	/**
	 * Write the trace fields. Fields that exceed the limits on length or count are
	 * omitted, because tracing must not make a message fail.
	 */
	public static void write(WireWriter writer, Map<String, String> trace) {
		writer.writeStrings(trace.isEmpty() || isSmall(trace) ? trace : truncate(trace));
	}

	private static boolean isSmall(Map<String, String> trace) {
		return trace.size() <= MAX_COUNT && trace.entrySet().stream().allMatch(TraceFields::isShort);
	}

	private static boolean isShort(Map.Entry<String, String> field) {
		return field.getKey().length() <= MAX_LENGTH && field.getValue().length() <= MAX_LENGTH;
	}

	private static Map<String, String> truncate(Map<String, String> trace) {
		Map<String, String> small = new HashMap<>();
		trace.entrySet()
			.stream()
			.filter(TraceFields::isShort)
			.limit(MAX_COUNT)
			.forEach((field) -> small.put(field.getKey(), field.getValue()));
		return small;
	}

	public static Map<String, String> read(WireReader reader) {
		Map<String, String> trace = reader.readStrings();
		if (!trace.isEmpty() && !isSmall(trace)) {
			throw new WireException("Trace of a message is too long");
		}
		return trace;
	}

}
