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
 * Gives collections and maps the class that a method declares: on their way between nodes
 * they may have become ones of a near relative.
 *
 * @since 0.1.0
 */
public final class DeclaredCollections {

	private static final Set<Class<?>> PLAIN = Set.of(Collection.class, List.class, Set.class, Map.class);

	private DeclaredCollections() {
	}

	/**
	 * Return whether values of a type may have to be fit: a list or a map may, but not
	 * what is declared as no more than that.
	 */
	public static boolean areFit(Class<?> type) {
		return !PLAIN.contains(type) && (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type));
	}

	/**
	 * Return a value as a method declares it.
	 * @param value the value
	 * @param declared the type that the method declares
	 * @return the value, or a collection or map of the declared class with the same
	 * elements
	 */
	public static @Nullable Object fit(@Nullable Object value, ResolvableType declared) {
		if (value instanceof Optional<?> optional && isNested(declared)) {
			Object fitting = fit(optional.orElse(null), declared.getGeneric(0));
			return (fitting != optional.orElse(null)) ? Optional.ofNullable(fitting) : value;
		}
		if (value instanceof Map<?, ?> map && mayDiffer(value, Map.class, declared)) {
			return fitMap(map, declared);
		}
		if (value instanceof Collection<?> collection && mayDiffer(value, Collection.class, declared)) {
			return fitCollection(collection, declared);
		}
		return value;
	}

	private static boolean mayDiffer(Object value, Class<?> kind, ResolvableType declared) {
		return kind.isAssignableFrom(declared.toClass())
				&& (!declared.toClass().isInstance(value) || isNested(declared));
	}

	private static boolean isNested(ResolvableType declared) {
		for (ResolvableType generic : declared.getGenerics()) {
			if (areFit(generic.toClass()) || generic.hasGenerics()) {
				return true;
			}
		}
		return false;
	}

	private static Object fitMap(Map<?, ?> map, ResolvableType declared) {
		ResolvableType values = declared.asMap().getGeneric(1);
		if (declared.toClass().isInstance(map) && allFit(map.values(), values)) {
			return map;
		}
		Map<Object, @Nullable Object> fitting = CollectionFactory.createMap(declared.toClass(),
				declared.asMap().resolveGeneric(0), map.size());
		map.forEach((key, each) -> fitting.put(key, fit(each, values)));
		return fitting;
	}

	private static Object fitCollection(Collection<?> collection, ResolvableType declared) {
		ResolvableType elements = declared.asCollection().getGeneric(0);
		Class<?> raw = declared.toClass();
		if (raw.isInstance(collection) && allFit(collection, elements)) {
			return collection;
		}
		// For a Collection, the factory would make a set, which drops what is there twice
		Collection<@Nullable Object> fitting = CollectionFactory
			.createCollection((raw != Collection.class) ? raw : List.class, elements.resolve(), collection.size());
		collection.forEach((each) -> fitting.add(fit(each, elements)));
		return fitting;
	}

	private static boolean allFit(Collection<?> values, ResolvableType declared) {
		return values.stream().allMatch((each) -> fit(each, declared) == each);
	}

}
