/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.lang.reflect.Field;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.processhub.annotation.FormerNames;

/**
 * Resolves the {@link FormerNames} of fields, record components and enum constants.
 */
public final class FieldNames {

	private static final ClassValue<Map<String, List<String>>> RENAMED = new ClassValue<>() {

		@Override
		protected Map<String, List<String>> computeValue(Class<?> type) {
			Map<String, List<String>> renamed = new HashMap<>();
			for (Field field : type.getDeclaredFields()) {
				FormerNames former = field.getAnnotation(FormerNames.class);
				if (former != null) {
					renamed.put(field.getName(),
							Stream.concat(Stream.of(former.value()), Stream.of(field.getName())).distinct().toList());
				}
			}
			return Map.copyOf(renamed);
		}

	};

	private FieldNames() {
	}

	/**
	 * Return all names under which a field is read. The first one is written.
	 */
	public static List<String> all(Field field) {
		return all(field.getDeclaringClass(), field.getName());
	}

	public static List<String> all(Enum<?> constant) {
		return all(constant.getDeclaringClass(), constant.name());
	}

	public static List<String> all(Class<?> owner, String field) {
		return (owner.getClassLoader() != null) ? RENAMED.get(owner).getOrDefault(field, List.of(field))
				: List.of(field);
	}

	/**
	 * Return the current name of the field that is read under the given name.
	 */
	public static String current(Class<?> owner, String name) {
		return RENAMED.get(owner)
			.entrySet()
			.stream()
			.filter((field) -> field.getValue().contains(name))
			.map(Map.Entry::getKey)
			.findFirst()
			.orElse(name);
	}

	/**
	 * Return whether a class declares or inherits a field with former names.
	 */
	public static boolean hasRenamed(Class<?> type) {
		Class<?> parent = type.getSuperclass();
		return type.getClassLoader() != null
				&& (!RENAMED.get(type).isEmpty() || (parent != null && hasRenamed(parent)));
	}

}
