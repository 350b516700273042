/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Array;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.util.ClassUtils;

import io.processhub.cluster.hazelcast.value.InstanceSerialization.Serializer;
import io.processhub.value.FieldNames;
import io.processhub.value.StoredNames;

/**
 * Decides whether Hazelcast's Compact serialization preserves an object. Compact writes
 * fields by their declared types: it drops the class and the comparator of a collection,
 * and replaces unpaired surrogates in strings. The declared types are analyzed once per
 * class. For each object, only those fields are inspected whose declared type does not
 * already decide the result.
 */
final class CompactProof {

	/**
	 * The maximum nesting depth that a receiver can read without overflowing its stack.
	 */
	private static final int MAX_DEPTH = 1000;

	private static final Set<Class<?>> EXACT = Set.of(LocalDate.class, LocalTime.class, LocalDateTime.class,
			OffsetDateTime.class);

	private static final Check ALWAYS = (value, visit, depth) -> true;

	private static final Check NEVER = (value, visit, depth) -> false;

	private final ValueTypes types;

	private final KnownClasses classes;

	private final Map<Class<?>, Check> checks = new ConcurrentHashMap<>();

	CompactProof(ValueTypes types, KnownClasses classes) {
		this.types = types;
		this.classes = classes;
	}

	/**
	 * Return whether an object would be deserialized unchanged.
	 * @param visit records the objects that are inspected
	 */
	boolean holds(Object value, VisitedObjects visit) {
		return holds(value, visit, 0);
	}

	private boolean holds(Object value, VisitedObjects visit, int depth) {
		Check check = this.checks.get(value.getClass());
		if (check == null) {
			check = this.checks.computeIfAbsent(value.getClass(), this::ofClass);
		}
		return depth < MAX_DEPTH && check.test(value, visit, depth + 1);
	}

	private Check ofClass(Class<?> type) {
		ValueType valueType = this.types.of(type);
		// Compact would write the current name of a renamed class
		if (!isCompact(valueType) || StoredNames.isRenamed(type)) {
			return NEVER;
		}
		List<ClassParts.Part> parts = new ArrayList<>();
		List<Check> checks = new ArrayList<>();
		Set<String> names = new HashSet<>();
		for (ClassParts.Part part : this.classes.parts(type).parts()) {
			Check check = ofField(part.type());
			// Compact serialization would send a renamed field under its new name
			if (check == NEVER || part.names().size() > 1 || !names.add(part.name())) {
				return NEVER;
			}
			if (check != ALWAYS) {
				parts.add(part);
				checks.add(check);
			}
		}
		return new ObjectCheck(valueType, parts.toArray(ClassParts.Part[]::new), checks.toArray(Check[]::new));
	}

	private static boolean isCompact(ValueType type) {
		return type.form() == Form.PARTS && type.serializer() == Serializer.COMPACT && !type.handle();
	}

	private Check ofField(Type declared) {
		if (declared instanceof Class<?> type) {
			return type.isArray() ? ofArray(type) : ofElement(type);
		}
		if (!(declared instanceof ParameterizedType generic)) {
			return NEVER;
		}
		Type raw = generic.getRawType();
		Type[] arguments = generic.getActualTypeArguments();
		if (raw == List.class || raw == ArrayList.class || raw == Set.class || raw == HashSet.class) {
			Check element = ofElement(arguments[0]);
			return (element == NEVER) ? NEVER : (value, visit, depth) -> isPlain(value, visit)
					&& all((Collection<?>) value, element, visit, depth);
		}
		if (raw == Map.class || raw == HashMap.class) {
			Check keys = ofElement(arguments[0]);
			Check values = ofElement(arguments[1]);
			return (keys == NEVER || values == NEVER) ? NEVER
					: (value, visit, depth) -> isPlain(value, visit)
							&& all(((Map<?, ?>) value).keySet(), keys, visit, depth)
							&& all(((Map<?, ?>) value).values(), values, visit, depth);
		}
		return ofElement(raw);
	}

	private Check ofArray(Class<?> type) {
		Check element = ofElement(type.getComponentType());
		ValueType valueType = this.types.of(type);
		return (element == NEVER) ? NEVER : (value, visit, depth) -> {
			visit.add(value, valueType);
			// Add to the estimated serialized size: at least one byte per element, or one
			// bit for a boolean
			visit.addContent(Array.getLength(value) / ((value instanceof boolean[]) ? Byte.SIZE : 1));
			return value.getClass() == type
					&& (!(value instanceof Object[] array) || all(Arrays.asList(array), element, visit, depth));
		};
	}

	private Check ofElement(Type declared) {
		if (!(declared instanceof Class<?> type) || type.isArray() || type.isInterface()
				|| (type.isEnum() && FieldNames.hasRenamed(type))) {
			return NEVER;
		}
		if (ClassUtils.isPrimitiveOrWrapper(type) || type.isEnum() || EXACT.contains(type)) {
			return ALWAYS;
		}
		if (type == String.class) {
			return (value, visit, depth) -> {
				visit.addContent((value instanceof String text) ? text.length() : 0);
				return value instanceof String text && ValueAdapter.isWellFormed(text);
			};
		}
		if (type == BigDecimal.class) {
			return (value, visit, depth) -> value.getClass() == BigDecimal.class;
		}
		return isCompact(this.types.of(type)) ? this::holds : NEVER;
	}

	private boolean isPlain(Object collection, VisitedObjects visit) {
		ValueType type = this.types.of(collection.getClass());
		visit.add(collection, type);
		return ValueWriter.formOf(collection, type) == Form.PLAIN_COLLECTION;
	}

	private static boolean all(Collection<?> elements, Check check, VisitedObjects visit, int depth) {
		visit.addContent(elements.size());
		if (check == ALWAYS) {
			return true;
		}
		Class<?> common = null;
		for (Object element : elements) {
			if (element != null) {
				// All elements must have the same class, because Compact writes one
				// schema for them
				if ((common != null && element.getClass() != common) || !check.test(element, visit, depth)) {
					return false;
				}
				common = element.getClass();
			}
		}
		return true;
	}

	/**
	 * Tests whether Compact serialization preserves a value, which is not {@code null}.
	 */
	@FunctionalInterface
	private interface Check {

		boolean test(Object value, VisitedObjects visit, int depth);

	}

	private record ObjectCheck(ValueType type, ClassParts.Part[] parts, Check[] checks) implements Check {

		@Override
		public boolean test(Object value, VisitedObjects visit, int depth) {
			// Record only nested objects as visited, because ValueWriter has already
			// recorded the outermost one
			if (depth > 1) {
				visit.add(value, this.type);
			}
			for (int i = 0; i < this.parts.length; i++) {
				Object part = this.parts[i].of(value);
				if (part != null && !this.checks[i].test(part, visit, depth)) {
					return false;
				}
			}
			return true;
		}

	}

}
