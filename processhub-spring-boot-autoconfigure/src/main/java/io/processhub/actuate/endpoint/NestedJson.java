/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.json.JsonParseException;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.boot.json.JsonWriter;

/**
 * Replaces nested objects and arrays in a request body with strings that contain their
 * JSON, because actuator operations accept only string values.
 */
final class NestedJson {

	private static final JsonWriter<Object> WRITER = JsonWriter.standard();

	/**
	 * The key of the placeholder object that replaces a request body which is not a JSON
	 * object. {@link RequestChecks} rejects a request that has this key.
	 */
	static final String NO_OBJECT = "_no_object";

	private NestedJson() {
	}

	/**
	 * Replace the nested values in a request body with their JSON text.
	 * @return the converted body, the original body if it has no nested values, or an
	 * object with the key {@link #NO_OBJECT} if the body is not a JSON object
	 */
	static byte[] toText(byte[] body) {
		Map<String, @Nullable Object> values;
		try {
			values = new LinkedHashMap<>(
					JsonParserFactory.getJsonParser().parseMap(new String(body, StandardCharsets.UTF_8)));
		}
		catch (JsonParseException ex) {
			return body.length == 0 ? body : write(Map.of(NO_OBJECT, true)).getBytes(StandardCharsets.UTF_8);
		}
		if (values.values().stream().noneMatch(NestedJson::isNested)) {
			return body;
		}
		values.replaceAll((name, value) -> isNested(value) ? write(value) : value);
		return write(values).getBytes(StandardCharsets.UTF_8);
	}

	private static boolean isNested(@Nullable Object value) {
		return value instanceof Map || value instanceof Collection;
	}

	private static String write(@Nullable Object value) {
		return isNested(value) ? WRITER.writeToString(value) : String.valueOf(value);
	}

	/**
	 * Parse the JSON text of a list parameter. A JSON object is treated as a single
	 * element.
	 * @return the elements, or {@code null} if the text is neither a JSON array nor an
	 * object
	 */
	static @Nullable List<String> elements(String text) {
		String json = text.trim();
		if (json.startsWith("{")) {
			return List.of(json);
		}
		try {
			return json.startsWith("[")
					? JsonParserFactory.getJsonParser().parseList(json).stream().map(NestedJson::write).toList() : null;
		}
		catch (JsonParseException ex) {
			return null;
		}
	}

}
