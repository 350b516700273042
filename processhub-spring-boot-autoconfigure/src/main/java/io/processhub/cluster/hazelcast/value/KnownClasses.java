/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * The classes of the values that have come or gone, looked up once.
 */
final class KnownClasses {

	private final @Nullable ClassLoader classLoader;

	private final Map<String, Class<?>> byName = new ConcurrentHashMap<>();

	private final Map<Class<?>, ClassParts> parts = new ConcurrentHashMap<>();

	KnownClasses(@Nullable ClassLoader classLoader) {
		this.classLoader = classLoader;
	}

	/**
	 * Return a class. To look it up does not initialize it, so none of its code runs.
	 * @param name the name of the class
	 */
	Class<?> named(String name) {
		Class<?> known = this.byName.get(name);
		if (known != null) {
			return known;
		}
		Class<?> found;
		try {
			found = ClassUtils.forName(name, this.classLoader);
		}
		catch (ClassNotFoundException | LinkageError | IllegalArgumentException ex) {
			throw new UnreadableValueException("class " + name + " is not on the class path of this node", ex);
		}
		this.byName.put(name, found);
		return found;
	}

	ClassParts parts(Class<?> type) {
		return this.parts.computeIfAbsent(type, ClassParts::of);
	}

}
