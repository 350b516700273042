/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

import io.processhub.value.RenamedClasses;

/**
 * Matches message classes with the parameter types of handler methods.
 */
public final class MessageTypes {

	private static final Map<ClassName, Class<?>> loadedClasses = new ConcurrentReferenceHashMap<>(16,
			ConcurrentReferenceHashMap.ReferenceType.WEAK);

	private MessageTypes() {
	}

	/**
	 * Return the most specific of the types that accept a message. More than one result
	 * means that the match is ambiguous.
	 */
	public static List<Class<?>> mostSpecific(Collection<Class<?>> types, Class<?> messageClass) {
		if (types.contains(messageClass)) {
			return List.of(messageClass);
		}
		List<Class<?>> fitting = types.stream().filter((type) -> type.isAssignableFrom(messageClass)).toList();
		return fitting.stream()
			.filter((type) -> fitting.stream().noneMatch((other) -> other != type && type.isAssignableFrom(other)))
			.toList();
	}

	/**
	 * Resolve the class of a stored message, even if the class has since been renamed or
	 * moved to another package.
	 * @return the class, or {@code null} if none of the types accepts the message
	 */
	public static @Nullable Class<?> resolve(Collection<Class<?>> types, String name, @Nullable ClassLoader loader) {
		Class<?> type = load(types, name, loader);
		return (type != null && types.stream().anyMatch((handled) -> handled.isAssignableFrom(type))) ? type : null;
	}

	/**
	 * Load the class that has or had a name, whether or not one of the types accepts it.
	 * @return the class, or {@code null} if there is none
	 */
	public static @Nullable Class<?> load(Collection<Class<?>> types, String name, @Nullable ClassLoader loader) {
		try {
			Class<?> renamed = RenamedClasses.findDeclared(name, types);
			return (renamed != null) ? renamed : forName(name, loader);
		}
		catch (ClassNotFoundException | LinkageError ex) {
			String shortName = ClassUtils.getShortName(name);
			List<Class<?>> moved = types.stream()
				.filter((type) -> ClassUtils.getShortName(type).equals(shortName))
				.toList();
			return (moved.size() == 1) ? moved.get(0) : RenamedClasses.search(name, types, loader);
		}
	}

	private static Class<?> forName(String name, @Nullable ClassLoader loader) throws ClassNotFoundException {
		if (loader == null) {
			return ClassUtils.forName(name, null);
		}
		ClassName key = new ClassName(name, loader);
		Class<?> type = loadedClasses.get(key);
		if (type == null) {
			type = ClassUtils.forName(name, loader);
			loadedClasses.put(key, type);
		}
		return type;
	}

	/**
	 * Return the type with its type variables replaced by actual types, because a type
	 * variable has no meaning outside the class that declares it.
	 */
	public static Type resolveVariables(ResolvableType type) {
		if (type.isArray()) {
			ResolvableType component = ResolvableType.forType(resolveVariables(type.getComponentType()));
			return ResolvableType.forArrayComponent(component).getType();
		}
		Class<?> resolved = type.resolve(Object.class);
		ResolvableType[] generics = Arrays.stream(type.getGenerics())
			.map((generic) -> ResolvableType.forType(resolveVariables(generic)))
			.toArray(ResolvableType[]::new);
		return (generics.length > 0) ? ResolvableType.forClassWithGenerics(resolved, generics).getType() : resolved;
	}

	private record ClassName(String name, ClassLoader loader) {
	}

}
