/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Array;
import java.lang.reflect.GenericArrayType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.core.CollectionFactory;
import org.springframework.util.ClassUtils;

/**
 * Converts the values that another node has sent to the types that are declared on this
 * node. A value or element of the wrong type is rejected immediately, instead of causing
 * a {@code ClassCastException} when it is used.
 */
final class ReceivedValueConverter {

	private ReceivedValueConverter() {
	}

	/**
	 * Convert a value to a type.
	 * @return the value itself, or a collection of the required type with the same
	 * elements. For a primitive type, {@code null} becomes the default value
	 */
	static @Nullable Object fit(@Nullable Object value, Type type) {
		Class<?> raw = raw(type);
		if (value == null) {
			return raw.isPrimitive() ? Array.get(Array.newInstance(raw, 1), 0) : null;
		}
		Object fitting = ClassUtils.resolvePrimitiveIfNecessary(raw).isInstance(value) ? value
				: collection(value, raw, type);
		if (fitting instanceof Optional<?> optional) {
			return Optional.ofNullable(element(optional.orElse(null), type, 0, 1));
		}
		if (fitting instanceof Collection<?> elements) {
			fitElements(elements, type);
		}
		else if (fitting instanceof Map<?, ?> map) {
			map.keySet().forEach((key) -> element(key, type, 0, 2));
			fitValues(map, type);
		}
		return fitting;
	}

	@SuppressWarnings("unchecked")
	private static void fitElements(Collection<?> collection, Type type) {
		if (!allFit(collection, argument(type, 0, 1))) {
			List<@Nullable Object> elements = new ArrayList<>(collection);
			elements.replaceAll((each) -> element(each, type, 0, 1));
			collection.clear();
			((Collection<@Nullable Object>) collection).addAll(elements);
		}
	}

	@SuppressWarnings("unchecked")
	private static void fitValues(Map<?, ?> map, Type type) {
		if (!allFit(map.values(), argument(type, 1, 2))) {
			((Map<Object, @Nullable Object>) map).replaceAll((key, each) -> element(each, type, 1, 2));
		}
	}

	private static Object collection(Object value, Class<?> raw, Type type) {
		if (value instanceof Map<?, ?> map && Map.class.isAssignableFrom(raw)) {
			Map<Object, Object> fitting = CollectionFactory.createMap(raw, argument(type, 0, 2), map.size());
			fitting.putAll(map);
			return fitting;
		}
		if (value instanceof Collection<?> collection && Collection.class.isAssignableFrom(raw)
				&& (value instanceof Set) == Set.class.isAssignableFrom(raw)) {
			Collection<Object> fitting = CollectionFactory.createCollection(raw, argument(type, 0, 1),
					collection.size());
			fitting.addAll(collection);
			return fitting;
		}
		throw new MismatchException("a " + value.getClass().getName());
	}

	private static boolean allFit(Collection<?> elements, @Nullable Class<?> expected) {
		if (expected != null) {
			for (Object element : elements) {
				if (element != null && !expected.isInstance(element)) {
					return false;
				}
			}
		}
		return true;
	}

	private static boolean fits(@Nullable Object element, Type type, int index, int count) {
		Class<?> expected = argument(type, index, count);
		return element == null || expected == null || expected.isInstance(element);
	}

	/**
	 * Convert an element, key or value of a received collection or map to the matching
	 * type argument of the declared type. The element may itself be a collection.
	 */
	private static @Nullable Object element(@Nullable Object element, Type type, int index, int count) {
		if (element == null || fits(element, type, index, count)) {
			return element;
		}
		Type expected = ((ParameterizedType) type).getActualTypeArguments()[index];
		try {
			return collection(element, raw(expected), expected);
		}
		catch (MismatchException ex) {
			throw new MismatchException("one with " + ex.getMessage());
		}
	}

	/**
	 * Return the raw class of a type argument, such as the element type of a collection.
	 * @param index the index of the type argument
	 * @param count the number of type arguments that the type must have
	 * @return the class, or {@code null} if it is not known
	 */
	static @Nullable Class<?> argument(Type type, int index, int count) {
		return (type instanceof ParameterizedType parameterized
				&& parameterized.getActualTypeArguments().length == count)
						? raw(parameterized.getActualTypeArguments()[index]) : null;
	}

	/**
	 * Return a new array in place of an empty byte array, and any other value unchanged.
	 * Hazelcast returns the same instance for all empty byte arrays, so a set or a map
	 * would otherwise keep only one of them.
	 */
	static Object unshared(Object value) {
		return (value instanceof byte[] bytes && bytes.length == 0) ? new byte[0] : value;
	}

	static Class<?> raw(Type type) {
		if (type instanceof Class<?> known) {
			return known;
		}
		if (type instanceof ParameterizedType parameterized) {
			return raw(parameterized.getRawType());
		}
		if (type instanceof GenericArrayType array) {
			return raw(array.getGenericComponentType()).arrayType();
		}
		Type[] bounds = (type instanceof TypeVariable<?> variable) ? variable.getBounds()
				: ((WildcardType) type).getUpperBounds();
		return raw(bounds[0]);
	}

	/**
	 * Thrown when a value has the wrong type. The message describes the received value.
	 */
	static final class MismatchException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		MismatchException(String description) {
			super(description);
		}

	}

}
