/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Array;
import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.processhub.value.ContainerWrapper;
import io.processhub.value.FieldNames;
import io.processhub.value.ProcessHandles;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;

/**
 * Reads the values that a {@link ValueWriter} wrote, even if the sender has other
 * versions of their classes.
 */
final class ValueReader {

	/**
	 * The maximum nesting depth of a value.
	 */
	static final int MAX_DEPTH = 32;

	private final CodecContext context;

	private final InstanceSerialization serialization;

	private final KnownClasses classes;

	ValueReader(CodecContext context) {
		this.context = context;
		this.serialization = context.serialization();
		this.classes = context.classes();
	}

	@Nullable Object read(byte[] bytes) {
		// Verify the checksum first, because Hazelcast's serializers trust every length
		// field and must not see corrupt data
		WireReader reader = WireReader.withChecksum(bytes);
		Object value = read(reader, 0);
		if (reader.remaining() > 0) {
			throw new WireException("Value has " + reader.remaining() + " bytes too many");
		}
		return value;
	}

	private @Nullable Object read(WireReader reader, int depth) {
		return switch (begin(reader, depth)) {
			case NULL -> null;
			case OBJECT -> this.context.enumSets().read(reader.readBytes(), this::toObject);
			case ENUM -> constant(this.classes.named(reader.readString()), reader.readString());
			case LIST -> readInto(new ArrayList<>(), reader, depth);
			case SET -> readInto(new LinkedHashSet<>(), reader, depth);
			case MAP -> readInto(new LinkedHashMap<>(), reader, depth);
			case OPTIONAL -> Optional.ofNullable(read(reader, depth + 1));
			case TEXT -> TextValues.read(this.classes.named(reader.readString()), reader.readString());
			case RECORD -> parts(reader, depth);
			case ARRAY -> array(reader, depth);
			case JDK_COLLECTION, JDK_MAP -> container(reader, depth);
			case ENTRY -> new SimpleImmutableEntry<>(read(reader, depth + 1), read(reader, depth + 1));
			case ADAPTED -> ValueAdapter.valueOf(reader.readString()).restore(content(reader, depth));
			case JAVA_STREAM -> javaStream(reader, depth);
			case JSON_TREE -> JsonTrees.assemble((List<?>) content(reader, depth));
			case PROCESS_HANDLE -> handle(content(reader, depth));
			case WRAPPED -> ContainerWrapper.valueOf(reader.readString()).wrap(content(reader, depth));
		};
	}

	private Object toObject(byte[] bytes) {
		byte[] stream = this.serialization.javaStreamOf(bytes);
		if (stream == null) {
			return readByHazelcast(bytes);
		}
		try {
			return this.serialization.initialize(Objects
				.requireNonNull(JavaSerialization.read(stream, List.of(), this.context.allowed(), this.classes)));
		}
		catch (RuntimeException ex) {
			// Hazelcast knows no former names, but reads proxies and has more class
			// loaders
			try {
				return readByHazelcast(bytes);
			}
			catch (RuntimeException again) {
				ex.addSuppressed(again);
				throw ex;
			}
		}
	}

	private Object readByHazelcast(byte[] bytes) {
		return ReceivedValueConverter.unshared(this.serialization.toObject(bytes, this.classes));
	}

	private Object content(WireReader reader, int depth) {
		Object content = read(reader, depth + 1);
		if (content == null) {
			throw new WireException("Value has no content");
		}
		return content;
	}

	private Object javaStream(WireReader reader, int depth) {
		byte[] stream = reader.readBytes();
		List<@Nullable Object> embedded = new ArrayList<>();
		readInto(embedded, reader, depth);
		return this.serialization
			.initialize(JavaSerialization.read(stream, embedded, this.context.allowed(), this.classes));
	}

	private Object handle(Object description) {
		ProcessHandles handles = this.context.handles();
		if (handles == null) {
			throw new UnreadableValueException("a reference to a process can only be read by its hub", null);
		}
		return handles.resolve(description);
	}

	private static ValueKind begin(WireReader reader, int depth) {
		if (depth > MAX_DEPTH) {
			throw new WireException("Values are nested too deeply");
		}
		return ValueKind.of(reader.readByte());
	}

	private Object readInto(Collection<@Nullable Object> collection, WireReader reader, int depth) {
		int size = reader.readCount();
		for (int i = 0; i < size; i++) {
			collection.add(read(reader, depth + 1));
		}
		return collection;
	}

	private Object readInto(Map<@Nullable Object, @Nullable Object> map, WireReader reader, int depth) {
		int size = reader.readCount();
		for (int i = 0; i < size; i++) {
			map.put(read(reader, depth + 1), read(reader, depth + 1));
		}
		return map;
	}

	private Object parts(WireReader reader, int depth) {
		ClassParts parts = this.classes.received(reader.readString());
		@Nullable Object[] values = new @Nullable Object[parts.parts().size()];
		boolean[] received = new boolean[values.length];
		int count = reader.readCount();
		for (int i = 0; i < count; i++) {
			int index = parts.indexOf(reader.readString(), received);
			if (index < 0) {
				skip(reader, depth + 1);
			}
			else {
				received[index] = true;
				values[index] = parts.fit(index, () -> read(reader, depth + 1));
			}
		}
		for (int i = 0; i < values.length; i++) {
			if (!received[i]) {
				values[i] = parts.fit(i, () -> null);
			}
		}
		return parts.create(values, (index) -> received[index]);
	}

	/**
	 * Skip the value of a field that this node does not have. The class of the value is
	 * not loaded, because it may be missing as well.
	 */
	private void skip(WireReader reader, int depth) {
		ValueKind kind = begin(reader, depth);
		switch (kind) {
			case NULL -> {
			}
			case OBJECT -> reader.readBytes();
			case ENUM, TEXT -> skipStrings(reader, 2);
			case LIST, SET -> skipAll(reader, depth, 1);
			case MAP -> skipAll(reader, depth, 2);
			case OPTIONAL, JSON_TREE, PROCESS_HANDLE -> skip(reader, depth + 1);
			case ADAPTED, WRAPPED -> {
				skipStrings(reader, 1);
				skip(reader, depth + 1);
			}
			case JAVA_STREAM -> {
				reader.readBytes();
				skipAll(reader, depth, 1);
			}
			case ENTRY -> {
				skip(reader, depth + 1);
				skip(reader, depth + 1);
			}
			case RECORD -> {
				skipStrings(reader, 1);
				int count = reader.readCount();
				for (int i = 0; i < count; i++) {
					skipStrings(reader, 1);
					skip(reader, depth + 1);
				}
			}
			case ARRAY -> {
				skipStrings(reader, 1);
				skipAll(reader, depth, 1);
			}
			case JDK_COLLECTION, JDK_MAP -> {
				skipStrings(reader, 1);
				skip(reader, depth + 1);
				skipAll(reader, depth, (kind == ValueKind.JDK_MAP) ? 2 : 1);
			}
		}
	}

	private void skipAll(WireReader reader, int depth, int values) {
		int count = reader.readCount();
		for (int i = 0; i < count; i++) {
			for (int each = 0; each < values; each++) {
				skip(reader, depth + 1);
			}
		}
	}

	private static void skipStrings(WireReader reader, int count) {
		for (int i = 0; i < count; i++) {
			reader.readString();
		}
	}

	private Object array(WireReader reader, int depth) {
		Class<?> type = this.classes.named(reader.readString());
		if (type.isPrimitive()) {
			throw new WireException("An array of objects is not one of " + type);
		}
		Object array = Array.newInstance(type, reader.readCount());
		for (int i = 0; i < Array.getLength(array); i++) {
			Array.set(array, i, ReceivedValueConverter.fit(read(reader, depth + 1), type));
		}
		return array;
	}

	@SuppressWarnings("unchecked")
	private Object container(WireReader reader, int depth) {
		Object container = JdkContainers.create(reader.readString(), read(reader, depth + 1));
		return (container instanceof Map) ? readInto((Map<@Nullable Object, @Nullable Object>) container, reader, depth)
				: readInto((Collection<@Nullable Object>) container, reader, depth);
	}

	static Object constant(Class<?> type, String name) {
		boolean renamed = type.isEnum() && FieldNames.hasRenamed(type);
		for (Object each : type.isEnum() ? type.getEnumConstants() : new Object[0]) {
			if (renamed ? FieldNames.all((Enum<?>) each).contains(name) : ((Enum<?>) each).name().equals(name)) {
				return each;
			}
		}
		throw new UnreadableValueException("%s has no constant %s on this node".formatted(type.getName(), name), null);
	}

}
