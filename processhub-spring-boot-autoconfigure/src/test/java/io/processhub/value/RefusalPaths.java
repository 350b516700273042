/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.lang.reflect.Field;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

/**
 * Follows the path of a refusal through a value.
 */
final class RefusalPaths {

	private static final Pattern SEGMENT = Pattern.compile("\\.?(\\w+)|\\[.*?](?=$|\\.[a-z]|\\[)", Pattern.DOTALL);

	private RefusalPaths() {
	}

	/**
	 * Return whether the path leads to a part of the class that the refusal names.
	 */
	static boolean leadsToCulprit(@Nullable Object value, ValueRefusedException refusal) {
		List<Object> parts = Stream.ofNullable(value).flatMap(RefusalPaths::withContent).toList();
		for (Matcher segment = SEGMENT.matcher(refusal.getPath()); segment.find();) {
			String name = segment.group(1);
			if ("comparator".equals(name)) {
				return parts.stream().anyMatch((part) -> part instanceof Collection || part instanceof Map);
			}
			parts = parts.stream()
				.flatMap((part) -> (name != null) ? field(part, name) : elements(part))
				.filter(Objects::nonNull)
				.flatMap(RefusalPaths::withContent)
				.toList();
		}
		return parts.stream().anyMatch((part) -> part.getClass().getTypeName().equals(refusal.getTypeName()));
	}

	private static Stream<Object> withContent(Object part) {
		Object content = (part instanceof Optional<?> optional) ? optional.orElse(null)
				: (part instanceof AtomicReference<?> reference) ? reference.get() : null;
		return Stream.concat(Stream.of(part), Stream.ofNullable(content).flatMap(RefusalPaths::withContent));
	}

	private static Stream<?> field(Object owner, String name) {
		Field field = ReflectionUtils.findField(owner.getClass(), name);
		return (field != null && field.trySetAccessible()) ? Stream.ofNullable(ReflectionUtils.getField(field, owner))
				: Stream.empty();
	}

	private static Stream<?> elements(Object container) {
		if (container instanceof Map<?, ?> map) {
			return Stream.concat(map.keySet().stream(), map.values().stream());
		}
		return (container instanceof Collection<?> elements) ? elements.stream()
				: (container instanceof Object[] array) ? Arrays.stream(array) : Stream.empty();
	}

}
