/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiMethod;
import japicmp.model.JApiParameter;
import javassist.CtClass;
import javassist.CtMethod;
import javassist.Modifier;
import javassist.bytecode.AnnotationDefaultAttribute;
import javassist.bytecode.FieldInfo;

/**
 * Compares what two jars offer to programs.
 */
final class ApiComparison {

	/**
	 * The properties that are bound and the answers that become JSON are records, which
	 * get new components; no program has a reason to make one.
	 */
	private static final Pattern MADE_BY_SPRING = Pattern.compile("io\\.processhub\\.(autoconfigure|actuate)\\.");

	private static final String NO_RECORD = "not a record";

	private ApiComparison() {
	}

	/**
	 * Return what a program that was written against a jar stumbles over in another.
	 * @param before the jar that it was written against
	 * @param after the other jar
	 * @param types the names of the types that it may use
	 * @return the differences, each with the name of the type or member
	 */
	static List<Difference> compare(Path before, Path after, Predicate<String> types) {
		try {
			Path inlined = Files.createTempFile("inlined-", ".jar");
			try {
				ExtractedInterfaces.inline(before, after, inlined);
				return classes(before, inlined, types).flatMap(ApiComparison::differences).toList();
			}
			finally {
				Files.delete(inlined);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	/**
	 * Return the records whose components have changed. Even if the former constructor is
	 * kept, a new component breaks record patterns.
	 * @param before the jar that programs were written against
	 * @param after the other jar
	 * @param types the names of the types that programs may use
	 * @return the differences, each with the components before and after
	 */
	static List<Difference> compareRecords(Path before, Path after, Predicate<String> types) {
		return classes(before, after, types)
			.filter((type) -> !MADE_BY_SPRING.matcher(type.getFullyQualifiedName()).lookingAt())
			.map((type) -> new Difference("components of " + type.getFullyQualifiedName(),
					components(type.getOldClass()), components(type.getNewClass())))
			.filter((difference) -> !difference.before().equals(NO_RECORD)
					&& !difference.before().equals(difference.after()))
			.toList();
	}

	/**
	 * Return the components of a record, which are its instance fields in their order.
	 */
	private static String components(Optional<CtClass> type) {
		return type.map(CtClass::getClassFile2)
			.filter((file) -> Record.class.getName().equals(file.getSuperclass()))
			.map((file) -> file.getFields()
				.stream()
				.filter((field) -> !Modifier.isStatic(field.getAccessFlags()))
				.map(FieldInfo::getName)
				.collect(Collectors.joining(", ", "(", ")")))
			.orElse(NO_RECORD);
	}

	private static Stream<JApiClass> classes(Path before, Path after, Predicate<String> types) {
		JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
		options.setAccessModifier(AccessModifier.PROTECTED);
		options.getIgnoreMissingClasses().setIgnoreAllMissingClasses(true);
		return new JarArchiveComparator(options)
			.compare(new JApiCmpArchive(before.toFile(), "released"), new JApiCmpArchive(after.toFile(), "present"))
			.stream()
			.filter((type) -> types.test(type.getFullyQualifiedName()));
	}

	private static Stream<Difference> differences(JApiClass type) {
		String name = type.getFullyQualifiedName();
		Map<String, List<JApiCompatibility>> elements = new LinkedHashMap<>();
		elements.put(name, new ArrayList<>(type.getInterfaces()));
		elements.get(name).addAll(List.of(type, type.getSuperclass()));
		if (type.getNewClass().isEmpty()) {
			return Stream.of(new Difference(name, "there", "gone"));
		}
		type.getFields().forEach((field) -> elements.put(name + "." + field.getName(), List.of(field)));
		type.getConstructors()
			.stream()
			.filter((constructor) -> !MADE_BY_SPRING.matcher(name).lookingAt())
			.forEach((constructor) -> elements.put(name(constructor), List.of(constructor)));
		type.getMethods().stream().filter((method) -> !isOptionalAttribute(method)).forEach((method) -> {
			List<JApiCompatibility> parts = elements.computeIfAbsent(name(method), (key) -> new ArrayList<>());
			parts.addAll(List.of(method, method.getReturnType()));
			parts.addAll(method.getParameters());
		});
		Stream<Difference> changed = elements.entrySet()
			.stream()
			.map((element) -> new Difference(element.getKey(), "compatible", changes(element.getValue())))
			.filter((difference) -> !difference.after().isEmpty());
		Stream<Difference> defaults = type.getMethods()
			.stream()
			.filter((method) -> method.getOldMethod().isPresent() && method.getNewMethod().isPresent())
			.map((method) -> new Difference("default of " + name(method), defaultValue(method.getOldMethod()),
					defaultValue(method.getNewMethod())))
			.filter((difference) -> !difference.before().isEmpty() && !difference.before().equals(difference.after()));
		return Stream.concat(changed, defaults);
	}

	private static String name(JApiBehavior behavior) {
		String type = behavior.getjApiClass().getFullyQualifiedName();
		return behavior.getParameters()
			.stream()
			.map(JApiParameter::getType)
			.collect(Collectors.joining(",",
					(behavior instanceof JApiMethod) ? type + "." + behavior.getName() + "(" : type + "(", ")"));
	}

	private static String changes(List<JApiCompatibility> elements) {
		return elements.stream()
			.flatMap((element) -> element.getCompatibilityChanges().stream())
			.filter((change) -> !change.isBinaryCompatible() || !change.isSourceCompatible())
			.map((change) -> change.getType().name().toLowerCase(Locale.ROOT).replace('_', ' '))
			.distinct()
			.collect(Collectors.joining(", "));
	}

	/**
	 * Whether it is a new attribute of an annotation that need not be given.
	 */
	private static boolean isOptionalAttribute(JApiMethod method) {
		return method.getOldMethod().isEmpty() && !defaultValue(method.getNewMethod()).isEmpty();
	}

	/**
	 * Return the default value of an attribute of an annotation.
	 */
	private static String defaultValue(Optional<CtMethod> method) {
		return method.map((attribute) -> attribute.getMethodInfo().getAttribute(AnnotationDefaultAttribute.tag))
			.map((value) -> ((AnnotationDefaultAttribute) value).getDefaultValue().toString())
			.orElse("");
	}

}
