/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

import io.processhub.value.ContainerViews;
import io.processhub.value.SortedContainers;

/**
 * Finds, names and restores the comparators of sorted containers. A comparator can be
 * stored if it is a constant of the JDK or of an enum, or if its class has no fields.
 */
final class Comparators {

	private static final Map<String, Comparator<?>> STANDARD = Map.of("reverse", Comparator.reverseOrder(),
			"case-insensitive", String.CASE_INSENSITIVE_ORDER, "reverse-case-insensitive",
			String.CASE_INSENSITIVE_ORDER.reversed());

	private Comparators() {
	}

	static boolean areAlike(@Nullable Comparator<?> one, @Nullable Comparator<?> other) {
		if (one == null || other == null || one.equals(other)) {
			return Objects.equals(one, other);
		}
		return one.getClass() == other.getClass() && !(one instanceof Enum) && !STANDARD.containsValue(one)
				&& !STANDARD.containsValue(other);
	}

	/**
	 * Return whether the elements of a container are already sorted according to the
	 * given comparator. Different comparators can have the same class, as those from
	 * {@code Comparator.comparing} do, and this check distinguishes most of them.
	 */
	@SuppressWarnings("unchecked")
	static boolean agrees(@Nullable Comparator<?> order, Object container) {
		if (order == null || order == SortedContainers.comparatorOf(container)) {
			return true;
		}
		Object[] elements = ContainerViews.keysOf(container).toArray();
		boolean heap = container instanceof Queue || Queue.class.isAssignableFrom(ContainerKind.of(container).type());
		try {
			return IntStream.range(1, elements.length)
				.map((i) -> ((Comparator<Object>) order).compare(elements[heap ? (i - 1) / 2 : i - 1], elements[i]))
				.allMatch((sign) -> sign < 0 || (heap && sign == 0));
		}
		catch (RuntimeException ex) {
			// The comparator has thrown, for example because it needs other fields of the
			// object that owns the container. The order cannot be checked, so assume that
			// it is correct
			return true;
		}
	}

	/**
	 * Return the name under which a comparator is stored, or {@code null} if it has none.
	 */
	static @Nullable String name(Comparator<?> order, NameableClasses allowed) {
		for (Map.Entry<String, Comparator<?>> standard : STANDARD.entrySet()) {
			if (standard.getValue().equals(order)) {
				return standard.getKey();
			}
		}
		Class<?> type = (order instanceof Enum<?> constant) ? constant.getDeclaringClass() : order.getClass();
		if (!allowed.canName(type, Comparator.class)) {
			return null;
		}
		if (order instanceof Enum<?> constant) {
			return type.getName() + "#" + constant.name();
		}
		return (DataTypes.fields(type).findAny().isEmpty()
				&& Arrays.stream(type.getDeclaredConstructors()).anyMatch((each) -> each.getParameterCount() == 0))
						? type.getName() : null;
	}

	static Comparator<?> named(String name, NameableClasses allowed) {
		Comparator<?> standard = STANDARD.get(name);
		if (standard != null) {
			return standard;
		}
		String[] parts = name.split("#");
		Class<?> type = allowed.find(parts[0], Comparator.class);
		Assert.state(Comparator.class.isAssignableFrom(type), () -> type.getName() + " is not a comparator");
		try {
			return (Comparator<?>) (type.isEnum() ? EnumModule.constant(type, parts[1])
					: ReflectionUtils.accessibleConstructor(type).newInstance());
		}
		catch (ReflectiveOperationException ex) {
			throw new IllegalStateException("The comparator %s cannot be created".formatted(name), ex);
		}
	}

}
