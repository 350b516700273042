/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.io.ByteArrayOutputStream;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.json.JsonMapper;

import io.processhub.cluster.PayloadCodec;
import io.processhub.memory.LimitedOutputStream;
import io.processhub.memory.SizeLimit;
import io.processhub.store.NamedValues;
import io.processhub.store.StoreCodec;

/**
 * The codec for a mapper that the application provides. The settings of such a mapper are
 * unknown, so the engine verifies values by reading them back. This codec additionally
 * verifies that sorted containers remain sorted.
 */
final class MapperCodec implements StoreCodec {

	private final JsonMapper mapper;

	private final Map<Type, Integer> checks = new ConcurrentHashMap<>();

	private final TruncationReporter truncations = new TruncationReporter();

	MapperCodec(JsonMapper mapper) {
		this.mapper = mapper.rebuild()
			.addModule(new FormerNamesModule())
			.addHandler(new UnknownPropertyReporter())
			.disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
			.disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
			.build();
	}

	@Override
	public byte[] write(Object value, Type type) {
		ByteArrayOutputStream json = new LimitedOutputStream(SizeLimit.current(PayloadCodec.MAX_SIZE));
		Set<String> sorted = write(value, type, json);
		if (!sorted.isEmpty() && isToBeChecked(type)) {
			checkOrder(sorted, json.toByteArray(), type);
		}
		return json.toByteArray();
	}

	/**
	 * Return whether to verify on this write that sorted containers are still sorted when
	 * they are read back. The check costs more than the write itself. The writes that
	 * contain a sorted container are therefore counted per type, and only the 1st, 2nd,
	 * 4th, 8th and so on is checked.
	 */
	private boolean isToBeChecked(Type type) {
		return Integer.bitCount(this.checks.merge(type, 1, Integer::sum)) == 1;
	}

	private Set<String> write(Object value, Type type, ByteArrayOutputStream json) {
		try (OrderRecorder recorder = new OrderRecorder(this.mapper.createGenerator(json))) {
			if (type instanceof NamedValues named && value instanceof Map<?, ?> values) {
				recorder.writeStartObject();
				named.types().forEach((name, part) -> {
					try {
						writer(part).writeValue(recorder.writeName(name), values.get(name));
					}
					catch (JacksonException ex) {
						throw new IllegalStateException("'%s' cannot be written: %s".formatted(name, ex.getMessage()),
								ex);
					}
				});
				UnknownValue.writeAll(value, recorder, new TypeHints());
				recorder.writeEndObject();
			}
			else {
				writer(type).writeValue(recorder, value);
			}
			recorder.flush();
			if (type instanceof NamedValues) {
				json.write(StoredDocument.NAMED);
			}
			return recorder.paths();
		}
	}

	JsonMapper mapper() {
		return this.mapper;
	}

	private ObjectWriter writer(Type type) {
		return this.mapper.writerFor(this.mapper.constructType(type));
	}

	private void checkOrder(Set<String> sorted, byte[] json, Type type) {
		Object read = read(json, type);
		Set<String> kept = (read != null) ? write(read, type, new ByteArrayOutputStream()) : Set.of();
		for (String place : sorted) {
			if (!kept.contains(place)) {
				this.checks.remove(type);
				throw new IllegalStateException((place.isEmpty() ? "It" : "Its part '" + place + "'")
						+ " is no longer sorted in the same way when it is read back, because JSON has no comparators. Put it into "
						+ "a class or record whose constructor creates it with its comparator");
			}
		}
	}

	@Override
	public @Nullable Object read(byte[] json, Type type) {
		StoredDocument document = StoredDocument.parse(json);
		return new DocumentReader(document, null, this.mapper.reader(),
				(reader) -> reader.createParser(document.json()))
			.read(type, this.truncations);
	}

	@Override
	public void check(Type type) {
		new TypeCheck(this.mapper).check(type);
	}

}
