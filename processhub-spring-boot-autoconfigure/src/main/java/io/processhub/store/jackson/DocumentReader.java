/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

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
import tools.jackson.databind.exc.InvalidFormatException;

import org.springframework.util.ReflectionUtils;

import io.processhub.annotation.FormerNames;
import io.processhub.annotation.ProcessState;
import io.processhub.store.NamedValues;
import io.processhub.value.FieldNames;
import io.processhub.value.StoredNames;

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
	 * Read the document, and report a decimal that is read as an integer. Jackson has no
	 * callback for that conversion, so the first attempt forbids it.
	 */
	@Nullable Object read(Type type, TruncationReporter truncations) {
		try {
			return new DocumentReader(this.document, this.hints,
					this.reader.without(DeserializationFeature.ACCEPT_FLOAT_AS_INT), this.tokens)
				.read(type);
		}
		catch (RuntimeException ex) {
			InvalidFormatException conversion = TruncationReporter.findConversion(ex);
			if (conversion == null) {
				throw ex;
			}
			Object value = read(type);
			truncations.report(type, conversion);
			return value;
		}
	}

	/**
	 * Read the document. A document that is not marked as an object of
	 * {@link NamedValues} may be the value of a single state object, written before the
	 * process class had {@code @ProcessState} fields.
	 */
	private @Nullable Object read(Type type) {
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
			if (name != null && part != null && takesPrecedence(stored, sources.get(name), name, fields)) {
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
	 * Return whether a member replaces another one as the value of a field. A document
	 * has two members for one field if it was saved by code that did not know of the
	 * renaming. The order of {@link FormerNames} decides. Unless it is listed, the
	 * field's own name comes last, because its value has begun as the initial value.
	 * @param source the member that has been read into the field, if any
	 * @param written the name under which the field is written
	 */
	private static boolean takesPrecedence(String member, @Nullable String source, String written, NamedValues fields) {
		if (source == null) {
			return true;
		}
		List<String> order = new ArrayList<>();
		ReflectionUtils.doWithFields(fields.owner(), (field) -> {
			order.addAll(StoredNames.listedBy(field.getAnnotation(FormerNames.class)));
			FormerNamesModule.aliasesOf(field)
				.stream()
				.filter((name) -> !name.equals(field.getName()))
				.forEach(order::add);
			order.add(field.getName());
		}, (field) -> field.isAnnotationPresent(ProcessState.class) && FieldNames.all(field).contains(written));
		return order.indexOf(member) <= order.indexOf(source);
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
