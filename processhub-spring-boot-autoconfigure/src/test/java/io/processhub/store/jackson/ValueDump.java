/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Calendar;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.util.ObjectUtils;
import org.springframework.util.ReflectionUtils;

import io.processhub.value.SortedContainers;

/**
 * Describes a value with the class, the content and the ordering of each of its parts,
 * without any code of the codec.
 */
final class ValueDump {

	private static final Pattern PLAIN = Pattern.compile(
			"java\\.util\\.(ArrayList|Arrays\\$.*|ImmutableCollections\\$.*|(Linked)?Hash(Map|Set).*|Collections\\$(Unmodifiable(RandomAccess)?(List|Set|Map)|Empty.*|Singleton.*))");

	private ValueDump() {
	}

	static String of(@Nullable Object value) {
		if (value == null) {
			return "null";
		}
		Class<?> type = value.getClass();
		if (value instanceof Map<?, ?> map) {
			return kind(value, "Map")
					+ map.entrySet().stream().map((entry) -> of(entry.getKey()) + "=" + of(entry.getValue())).toList();
		}
		if (value instanceof Collection<?> elements) {
			return kind(value, (value instanceof Set) ? "Set" : "List") + elements.stream().map(ValueDump::of).toList();
		}
		if (type.isArray()) {
			return type.getName() + Arrays.stream(ObjectUtils.toObjectArray(value)).map(ValueDump::of).toList();
		}
		return type.getName() + "(" + content(value) + ")";
	}

	private static String kind(Object container, String plain) {
		Comparator<?> order = SortedContainers.comparatorOf(container);
		return (PLAIN.matcher(container.getClass().getName()).matches() ? plain : container.getClass().getName())
				+ ((order != null) ? " by " + order.getClass().getName() : "")
				+ ((container instanceof BlockingQueue<?> queue) ? " with room for " + queue.remainingCapacity() : "");
	}

	private static String content(Object value) {
		if (value instanceof Enum<?> constant) {
			return constant.name();
		}
		if (value instanceof Optional<?> optional) {
			return of(optional.orElse(null));
		}
		if (value instanceof AtomicReference<?> reference) {
			return of(reference.get());
		}
		if (value instanceof Pattern pattern) {
			return pattern + " " + pattern.flags();
		}
		if (value instanceof Date date) {
			return date.getTime() + " " + date;
		}
		if (value instanceof Calendar calendar) {
			return calendar.getTimeInMillis() + " " + calendar.getTimeZone().getID() + " "
					+ calendar.getFirstDayOfWeek();
		}
		if (value.getClass().getName().startsWith("java.") || value.getClass().getName().startsWith("sun.")) {
			return (value.getClass() == Object.class) ? "" : value.toString();
		}
		if (value instanceof JsonNode node) {
			return node.isContainer() ? node.propertyNames() + " " + node.valueStream().map(ValueDump::of).toList()
					: node.toString();
		}
		List<String> fields = new ArrayList<>();
		ReflectionUtils.doWithFields(value.getClass(), (field) -> {
			field.setAccessible(true);
			fields.add(field.getName() + "=" + of(field.get(value)));
		}, (field) -> !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers()));
		return fields.toString();
	}

}
