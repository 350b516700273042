/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Estimates the heap size of a value without serializing it. The estimate covers arrays,
 * strings, the containers of the JDK, and the non-transient fields of other classes. A
 * shared object is counted once for each reference to it.
 */
public final class ObjectSize {

	private static final int HEADER = 16;

	private static final int ENTRY = 32;

	private static final int MAX_DEPTH = 32;

	/**
	 * The maximum number of objects that {@link #estimate} visits.
	 */
	private static final int MAX_SAMPLED = 256;

	/**
	 * The number of elements that {@link #estimate} samples to extrapolate the size of a
	 * container.
	 */
	private static final int SAMPLE = 16;

	private static final ClassValue<Shape> SHAPES = new ClassValue<>() {

		@Override
		protected Shape computeValue(Class<?> type) {
			return Shape.of(type);
		}

	};

	private final int sample;

	private final long ceiling;

	private long visits;

	private ObjectSize(int sample, long visits, long ceiling) {
		this.sample = sample;
		this.visits = visits;
		this.ceiling = ceiling;
	}

	/**
	 * Estimate the size of a value by sampling, so that the time taken is bounded however
	 * large the value is.
	 * @param value the value
	 * @param ceiling the upper limit of the result
	 * @return the size in bytes
	 */
	public static long estimate(@Nullable Object value, long ceiling) {
		return new ObjectSize(SAMPLE, MAX_SAMPLED, ceiling).of(value, 0);
	}

	/**
	 * Estimate the size of a value by visiting all its parts rather than a sample.
	 * @param value the value
	 * @param ceiling the size at which the measurement ends
	 * @return the size in bytes
	 */
	public static long measure(@Nullable Object value, long ceiling) {
		return new ObjectSize(Integer.MAX_VALUE, ceiling / Integer.BYTES, ceiling).of(value, 0);
	}

	private long of(@Nullable Object value, int depth) {
		if (value == null || value instanceof Enum) {
			return 0;
		}
		if (value instanceof String text) {
			return Math.min(this.ceiling, 2L * HEADER + text.length());
		}
		if (value instanceof Number || depth >= MAX_DEPTH || this.visits-- <= 0) {
			return HEADER;
		}
		try {
			return Math.min(this.ceiling, HEADER + content(value, depth + 1));
		}
		catch (RuntimeException | IllegalAccessException ex) {
			// Count only the object header if the content cannot be read, for example
			// because another thread is modifying a collection
			return HEADER;
		}
	}

	private long content(Object value, int depth) throws IllegalAccessException {
		if (value instanceof Object[] array) {
			return elements(Arrays.asList(array), Integer.BYTES, depth);
		}
		Shape shape = SHAPES.get(value.getClass());
		if (shape.elementSize() > 0) {
			return (long) shape.elementSize() * Array.getLength(value);
		}
		long size = shape.fieldsSize();
		for (Field field : shape.references()) {
			size += of(field.get(value), depth);
		}
		return shape.ofJdk() ? size + contentOfJdk(value, depth) : size;
	}

	private long contentOfJdk(Object value, int depth) {
		if (value instanceof Collection<?> collection) {
			return elements(collection, (value instanceof List) ? Integer.BYTES : ENTRY, depth);
		}
		if (value instanceof Map<?, ?> map) {
			return elements(map.keySet(), ENTRY, depth) + elements(map.values(), 0, depth);
		}
		if (value instanceof Optional<?> optional) {
			return of(optional.orElse(null), depth);
		}
		if (value instanceof ByteBuffer buffer) {
			return buffer.capacity();
		}
		return (value instanceof CharSequence text) ? text.length() : 0;
	}

	private long elements(Collection<?> elements, int overhead, int depth) {
		long size = 0;
		int visited = 0;
		Iterator<?> iterator = elements.iterator();
		while (visited < this.sample && size < this.ceiling && (visited == 0 || this.visits > 0)
				&& iterator.hasNext()) {
			size += overhead + of(iterator.next(), depth);
			visited++;
		}
		return iterator.hasNext() ? (long) Math.min(this.ceiling, (double) size * elements.size() / visited) : size;
	}

	/**
	 * The memory layout of a class.
	 *
	 * @param elementSize the size of an element if the class is an array of primitives
	 * @param fieldsSize the total size of the fields
	 * @param references the readable fields that refer to other objects
	 * @param ofJdk whether the class is, or extends, a concrete class of the JDK other
	 * than {@code Object}
	 */
	private record Shape(int elementSize, int fieldsSize, Field[] references, boolean ofJdk) {

		static Shape of(Class<?> type) {
			if (type.isArray()) {
				return new Shape(sizeOf(type.getComponentType()), 0, new Field[0], false);
			}
			List<Field> fields = new ArrayList<>();
			Class<?> owner = type;
			// Skip the fields of proxies and lambdas, because they refer to the
			// application's infrastructure rather than to data
			boolean data = !type.isSynthetic() && !type.getName().contains("$HibernateProxy")
					&& !type.getName().contains("$$");
			for (; owner.getClassLoader() != null; owner = owner.getSuperclass()) {
				fields.addAll(data ? declaredFields(owner) : List.of());
			}
			return new Shape(0, fields.stream().mapToInt((field) -> sizeOf(field.getType())).sum(),
					fields.stream()
						.filter((field) -> !field.getType().isPrimitive() && field.trySetAccessible())
						.toArray(Field[]::new),
					owner != Object.class && !Modifier.isAbstract(owner.getModifiers()));
		}

		private static List<Field> declaredFields(Class<?> type) {
			try {
				return Stream.of(type.getDeclaredFields())
					.filter((field) -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0
							&& !field.isSynthetic())
					.toList();
			}
			catch (LinkageError ex) {
				return List.of();
			}
		}

		private static int sizeOf(Class<?> type) {
			if (type == byte.class || type == boolean.class) {
				return 1;
			}
			if (type == char.class || type == short.class) {
				return Short.BYTES;
			}
			return (type == long.class || type == double.class) ? Long.BYTES : Integer.BYTES;
		}

	}

}
