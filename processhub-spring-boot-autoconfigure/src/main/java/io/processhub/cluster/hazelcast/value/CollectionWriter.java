/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.processhub.value.SortedContainers;
import io.processhub.value.StoredNames;
import io.processhub.value.ValueRefusedException;

/**
 * Writes arrays, collections and maps. Each element is written according to its run-time
 * class.
 *
 * @param values the writer for the elements
 * @param out the output
 * @param context the collaborators of the codec
 * @param brief whether to use the shortest encoding, because a first attempt has exceeded
 * the size limit
 */
record CollectionWriter(ValueWriter values, ValueOutput out, CodecContext context, boolean brief) {

	void writeEntry(Map.Entry<?, ?> entry) {
		this.out.begin(ValueKind.ENTRY);
		this.out.inside(entry, true, () -> {
			writeField("key", entry.getKey());
			writeField("value", entry.getValue());
		});
	}

	void writeArray(@Nullable Object[] array) {
		boolean builtIn = array instanceof String[] || (this.brief && array.getClass() == Object[].class);
		if (builtIn && areScalars(Arrays.asList(array))) {
			this.out.writeData(this.context.serialization().toBytes(array));
			return;
		}
		this.out.begin(ValueKind.ARRAY).writeString(StoredNames.of(array.getClass().getComponentType()));
		this.out.inside(array, array.length > 0, () -> writeElements(array));
	}

	void writePlain(Object value) {
		this.out
			.begin((value instanceof Map) ? ValueKind.MAP : (value instanceof Set) ? ValueKind.SET : ValueKind.LIST);
		boolean empty = (value instanceof Map<?, ?> map) ? map.isEmpty() : ((Collection<?>) value).isEmpty();
		this.out.inside(value, !empty, () -> writeContent(value));
	}

	/**
	 * Write a collection or map with its comparator, so that the receiver recreates it as
	 * the given class, which must be one of the {@link JdkContainers}.
	 */
	void writeContainer(Object value, Class<?> container) {
		Comparator<?> comparator = JdkContainers.comparator(value);
		if (this.brief && comparator == null && value.getClass() == container && hasOnlyScalars(value)) {
			this.out.writeData(this.context.serialization().toBytes(value));
			return;
		}
		this.out.begin((value instanceof Map) ? ValueKind.JDK_MAP : ValueKind.JDK_COLLECTION)
			.writeString(container.getName());
		this.out.inside(value, true, () -> {
			writeField("comparator", comparator);
			writeContent(value);
		});
	}

	/**
	 * Write a list, set or map as the closest JDK class, because the receiver cannot
	 * instantiate its actual class.
	 */
	void writeSubstitute(Object value) {
		Field added = PlainCollections.findAddedField(value);
		if (added != null) {
			throw Refusals.addedField(added);
		}
		if (SortedContainers.isSorted(value.getClass())) {
			writeContainer(value, SortedContainers.standardClass(value.getClass()));
		}
		else {
			writePlain(value);
		}
	}

	/**
	 * Return whether a JDK collection may be sent in place of an object of the given
	 * class, if writing its fields fails. This applies to lists, sets and maps that
	 * Hazelcast's deserialization filter rejects, typically those of a library.
	 */
	boolean isSubstitutable(Class<?> type) {
		return ValueTypes.isListSetOrMap(type) && !this.context.allowed().isListed(type.getName());
	}

	/**
	 * Check that the receiver can assign a collection to its field. A collection that the
	 * receiver cannot instantiate is sent as a JDK collection, and must be converted back
	 * to the declared type of the field. The value is refused if that type is not a JDK
	 * type, and is abstract or has no no-argument constructor.
	 */
	static void checkDeclared(@Nullable Object value, Type declared, ValueTypes types) {
		if (value == null) {
			return;
		}
		Class<?> raw = ReceivedValueConverter.raw(declared);
		if (ClassParts.isOfApplication(raw)) {
			Form form = types.of(value.getClass()).form();
			boolean substituted = form == Form.LIBRARY_COLLECTION || form == Form.SORTED_VIEW;
			if (substituted && (Modifier.isAbstract(raw.getModifiers()) || Arrays.stream(raw.getDeclaredConstructors())
				.noneMatch((constructor) -> constructor.getParameterCount() == 0))) {
				throw Refusals.notAsDeclared(value.getClass(), raw);
			}
		}
	}

	private void writeContent(Object value) {
		// Iterate over a snapshot, because a concurrent collection can change its size
		if (value instanceof Map<?, ?> map) {
			writeEntries(map.entrySet().toArray());
		}
		else if (value instanceof Set<?> set) {
			this.out.asKey(() -> writeElements(set.toArray()));
		}
		else {
			writeElements(((Collection<?>) value).toArray());
		}
	}

	private void writeElements(@Nullable Object[] elements) {
		this.out.writer().writeInt(elements.length);
		for (int i = 0; i < elements.length; i++) {
			try {
				this.values.write(elements[i]);
			}
			catch (ValueRefusedException ex) {
				throw ex.inElement(i);
			}
		}
	}

	private void writeEntries(Object[] entries) {
		this.out.writer().writeInt(entries.length);
		for (Object each : entries) {
			Map.Entry<?, ?> entry = (Map.Entry<?, ?>) each;
			try {
				this.out.asKey(() -> this.values.write(entry.getKey()));
				this.values.write(entry.getValue());
			}
			catch (ValueRefusedException ex) {
				throw ex.inEntry(entry.getKey());
			}
		}
	}

	private void writeField(String name, @Nullable Object value) {
		try {
			this.values.write(value);
		}
		catch (ValueRefusedException ex) {
			throw ex.inField(name);
		}
	}

	private boolean hasOnlyScalars(Object value) {
		return (value instanceof Map<?, ?> map) ? areScalars(map.keySet()) && areScalars(map.values())
				: areScalars((Collection<?>) value);
	}

	private boolean areScalars(Collection<?> elements) {
		for (Object each : elements) {
			if (each != null && !((each instanceof String text) ? ValueAdapter.isWellFormed(text)
					: this.context.types().of(each.getClass()).form() == Form.SCALAR)) {
				return false;
			}
		}
		return true;
	}

}
