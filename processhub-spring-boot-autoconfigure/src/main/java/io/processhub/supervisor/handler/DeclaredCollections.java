/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import org.springframework.core.CollectionFactory;
import org.springframework.core.ResolvableType;

/**
 * Converts collections and maps to the class that a method declares. Serialization
 * between nodes may have replaced them with a different implementation.
 */
public final class DeclaredCollections {

	private static final Set<Class<?>> PLAIN = Set.of(Collection.class, List.class, Set.class, Map.class);

	private DeclaredCollections() {
	}

	/**
	 * Return whether values of a declared type may need conversion. This is the case for
	 * collection and map types other than the plain {@code Collection}, {@code List},
	 * {@code Set} and {@code Map} interfaces.
	 */
	public static boolean needsConversion(Class<?> type) {
		return !PLAIN.contains(type) && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type));
	}

	/**
	 * Convert a value to the type that a method declares.
	 * @return the value itself, or a collection or map of the declared class with the
	 * same elements
	 */
	public static @Nullable Object convert(@Nullable Object value, ResolvableType declared) {
		if (value instanceof Optional<?> optional && isNested(declared)) {
			Object converted = convert(optional.orElse(null), declared.getGeneric(0));
			return (converted != optional.orElse(null)) ? Optional.ofNullable(converted) : value;
		}
		if (value instanceof Map<?, ?> map && mayDiffer(value, Map.class, declared)) {
			return convertMap(map, declared);
		}
		if (value instanceof Collection<?> collection && mayDiffer(value, Collection.class, declared)) {
			return convertCollection(collection, declared);
		}
		return value;
	}

	private static boolean mayDiffer(Object value, Class<?> kind, ResolvableType declared) {
		return kind.isAssignableFrom(declared.toClass())
				&& (!declared.toClass().isInstance(value) || isNested(declared));
	}

	private static boolean isNested(ResolvableType declared) {
		for (ResolvableType generic : declared.getGenerics()) {
			if (needsConversion(generic.toClass()) || generic.hasGenerics()) {
				return true;
			}
		}
		return false;
	}

	private static Object convertMap(Map<?, ?> map, ResolvableType declared) {
		ResolvableType values = declared.asMap().getGeneric(1);
		if (declared.toClass().isInstance(map) && allMatchType(map.values(), values)) {
			return map;
		}
		Map<Object, @Nullable Object> converted = CollectionFactory.createMap(declared.toClass(),
				declared.asMap().resolveGeneric(0), map.size());
		map.forEach((key, each) -> converted.put(key, convert(each, values)));
		return converted;
	}

	private static Object convertCollection(Collection<?> collection, ResolvableType declared) {
		ResolvableType elements = declared.asCollection().getGeneric(0);
		Class<?> raw = declared.toClass();
		if (raw.isInstance(collection) && allMatchType(collection, elements)) {
			return collection;
		}
		// Ask for a List if the declared type is Collection. CollectionFactory would
		// otherwise create a Set, which drops duplicates
		Collection<@Nullable Object> converted = CollectionFactory
			.createCollection((raw != Collection.class) ? raw : List.class, elements.resolve(), collection.size());
		collection.forEach((each) -> converted.add(convert(each, elements)));
		return converted;
	}

	private static boolean allMatchType(Collection<?> values, ResolvableType declared) {
		return values.stream().allMatch((each) -> convert(each, declared) == each);
	}

}
