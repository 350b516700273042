/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Type;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

import io.processhub.store.NamedValues;

/**
 * Deserializes a stored JSON document, either as a single value or as
 * {@link NamedValues}.
 *
 * @param reader the reader for the values
 * @param tokens opens a new parser at the start of the document
 */
record DocumentReader(ObjectReader reader, Function<ObjectReader, JsonParser> tokens) {

	static DocumentReader of(ObjectReader reader, byte[] json) {
		return new DocumentReader(reader, (each) -> each.createParser(json));
	}

	/**
	 * Read the document.
	 * @param named whether the document is marked as an object of {@link NamedValues}. An
	 * unmarked document may be the value of a single state object, written before the
	 * process class had {@code @ProcessState} fields
	 */
	@Nullable Object read(Type type, boolean named) {
		if (!(type instanceof NamedValues fields)) {
			try (JsonParser parser = this.tokens.apply(this.reader)) {
				return forType(this.reader, type).readValue(parser);
			}
		}
		NamedValues.Values values = new NamedValues.Values();
		if (fields.types().size() == 1 && !named && !hasAny(fields)) {
			fields.types().forEach((name, part) -> put(values, name, read(part, false)));
			return values;
		}
		try (JsonParser parser = this.tokens.apply(this.reader)) {
			if (parser.nextToken() != JsonToken.START_OBJECT) {
				throw new IllegalStateException(
						"Expected a JSON object with named values, but the document begins with "
								+ parser.currentToken());
			}
			ObjectReader parts = this.reader.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
			for (String stored = parser.nextName(); stored != null; stored = parser.nextName()) {
				parser.nextToken();
				String name = fields.nameOf(stored);
				Type part = (name != null) ? fields.types().get(name) : null;
				if (name != null && part != null) {
					put(values, name, readPart(forType(parts, part), parser, name));
				}
				else {
					parser.skipChildren();
				}
			}
		}
		return values;
	}

	private static ObjectReader forType(ObjectReader reader, Type type) {
		return reader.forType(reader.getConfig().getTypeFactory().constructType(type));
	}

	private static @Nullable Object readPart(ObjectReader reader, JsonParser parser, String name) {
		try {
			return reader.readValue(parser);
		}
		catch (JacksonException ex) {
			throw ex.prependPath(NamedValues.class, name);
		}
	}

	private static void put(NamedValues.Values values, String name, @Nullable Object value) {
		values.put(name, value);
		if (value instanceof ContainerModule.Content) {
			values.setFilling(name, NamedValues.Filling.REQUIRED);
		}
	}

	/**
	 * Return whether the document has a property with one of the expected names.
	 */
	private boolean hasAny(NamedValues fields) {
		try (JsonParser parser = this.tokens.apply(this.reader)) {
			String name = (parser.nextToken() == JsonToken.START_OBJECT) ? parser.nextName() : null;
			while (name != null && fields.nameOf(name) == null) {
				parser.nextToken();
				parser.skipChildren();
				name = parser.nextName();
			}
			return name != null;
		}
	}

}
