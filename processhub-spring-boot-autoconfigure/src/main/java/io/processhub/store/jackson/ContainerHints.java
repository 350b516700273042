/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.value.ContainerWrapper;

/**
 * Creates the collection or map that a {@link TypeHints type hint} describes, such as a
 * {@code TreeSet} with its comparator.
 *
 * @param allowed loads the classes of comparators and enums
 * @param declaredKey the declared class of the keys or the elements
 */
record ContainerHints(NameableClasses allowed, Class<?> declaredKey) {

	/**
	 * Create a container.
	 * @param content a list of the elements, or a map of the entries
	 */
	Object create(String hint, Object content) {
		String[] words = hint.split(" ", 2);
		String detail = (words.length > 1) ? words[1] : null;
		ContainerWrapper wrapper = ContainerWrapper.named(words[0]);
		if (wrapper != null && detail != null) {
			return wrapper.wrap(create(detail, (wrapper == ContainerWrapper.SET_FROM_MAP) ? asKeys(content) : content));
		}
		Class<?> type = ContainerKind.standard(words[0]);
		Assert.state(type != null, () -> words[0] + " is not a standard container");
		if (type == EnumSet.class || type == EnumMap.class) {
			return ofEnums(content, (detail != null) ? this.allowed.find(detail, Object.class) : this.declaredKey);
		}
		boolean bounded = detail != null && Character.isDigit(detail.charAt(0));
		return new ContainerKind(type, (detail != null && !bounded) ? Comparators.named(detail, this.allowed) : null,
				bounded ? Integer.parseInt(Objects.requireNonNull(detail)) : 0)
			.create(content);
	}

	private static Map<?, Boolean> asKeys(Object elements) {
		Map<@Nullable Object, Boolean> map = new LinkedHashMap<>();
		((Collection<?>) elements).forEach((element) -> map.put(element, true));
		return map;
	}

	@SuppressWarnings({ "unchecked", "rawtypes" })
	private static Object ofEnums(Object content, Class type) {
		if (content instanceof Map map) {
			return !map.isEmpty() ? new EnumMap(map) : type.isEnum() ? new EnumMap(type) : map;
		}
		Collection elements = (Collection) content;
		return !elements.isEmpty() ? EnumSet.copyOf(elements)
				: type.isEnum() ? EnumSet.noneOf(type) : new LinkedHashSet<>();
	}

}
