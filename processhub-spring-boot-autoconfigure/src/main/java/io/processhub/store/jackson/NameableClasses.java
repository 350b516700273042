/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.util.ClassUtils;

import io.processhub.value.RenamedClasses;
import io.processhub.value.StoredNames;

/**
 * The allow list of the classes that a {@link TypeHints type hint} may name, so that
 * stored data cannot instantiate arbitrary classes. Except for JDK classes, the decision
 * is made from the name, before the class is loaded.
 */
final class NameableClasses {

	private static final Set<String> WRAPPERS = Set.of(Optional.class.getName(), AtomicReference.class.getName(),
			JsonNode.class.getName());

	private static final Set<String> KOTLIN = Set.of("kotlin.Pair", "kotlin.Triple",
			"kotlin.comparisons.NaturalOrderComparator", "kotlin.comparisons.ReverseOrderComparator");

	private final List<String> prefixes;

	private final @Nullable ClassLoader classLoader;

	NameableClasses(Collection<String> packages, @Nullable ClassLoader classLoader) {
		this.prefixes = packages.stream().map((name) -> name.endsWith(".") ? name : name + ".").toList();
		this.classLoader = (classLoader != null) ? classLoader : ClassUtils.getDefaultClassLoader();
	}

	static boolean isJdk(Class<?> type) {
		ClassLoader loader = type.getClassLoader();
		return loader == null || loader == ClassLoader.getPlatformClassLoader();
	}

	/**
	 * Return whether a hint may name a class in place of the declared one. The class must
	 * be allowed, and must not be anonymous or local, because such a name can change when
	 * the code is compiled again.
	 */
	boolean canName(Class<?> type, Class<?> declared) {
		try {
			return type.getCanonicalName() != null && (StoredNames.isRenamed(type)
					? find(StoredNames.of(type), declared) : findCurrent(type.getName(), declared)) == type;
		}
		catch (IllegalStateException ex) {
			return false;
		}
	}

	/**
	 * Load a class by its current or a former name, without initializing it.
	 * @throws IllegalStateException if it is missing or not allowed
	 */
	Class<?> find(String name, Class<?> declared) {
		Class<?> renamed = RenamedClasses.findDeclared(name, List.of(declared));
		try {
			return findCurrent((renamed != null) ? renamed.getName() : name, declared);
		}
		catch (IllegalStateException ex) {
			renamed = RenamedClasses.search(name, List.of(declared), this.classLoader);
			if (renamed == null) {
				throw ex;
			}
			return findCurrent(renamed.getName(), declared);
		}
	}

	private Class<?> findCurrent(String name, Class<?> declared) {
		if (name.equals(declared.getName())) {
			return declared;
		}
		Scalars.Scalar scalar = Scalars.named(name);
		if (scalar != null) {
			return scalar.type();
		}
		if (name.startsWith("[")) {
			String component = name.startsWith("[L") ? name.substring(2, name.length() - 1) : name.substring(1);
			return find(component, declared.isArray() ? declared.getComponentType() : Object.class).arrayType();
		}
		if (WRAPPERS.contains(name) || KOTLIN.contains(name) || Surrogate.isKnown(name)
				|| this.prefixes.stream().anyMatch(name::startsWith)) {
			return load(name, declared);
		}
		if (name.startsWith("java.")) {
			Class<?> type = load(name, declared);
			if (type.isEnum() || type.isInterface() || Scalars.anyIs(type)) {
				return type;
			}
		}
		else if (!isJdk(declared)
				&& (ClassUtils.getPackageName(name).equals(declared.getPackageName()) || isPermitted(name, declared))) {
			return load(name, declared);
		}
		throw new IllegalStateException(("The stored class %s is neither in a package of the application nor in "
				+ "processhub.cluster.deserialization.allowed-packages")
			.formatted(name));
	}

	private static boolean isPermitted(String name, Class<?> type) {
		return type.isSealed() && Arrays.stream(type.getPermittedSubclasses())
			.anyMatch((subclass) -> subclass.getName().equals(name) || isPermitted(name, subclass));
	}

	private Class<?> load(String name, Class<?> declared) {
		for (ClassLoader loader : Arrays.asList(this.classLoader, declared.getClassLoader())) {
			try {
				return Class.forName(name, false, loader);
			}
			catch (ClassNotFoundException ex) {
				// Try the next class loader
			}
		}
		throw new IllegalStateException("The stored class %s does not exist".formatted(name));
	}

}
