/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Array;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

import io.processhub.value.RenamedClasses;
import io.processhub.value.StoredNames;

/**
 * Caches the classes of the values that have been sent or received, and their
 * {@link ClassParts}.
 */
final class KnownClasses {

	private static final Pattern ARRAY = Pattern.compile("(\\[+)L([^;]+);");

	private final @Nullable ClassLoader classLoader;

	private final Map<String, Class<?>> byName = new ConcurrentHashMap<>();

	private final Map<Class<?>, ClassParts> parts = new ConcurrentHashMap<>();

	private final Map<String, ClassParts> received = new ConcurrentHashMap<>();

	private final Set<Class<?>> declared = ConcurrentHashMap.newKeySet();

	private final ValueTypes types;

	KnownClasses(@Nullable ClassLoader classLoader, ValueTypes types) {
		this.classLoader = classLoader;
		this.types = types;
	}

	void declare(Collection<Class<?>> classes) {
		this.declared.addAll(classes);
		classes.stream()
			.filter(StoredNames::isRenamed)
			.forEach((type) -> StoredNames.all(type).forEach((name) -> this.byName.put(name, type)));
	}

	/**
	 * Load a class by its current or a former name. The class is not initialized, so none
	 * of its code runs.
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
			found = findRenamed(name);
			if (found == null) {
				throw new UnreadableValueException("class " + name + " is not on the class path of this node", ex);
			}
		}
		this.byName.put(name, found);
		return found;
	}

	private @Nullable Class<?> findRenamed(String name) {
		Matcher array = ARRAY.matcher(name);
		return array.matches() ? Array.newInstance(named(array.group(2)), new int[array.group(1).length()]).getClass()
				: RenamedClasses.search(name, this.declared, this.classLoader);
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
