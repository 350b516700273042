/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.ObjectStreamClass;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReferenceArray;

import org.jspecify.annotations.Nullable;

/**
 * Determines properties of JDK collections and maps for which there is no getter, such as
 * whether a {@code LinkedHashMap} is in access order. Uses only public API and documented
 * serialized forms, and never modifies the container.
 */
public final class ContainerProbes {

	private static final int MIN_CACHED_SIZE = 32;

	private static final int CACHE_SIZE = 1024;

	/**
	 * A cache of large maps that are known to be in insertion order. Detecting the order
	 * requires a clone of the map, which would otherwise be made on every save of a
	 * state.
	 */
	private static final AtomicReferenceArray<@Nullable WeakReference<Object>> INSERTION_ORDERED = new AtomicReferenceArray<>(
			CACHE_SIZE);

	private ContainerProbes() {
	}

	/**
	 * Return whether a map moves an entry to its end when the entry is read.
	 */
	static boolean isAccessOrdered(LinkedHashMap<?, ?> map) {
		if (map.size() < MIN_CACHED_SIZE) {
			return reordersClone(map);
		}
		int slot = System.identityHashCode(map) & (CACHE_SIZE - 1);
		WeakReference<Object> known = INSERTION_ORDERED.get(slot);
		if (known != null && known.get() == map) {
			return false;
		}
		boolean accessOrdered = reordersClone(map);
		if (!accessOrdered) {
			INSERTION_ORDERED.set(slot, new WeakReference<>(map));
		}
		return accessOrdered;
	}

	@SuppressWarnings("unchecked")
	private static boolean reordersClone(LinkedHashMap<?, ?> map) {
		Map<Object, Object> clone = (Map<Object, Object>) map.clone();
		clone.clear();
		clone.put(0, 0);
		clone.put(1, 1);
		clone.get(0);
		return clone.keySet().iterator().next().equals(1);
	}

	/**
	 * Return the container inside a wrapper of {@link Collections}, which is the first
	 * field of its serialized form.
	 */
	static Object delegateOf(Object wrapper) {
		Object field = FieldRecorder.record(wrapper).firstField;
		if (field instanceof Collection || field instanceof Map) {
			return field;
		}
		// Java serialization has replaced the wrapped container with a serialization
		// proxy, which hides the original. Build an equivalent container from the
		// elements
		if (wrapper instanceof Map<?, ?> map) {
			return new LinkedHashMap<>(map);
		}
		Collection<?> elements = (Collection<?>) wrapper;
		if (field != null && field.getClass().getEnclosingClass() == EnumSet.class) {
			return enumSet(FieldRecorder.record(field).enumType, elements);
		}
		return (elements instanceof Set) ? new LinkedHashSet<>(elements) : new ArrayList<>(elements);
	}

	@SuppressWarnings({ "unchecked", "rawtypes" })
	private static Object enumSet(@Nullable Class type, Collection elements) {
		Set set = EnumSet.noneOf(Objects.requireNonNull(type));
		set.addAll(elements);
		return set;
	}

	/**
	 * Return the enum class of an {@code EnumSet} or an {@code EnumMap}, even if it is
	 * empty.
	 * @param container the set or the map, which may have wrappers
	 */
	public static Class<?> enumTypeOf(Object container) {
		return Objects.requireNonNull(FieldRecorder.record(ContainerWrapper.innermost(container)).enumType);
	}

	/**
	 * Reveals the first field and the enum type of a JDK container by serializing it. The
	 * objects that it refers to are not serialized, and the bytes are discarded.
	 */
	private static final class FieldRecorder extends ObjectOutputStream {

		private int objects;

		private @Nullable Object firstField;

		private @Nullable Class<?> enumType;

		private FieldRecorder() throws IOException {
			super(OutputStream.nullOutputStream());
			enableReplaceObject(true);
		}

		static FieldRecorder record(Object value) {
			try (FieldRecorder recorder = new FieldRecorder()) {
				recorder.writeObject(value);
				return recorder;
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		}

		@Override
		protected @Nullable Object replaceObject(Object value) {
			if (++this.objects == 2) {
				this.firstField = value;
			}
			return (this.objects == 1) ? value : null;
		}

		@Override
		protected void writeClassDescriptor(ObjectStreamClass description) {
			if (description.forClass().isEnum()) {
				this.enumType = description.forClass();
			}
		}

	}

}
