/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.lang.reflect.Method;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;

import io.processhub.annotation.FormerNames;
import io.processhub.annotation.HubProcess;

/**
 * Derives from {@link FormerNames} the names under which classes and methods are stored
 * and sent. In each list, the name that is written comes first.
 */
public final class StoredNames {

	private static final Pattern QUALIFIED = Pattern.compile("(?U)((?:[\\p{Ll}_]\\w*\\.)+)(\\p{Lu}[\\w.$]*)");

	private static final ClassValue<List<String>> CLASS_NAMES = new ClassValue<>() {

		@Override
		protected List<String> computeValue(Class<?> type) {
			return Stream.concat(derive(type), Stream.of(type.getName())).distinct().toList();
		}

	};

	private StoredNames() {
	}

	public static String of(Class<?> type) {
		return all(type).get(0);
	}

	public static String of(Method method) {
		return all(method).get(0);
	}

	/**
	 * Return the former and current binary names of a class.
	 */
	public static List<String> all(Class<?> type) {
		return CLASS_NAMES.get(type);
	}

	public static List<String> all(Method method) {
		FormerNames former = method.getAnnotation(FormerNames.class);
		return (former != null)
				? Stream.concat(Stream.of(former.value()), Stream.of(method.getName())).distinct().toList()
				: List.of(method.getName());
	}

	public static boolean isRenamed(Class<?> type) {
		return all(type).size() > 1;
	}

	public static boolean isQualifiedClassName(String name) {
		return QUALIFIED.matcher(name).matches();
	}

	/**
	 * Return the names that an annotation lists, or none if there is no annotation.
	 */
	public static List<String> listedBy(@Nullable FormerNames annotation) {
		return (annotation != null) ? List.of(annotation.value()) : List.of();
	}

	private static Stream<String> derive(Class<?> type) {
		if (type.isArray()) {
			Class<?> element = type.getComponentType();
			return isRenamed(element)
					? all(element).stream().map((name) -> element.isArray() ? "[" + name : "[L" + name + ";")
					: Stream.empty();
		}
		Class<?> outer = declaringClass(type);
		String packagePrefix = type.getPackageName().isEmpty() ? "" : type.getPackageName() + ".";
		List<String> prefixes = (outer != null) ? all(outer).stream().map((name) -> name + "$").toList()
				: List.of(packagePrefix);
		Stream<String> former = listedBy(type.getDeclaredAnnotation(FormerNames.class)).stream()
			.filter((name) -> isQualifiedClassName(name)
					|| !AnnotatedElementUtils.hasAnnotation(type, HubProcess.class));
		return Stream.concat(former, (outer != null) ? Stream.of(type.getSimpleName()) : Stream.empty())
			.flatMap((name) -> {
				Matcher qualified = QUALIFIED.matcher(name);
				if (qualified.matches()) {
					return Stream.of(qualified.group(1) + qualified.group(2).replace('.', '$'));
				}
				String nested = name.replace('.', '$');
				return (nested.contains("$") && !nested.equals(type.getSimpleName()))
						? Stream.of(packagePrefix + nested) : prefixes.stream().map((prefix) -> prefix + name);
			});
	}

	/**
	 * Return the class from whose name that of a nested class is derived, if any.
	 */
	private static @Nullable Class<?> declaringClass(Class<?> type) {
		try {
			Class<?> outer = type.getDeclaringClass();
			return (outer != null && type.getName().equals(outer.getName() + "$" + type.getSimpleName())) ? outer
					: null;
		}
		catch (LinkageError ex) {
			// A nested class is usable even if its enclosing class cannot be loaded
			return null;
		}
	}

}
