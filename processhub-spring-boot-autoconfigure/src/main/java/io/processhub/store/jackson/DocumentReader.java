/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Field;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectReader;

import org.springframework.util.ReflectionUtils;

import io.processhub.annotation.ProcessState;
import io.processhub.store.NamedValues;

/**
 * Deserializes a stored JSON document, either as a single value or as
 * {@link NamedValues}.
 *
 * @param document the document
 * @param hints the parsed hints of the document, or {@code null} if none apply
 * @param reader the reader for the values
 * @param tokens opens a new parser at the start of the document
 */
record DocumentReader(StoredDocument document, TypeHints.@Nullable Node hints, ObjectReader reader,
		Function<ObjectReader, JsonParser> tokens) {

	/**
	 * The suffix for the name of a member whose field takes the value of another member.
	 */
	private static final String SUPERSEDED = ".superseded";

	/**
	 * Read the document. A document that is not marked as an object of
	 * {@link NamedValues} may be the value of a single state object, written before the
	 * process class had {@code @ProcessState} fields.
	 */
	@Nullable Object read(Type type) {
		if (!(type instanceof NamedValues fields)) {
			try (JsonParser parser = this.tokens.apply(this.reader)) {
				return forType(this.reader, type).readValue(parser);
			}
		}
		NamedValues.Values values = new NamedValues.Values();
		if (fields.types().size() == 1 && !this.document.named() && !hasAny(fields)) {
			fields.types().forEach((name, part) -> put(values, name, read(part)));
			return values;
		}
		try (JsonParser parser = this.tokens.apply(this.reader)) {
			if (parser.nextToken() != JsonToken.START_OBJECT) {
				throw new IllegalStateException(
						"Expected a JSON object with named values, but the document begins with "
								+ parser.currentToken());
			}
			readMembers(parser, fields, values);
		}
		return values;
	}

	private void readMembers(JsonParser parser, NamedValues fields, NamedValues.Values values) {
		ObjectReader parts = this.reader.without(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
		List<String> members = new ArrayList<>();
		Map<String, String> sources = new HashMap<>();
		for (String stored = parser.nextName(); stored != null; stored = parser.nextName()) {
			parser.nextToken();
			members.add(stored);
			String name = fields.nameOf(stored);
			Type part = (name != null) ? fields.types().get(name) : null;
			if (name != null && part != null && isReplaceable(sources.get(name), fields)) {
				sources.put(name, stored);
				put(values, name, readPart(forType(parts, part), parser, name));
			}
			else {
				parser.skipChildren();
			}
		}
		if (members.size() > sources.size()) {
			values.setUnknown(unknown(members, sources.values(), fields));
		}
	}

	/**
	 * Return whether a field may take the value of another member than the given one. A
	 * document has two members for one field if it was saved by code that did not know of
	 * the renaming. The former name then wins: either that code was older and has changed
	 * the value, or it was newer and has begun with the initial value.
	 * @param source the member that has been read into the field, if any
	 */
	private static boolean isReplaceable(@Nullable String source, NamedValues fields) {
		Field field = (source != null) ? ReflectionUtils.findField(fields.owner(), source) : null;
		return source == null || (field != null && field.isAnnotationPresent(ProcessState.class));
	}

	private Map<String, UnknownValue> unknown(List<String> members, Collection<String> read, NamedValues fields) {
		List<String> json = UnknownValue.split(this.document.json());
		Map<String, UnknownValue> unknown = new LinkedHashMap<>();
		for (int i = 0; i < members.size(); i++) {
			String member = members.get(i);
			if (!read.contains(member) && !StoredDocument.isMetadata(member)) {
				unknown.putIfAbsent((fields.nameOf(member) != null) ? member + SUPERSEDED : member,
						new UnknownValue(json.get(i), (this.hints != null) ? this.hints.hintsOf(member) : Map.of(),
								this.document.enumNames()));
			}
		}
		return unknown;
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
