/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.core.io.Resource;
import org.springframework.core.io.support.PathMatchingResourcePatternResolver;
import org.springframework.core.type.classreading.SimpleMetadataReaderFactory;
import org.springframework.util.ClassUtils;
import org.springframework.util.ConcurrentReferenceHashMap;

import io.processhub.annotation.FormerNames;
import io.processhub.logging.EscapingLog;

/**
 * Finds a class by one of its {@link FormerNames}. Most classes can be reached from a
 * declaration, such as the parameter of a handler. The class path is searched only for
 * the others, such as the implementations of an interface that is not sealed.
 */
public final class RenamedClasses {

	private static final Log logger = EscapingLog.of(RenamedClasses.class);

	private static final Pattern ROOT_PACKAGE = Pattern.compile("\\w+\\.(\\w+\\.)?");

	private static final String ANNOTATION = ClassUtils.convertClassNameToResourcePath(FormerNames.class.getName());

	private static final Map<PackageTree, Map<String, Class<?>>> SCANNED = new ConcurrentReferenceHashMap<>();

	private static final ClassValue<Map<String, Class<?>>> REACHABLE = new ClassValue<>() {

		@Override
		protected Map<String, Class<?>> computeValue(Class<?> type) {
			return byName(reachableFrom(List.of(ResolvableType.forClass(type))));
		}

	};

	private RenamedClasses() {
	}

	/**
	 * Find a renamed class among the given classes and those that they refer to.
	 */
	public static @Nullable Class<?> findDeclared(String name, Collection<Class<?>> declared) {
		for (Class<?> type : declared) {
			Class<?> found = isOfJdk(type) ? null : REACHABLE.get(type).get(name);
			if (found != null) {
				return found;
			}
		}
		return null;
	}

	/**
	 * Search the class path for the successor of a class that does not exist. The search
	 * covers the root packages, such as {@code com.example}, of the name and of the given
	 * classes. The first search in a package blocks.
	 */
	public static @Nullable Class<?> search(String name, Collection<Class<?>> declared, @Nullable ClassLoader loader) {
		return Stream.concat(Stream.of(name), declared.stream().filter((type) -> !isOfJdk(type)).map(Class::getName))
			.map(ROOT_PACKAGE::matcher)
			.filter(Matcher::lookingAt)
			.map((root) -> SCANNED.computeIfAbsent(new PackageTree(root.group(), loader), PackageTree::scan).get(name))
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return the classes outside the JDK that values of the given types are declared to
	 * consist of.
	 */
	public static Set<Class<?>> reachableFrom(Collection<ResolvableType> types) {
		Set<Class<?>> found = new LinkedHashSet<>();
		types.forEach((type) -> collect(type, new HashSet<>(), found));
		return found;
	}

	private static void collect(ResolvableType type, Set<Type> visited, Set<Class<?>> found) {
		try {
			if (!visited.add(type.getType())) {
				return;
			}
			Class<?> raw = type.toClass();
			List<ResolvableType> parts = new ArrayList<>(List.of(type.getGenerics()));
			if (type.isArray()) {
				parts.add(type.getComponentType());
			}
			else if (!isOfJdk(raw) && found.add(raw)) {
				parts.add(type.getSuperType());
				Stream.of(raw.getDeclaredFields())
					.filter((field) -> (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
					.map(ResolvableType::forField)
					.forEach(parts::add);
				if (raw.isSealed()) {
					Stream.of(raw.getPermittedSubclasses()).map(ResolvableType::forClass).forEach(parts::add);
				}
			}
			parts.forEach((part) -> collect(part, visited, found));
		}
		catch (LinkageError | TypeNotPresentException ex) {
			logger.debug("A declared class refers to a missing class", ex);
		}
	}

	public static boolean isOfJdk(Class<?> type) {
		return type.getClassLoader() == null || type.getClassLoader() == ClassLoader.getPlatformClassLoader();
	}

	/**
	 * Index the renamed classes by their names. An ambiguous name resolves to no class.
	 */
	private static Map<String, Class<?>> byName(Set<Class<?>> classes) {
		Map<String, Class<?>> byName = new HashMap<>();
		Set<String> ambiguous = new HashSet<>();
		classes.stream().filter(StoredNames::isRenamed).forEach((type) -> StoredNames.all(type).forEach((name) -> {
			if (byName.put(name, type) != null) {
				ambiguous.add(name);
			}
		}));
		if (byName.keySet().removeAll(ambiguous)) {
			logger
				.warn("Several classes list %s in @FormerNames; keep each name on one class only".formatted(ambiguous));
		}
		return byName;
	}

	private record PackageTree(String prefix, @Nullable ClassLoader loader) {

		Map<String, Class<?>> scan() {
			Set<Class<?>> found = new LinkedHashSet<>();
			try {
				for (Resource file : new PathMatchingResourcePatternResolver(this.loader)
					.getResources("classpath*:" + this.prefix.replace('.', '/') + "**/*.class")) {
					if (file.getContentAsString(StandardCharsets.ISO_8859_1).contains(ANNOTATION)) {
						load(new SimpleMetadataReaderFactory(this.loader).getMetadataReader(file)
							.getClassMetadata()
							.getClassName(), found);
					}
				}
			}
			catch (IOException ex) {
				throw new UncheckedIOException("Cannot search %s* for @FormerNames".formatted(this.prefix), ex);
			}
			return byName(found);
		}

		private void load(String name, Set<Class<?>> found) {
			try {
				Class<?> type = ClassUtils.forName(name, this.loader);
				found.add(type);
				Stream.of(type.getDeclaredClasses()).forEach((nested) -> load(nested.getName(), found));
			}
			catch (ClassNotFoundException | LinkageError ex) {
				logger.debug("Cannot load " + name, ex);
			}
		}

	}

}
