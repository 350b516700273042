/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;

import com.hazelcast.nio.serialization.HazelcastSerializationException;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.PayloadCodec;
import io.processhub.logging.ErrorText;
import io.processhub.wire.WireWriter;

/**
 * Writes values in the first way that works for them: a record or another class of the
 * application as Hazelcast writes it, which is short, and by its parts if Hazelcast
 * refuses it, as Compact serialization does not know all types.
 */
final class ValueWriter {

	private static final Set<String> PLAIN = Set.of("java.util.ArrayList", "java.util.Arrays$ArrayList",
			"java.util.HashSet", "java.util.LinkedHashSet", "java.util.HashMap", "java.util.LinkedHashMap",
			"java.util.WeakHashMap");

	private final InstanceSerialization serialization;

	private final KnownClasses classes;

	/**
	 * The classes that Hazelcast refused.
	 */
	private final Set<Class<?>> refused = ConcurrentHashMap.newKeySet();

	/**
	 * Create a new {@code ValueWriter}.
	 * @param serialization the serialization of Hazelcast
	 * @param classes the classes of values
	 */
	ValueWriter(InstanceSerialization serialization, KnownClasses classes) {
		this.serialization = serialization;
		this.classes = classes;
	}

	byte[] write(@Nullable Object value) {
		try {
			return write(value, false);
		}
		catch (TooLargeException ex) {
			return write(value, true);
		}
	}

	private byte[] write(@Nullable Object value, boolean brief) {
		WireWriter writer = new WireWriter(128);
		write(value, new Target(writer, 0, brief));
		return writer.toByteArrayWithChecksum();
	}

	private void write(@Nullable Object value, Target to) {
		if (to.depth > ValueReader.MAX_DEPTH) {
			throw new IllegalArgumentException("Values are nested too deeply");
		}
		if (to.writer.size() > PayloadCodec.MAX_SIZE) {
			throw new TooLargeException();
		}
		if (value == null) {
			to.begin(ValueKind.NULL);
		}
		else if (value instanceof Enum<?> constant) {
			to.begin(ValueKind.ENUM).writeString(constant.getDeclaringClass().getName()).writeString(constant.name());
		}
		else if ((value instanceof Map || value instanceof Collection) && isPlain(value)) {
			plain(value, to);
		}
		else if (value instanceof Map.Entry<?, ?> entry && !ClassParts.isOfApplication(value.getClass())) {
			to.begin(ValueKind.ENTRY);
			write(entry.getKey(), to.inside());
			write(entry.getValue(), to.inside());
		}
		else if (value instanceof Optional<?> optional) {
			to.begin(ValueKind.OPTIONAL);
			write(optional.orElse(null), to.inside());
		}
		else {
			inOneWay(ways(value, to), value, to);
		}
	}

	private static boolean isPlain(Object value) {
		String type = value.getClass().getName();
		return PLAIN.contains(type) || isView(value, type) || value instanceof EnumMap || value instanceof EnumSet
				|| ((type.startsWith("java.util.ImmutableCollections$") || type.startsWith("java.util.Collections$"))
						&& !(value instanceof SortedSet) && !(value instanceof SortedMap));
	}

	/**
	 * Return whether a collection is a part of another one, such as the keys of a map.
	 */
	private static boolean isView(Object value, String type) {
		boolean collection = value instanceof Collection || value instanceof Map;
		if (type.startsWith("kotlin.")) {
			// Such as an empty list, which is a class of its own
			return collection;
		}
		return collection && type.startsWith("java.util.") && type.contains("$")
				&& !type.startsWith("java.util.Collections$") && !type.startsWith("java.util.ImmutableCollections$");
	}

	private List<Way> ways(Object value, Target to) {
		if (isMadeOfParts(value.getClass()) && !this.serialization.isConfigured(value.getClass())) {
			return this.refused.contains(value.getClass()) ? List.of(this::components)
					: List.of(to.brief ? this::byHazelcast : this::withoutWaiting, this::componentsOfRefused);
		}
		if ((value instanceof Object[] && !(value instanceof String[])) || JdkContainers.isOne(value)) {
			return to.brief ? List.of(this::byHazelcast, this::container) : List.of(this::container);
		}
		if (TextValues.isOne(value)) {
			return List.of(this::byHazelcast, ValueWriter::text);
		}
		if (hasOnlyOwnFields(value.getClass())) {
			return List.of(this::byHazelcast, this::components);
		}
		return isCollectionOfLibrary(value) ? List.of(this::byHazelcast, this::plain) : List.of(this::byHazelcast);
	}

	/**
	 * Return whether a value is a list, set or map of a class that other nodes may not
	 * deserialize, such as those of a JPA entity.
	 */
	private boolean isCollectionOfLibrary(Object value) {
		return (value instanceof List || value instanceof Set || value instanceof Map) && !(value instanceof SortedSet)
				&& !(value instanceof SortedMap) && !this.serialization.isAllowed(value.getClass().getName());
	}

	/**
	 * Return whether a class is a serializable one of the application that could go by
	 * its fields, too, as it must if one of them is not serializable.
	 */
	private boolean hasOnlyOwnFields(Class<?> type) {
		Class<?> base = type;
		while (ClassParts.isOfApplication(base)) {
			base = base.getSuperclass();
		}
		return base == Object.class && Serializable.class.isAssignableFrom(type) && !type.isArray() && !type.isHidden()
				&& this.serialization.isAllowed(type.getName()) && !this.serialization.isConfigured(type);
	}

	private static void text(Object value, Target to) {
		to.begin(ValueKind.TEXT).writeString(value.getClass().getName()).writeString(TextValues.write(value));
	}

	private void plain(Object value, Target to) {
		if (value instanceof Map<?, ?> map) {
			to.begin(ValueKind.MAP);
			writeEntries(map, to);
		}
		else {
			to.begin((value instanceof Set) ? ValueKind.SET : ValueKind.LIST);
			writeElements((Collection<?>) value, to);
		}
	}

	/**
	 * Return whether objects of a class can be made of its parts on other nodes.
	 */
	private static boolean isMadeOfParts(Class<?> type) {
		return type.isRecord() || (!type.isHidden() && !type.isSynthetic() && !type.isArray()
				&& (!Serializable.class.isAssignableFrom(type) || type.getName().startsWith("kotlin."))
				&& ClassParts.isOfApplication(type));
	}

	private static void inOneWay(List<Way> ways, Object value, Target to) {
		int begin = to.writer.size();
		for (int i = 0; i < ways.size() - 1; i++) {
			try {
				ways.get(i).write(value, to);
				return;
			}
			catch (HazelcastSerializationException | IllegalArgumentException ex) {
				to.writer.truncate(begin);
			}
		}
		ways.get(ways.size() - 1).write(value, to);
	}

	private void withoutWaiting(Object value, Target to) {
		try {
			writeObject(this.serialization.toBytesIfShared(value), to);
		}
		catch (HazelcastSerializationException ex) {
			if (!SharedSchemas.isPending(ex)) {
				throw ex;
			}
			// Only the short form has no limit of depth, so it may be worth waiting for
			inOneWay(List.of(this::components, this::byHazelcast), value, to);
		}
	}

	private void byHazelcast(Object value, Target to) {
		writeObject(this.serialization.toBytes(value), to);
	}

	private static void writeObject(byte[] bytes, Target to) {
		to.begin(ValueKind.OBJECT).writeBytes(bytes);
		if (to.writer.size() > PayloadCodec.MAX_SIZE) {
			throw new TooLargeException();
		}
	}

	private void componentsOfRefused(Object value, Target to) {
		components(value, to);
		this.refused.add(value.getClass());
	}

	private void components(Object value, Target to) {
		ClassParts type = this.classes.parts(value.getClass());
		to.begin(ValueKind.RECORD).writeString(value.getClass().getName()).writeInt(type.parts().size());
		for (ClassParts.Part component : type.parts()) {
			to.writer.writeString(component.name());
			try {
				write(component.of(value), to.inside());
			}
			catch (HazelcastSerializationException | IllegalArgumentException ex) {
				throw new IllegalArgumentException("%s.%s: %s".formatted(value.getClass().getSimpleName(),
						component.name(), ErrorText.rootMessage(ex)));
			}
		}
	}

	/**
	 * Write an array, or a collection whose class matters, so that its elements go like
	 * all other values.
	 */
	private void container(Object value, Target to) {
		if (value instanceof @Nullable Object[] array) {
			to.begin(ValueKind.ARRAY).writeString(array.getClass().getComponentType().getName());
			writeElements(Arrays.asList(array), to);
			return;
		}
		boolean map = value instanceof Map;
		to.begin(map ? ValueKind.JDK_MAP : ValueKind.JDK_COLLECTION).writeString(value.getClass().getName());
		write(JdkContainers.comparator(value), to.inside());
		if (map) {
			writeEntries((Map<?, ?>) value, to);
		}
		else {
			writeElements((Collection<?>) value, to);
		}
	}

	private void writeElements(Collection<?> collection, Target to) {
		// One that others change meanwhile must not lie about its size
		List<@Nullable Object> elements = new ArrayList<>(collection);
		to.writer.writeInt(elements.size());
		elements.forEach((each) -> write(each, to.inside()));
	}

	private void writeEntries(Map<?, ?> map, Target to) {
		List<Map.Entry<?, ?>> entries = new ArrayList<>(map.entrySet());
		to.writer.writeInt(entries.size());
		entries.forEach((entry) -> {
			write(entry.getKey(), to.inside());
			write(entry.getValue(), to.inside());
		});
	}

	/**
	 * A way to write a value.
	 */
	@FunctionalInterface
	private interface Way {

		/**
		 * Write a value.
		 * @throws HazelcastSerializationException if it cannot be written like this
		 * @throws IllegalArgumentException if it cannot be written like this
		 */
		void write(Object value, Target to);

	}

	/**
	 * Where a value is written to.
	 *
	 * @param writer takes its bytes
	 * @param depth how many others it is nested in
	 * @param brief whether the form of Hazelcast, which is shorter, comes first
	 */
	private record Target(WireWriter writer, int depth, boolean brief) {

		WireWriter begin(ValueKind kind) {
			return this.writer.writeByte(kind.ordinal());
		}

		Target inside() {
			return new Target(this.writer, this.depth + 1, this.brief);
		}

	}

	/**
	 * Thrown when the limit is reached.
	 */
	static final class TooLargeException extends RuntimeException {

		private static final long serialVersionUID = 1L;

	}

}
