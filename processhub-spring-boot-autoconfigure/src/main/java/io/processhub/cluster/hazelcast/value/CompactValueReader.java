/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Array;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

import com.hazelcast.internal.serialization.impl.AbstractGenericRecord;
import com.hazelcast.internal.serialization.impl.InternalGenericRecord;
import com.hazelcast.internal.serialization.impl.compact.CompactGenericRecord;
import com.hazelcast.nio.serialization.FieldKind;
import org.jspecify.annotations.Nullable;

/**
 * Creates objects from data that was written by zero-configuration Compact serialization.
 * Hazelcast's own reader is not used, because it rejects a whole class if one field has a
 * type that Compact does not support, and treats a field whose type has changed as
 * missing.
 */
final class CompactValueReader {

	/**
	 * The suffixes of the two fields into which Hazelcast splits a map.
	 */
	private static final String KEYS = "!keys";

	private static final String VALUES = "!values";

	private final KnownClasses classes;

	private final ConfiguredTypes configured;

	private final UnaryOperator<Object> initializer;

	/**
	 * Create a new {@code CompactValueReader}.
	 * @param configured the types that have a custom serializer
	 * @param initializer post-processes each created object
	 */
	CompactValueReader(KnownClasses classes, ConfiguredTypes configured, UnaryOperator<Object> initializer) {
		this.classes = classes;
		this.configured = configured;
		this.initializer = initializer;
	}

	/**
	 * Return whether this class is responsible for reading a value.
	 * @param value the value as a generic record
	 * @return {@code false} if its type has a custom serializer
	 */
	boolean supports(InternalGenericRecord value) {
		return !this.configured.contains(typeName(value));
	}

	private static String typeName(InternalGenericRecord value) {
		return ((CompactGenericRecord) value).getSchema().getTypeName();
	}

	Object read(InternalGenericRecord from) {
		ClassParts type = this.classes.received(typeName(from));
		@Nullable Object[] values = new @Nullable Object[type.parts().size()];
		boolean[] received = new boolean[values.length];
		for (int i = 0; i < values.length; i++) {
			ClassParts.Part part = type.parts().get(i);
			String name = sentName(from, part);
			received[i] = name != null;
			values[i] = type.fit(i, () -> (name != null) ? value(from, name, part.type()) : null);
		}
		return this.initializer.apply(type.create(values, (index) -> received[index]));
	}

	private static @Nullable String sentName(InternalGenericRecord from, ClassParts.Part part) {
		for (String name : part.names()) {
			if (from.hasField(name) || from.hasField(name + KEYS)) {
				return name;
			}
		}
		return null;
	}

	private @Nullable Object value(InternalGenericRecord from, String name, Type type) {
		if (!from.hasField(name)) {
			return map(from, name, type);
		}
		FieldKind kind = from.getFieldKind(name);
		if (kind == FieldKind.COMPACT) {
			InternalGenericRecord nested = from.getInternalGenericRecord(name);
			return (nested == null || supports(nested)) ? readOptional(nested) : from.getObject(name);
		}
		return adapt((kind == FieldKind.ARRAY_OF_COMPACT) ? objects(from, name) : any(from, name), type);
	}

	private @Nullable Object readOptional(@Nullable InternalGenericRecord from) {
		return (from != null) ? read(from) : null;
	}

	private static @Nullable Object any(InternalGenericRecord from, String name) {
		Object value = ((AbstractGenericRecord) from).readAny(name);
		return (value != null) ? ReceivedValueConverter.unshared(value) : null;
	}

	private @Nullable Object @Nullable [] objects(InternalGenericRecord from, String name) {
		@Nullable InternalGenericRecord @Nullable [] nested = from.getArrayOfInternalGenericRecord(name);
		if (nested == null) {
			return null;
		}
		@Nullable Object[] objects = new @Nullable Object[nested.length];
		for (int i = 0; i < nested.length; i++) {
			InternalGenericRecord each = nested[i];
			objects[i] = (each == null || supports(each)) ? readOptional(each) : from.getObjectFromArray(name, i);
		}
		return objects;
	}

	private @Nullable Map<@Nullable Object, @Nullable Object> map(InternalGenericRecord from, String name, Type type) {
		Object keys = value(from, name + KEYS, Object.class);
		Object values = value(from, name + VALUES, Object.class);
		if (keys == null || values == null) {
			return null;
		}
		Map<@Nullable Object, @Nullable Object> map = new LinkedHashMap<>();
		for (int i = 0; i < Array.getLength(keys); i++) {
			map.put(adapt(Array.get(keys, i), argument(type, 0, 2)), adapt(Array.get(values, i), argument(type, 1, 2)));
		}
		return map;
	}

	private static Type argument(Type type, int index, int count) {
		Class<?> argument = ReceivedValueConverter.argument(type, index, count);
		return (argument != null) ? argument : Object.class;
	}

	/**
	 * Convert a value back to its declared type. Compact writes collections as arrays,
	 * enums as strings, and characters as shorts.
	 */
	private static @Nullable Object adapt(@Nullable Object value, Type type) {
		Class<?> raw = ReceivedValueConverter.raw(type);
		if (value instanceof String name && raw.isEnum()) {
			return ValueReader.constant(raw, name);
		}
		if (value instanceof Short code && (raw == char.class || raw == Character.class)) {
			return (char) code.shortValue();
		}
		if (value == null || !value.getClass().isArray() || raw.isInstance(value)) {
			return value;
		}
		if (raw.isArray()) {
			return array(value, raw.getComponentType());
		}
		if (!Collection.class.isAssignableFrom(raw)) {
			return value;
		}
		Collection<@Nullable Object> collection = Set.class.isAssignableFrom(raw) ? new LinkedHashSet<>()
				: new ArrayList<>();
		Type elementType = argument(type, 0, 1);
		for (int i = 0; i < Array.getLength(value); i++) {
			collection.add(adapt((value instanceof Object[] objects) ? objects[i] : Array.get(value, i), elementType));
		}
		return collection;
	}

	private static Object array(Object elements, Class<?> type) {
		Object array = Array.newInstance(type, Array.getLength(elements));
		for (int i = 0; i < Array.getLength(elements); i++) {
			Array.set(array, i, ReceivedValueConverter.fit(adapt(Array.get(elements, i), type), type));
		}
		return array;
	}

}
