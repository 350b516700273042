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
 * Caches the classes of the values that have been sent or received, and their
 * {@link ClassParts}.
 */
final class KnownClasses {

	private final @Nullable ClassLoader classLoader;

	private final Map<String, Class<?>> byName = new ConcurrentHashMap<>();

	private final Map<Class<?>, ClassParts> parts = new ConcurrentHashMap<>();

	private final Map<String, ClassParts> received = new ConcurrentHashMap<>();

	private final ValueTypes types;

	KnownClasses(@Nullable ClassLoader classLoader, ValueTypes types) {
		this.classLoader = classLoader;
		this.types = types;
	}

	/**
	 * Load a class by name. The class is not initialized, so none of its code runs.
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

	/**
	 * Return the fields or record components of a class whose name was received from
	 * another node. A {@code Serializable} class that the deserialization filter does not
	 * allow is rejected, so that creating an object from its fields cannot bypass the
	 * filter.
	 */
	ClassParts received(String name) {
		ClassParts known = this.received.get(name);
		if (known == null) {
			Class<?> type = named(name);
			if (!this.types.mayBeCreatedFromParts(type)) {
				throw new UnreadableValueException(
						"class " + name + " is Serializable, and not among the classes that may be deserialized", null);
			}
			known = parts(type);
			this.received.put(name, known);
		}
		return known;
	}

}
