/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.attribute.InnerClassInfo;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the types that programs can be written against: those of the API packages, those
 * that applications may define as beans, the security matchers of the dashboard, and
 * whatever their fields and methods show.
 */
final class ApiTypes {

	private static final Pattern PACKAGES = Pattern
		.compile("io\\.processhub\\.((annotation|process|strategy|hook|observation|core|test)\\.)?[A-Z].*"
				+ "|io\\.processhub\\.dashboard\\.\\w+Matcher");

	/**
	 * The beans that applications may define, and the types that those beans receive or
	 * throw without declaring them.
	 */
	private static final List<String> BEANS = List.of("io.processhub.store.ProcessStore",
			"io.processhub.store.MessageStore", "io.processhub.store.StoreCodec", "io.processhub.store.NamedValues",
			"io.processhub.store.RequestChange", "io.processhub.store.EntryLockedException",
			"io.processhub.store.EntryRefusedException", "io.processhub.store.MissingMessageException",
			"io.processhub.store.StoreRefusedException", "io.processhub.store.UncertainCommitException");

	private static final Pattern SHOWN = Pattern.compile("L(io/processhub/[\\w/]+(?:[$.]\\w+)*)");

	private ApiTypes() {
	}

	/**
	 * Return the names of the types.
	 * @param jar where they are
	 * @return the names, as of {@link Class#getName()}
	 */
	static Set<String> of(Path jar) {
		try (JarFile file = new JarFile(jar.toFile())) {
			List<String> names = file.stream()
				.map((entry) -> entry.getName().replace('/', '.'))
				.filter((name) -> name.endsWith(".class"))
				.map((name) -> name.substring(0, name.length() - ".class".length()))
				.filter((name) -> PACKAGES.matcher(name).matches())
				.toList();
			return shown(file, Stream.concat(names.stream(), BEANS.stream()).toList());
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static Set<String> shown(JarFile jar, List<String> roots) throws IOException {
		Deque<String> open = new ArrayDeque<>(roots);
		Set<String> found = new HashSet<>();
		while (!open.isEmpty()) {
			String name = open.remove();
			JarEntry entry = jar.getJarEntry(name.replace('.', '/') + ".class");
			if (entry == null || found.contains(name)) {
				continue;
			}
			ClassModel type = ClassFile.of().parse(jar.getInputStream(entry).readAllBytes());
			if (isOffered(flags(type))) {
				found.add(name);
				signatures(type).flatMap((signature) -> SHOWN.matcher(signature).results())
					.map((match) -> match.group(1).replace('.', '$').replace('/', '.'))
					.forEach(open::add);
			}
		}
		return found;
	}

	/**
	 * Return the modifiers that the source declares, which differ from those of the class
	 * file for a nested class.
	 */
	private static Set<AccessFlag> flags(ClassModel type) {
		return type.findAttribute(Attributes.innerClasses())
			.stream()
			.flatMap((attribute) -> attribute.classes().stream())
			.filter((nested) -> nested.innerClass().equals(type.thisClass()))
			.findFirst()
			.map(InnerClassInfo::flags)
			.orElseGet(type.flags()::flags);
	}

	private static Stream<String> signatures(ClassModel type) {
		Stream<String> supertypes = Stream.concat(type.superclass().stream(), type.interfaces().stream())
			.map((supertype) -> supertype.asSymbol().descriptorString());
		Stream<String> fields = type.fields()
			.stream()
			.filter((field) -> isOffered(field.flags().flags()))
			.map((field) -> field.fieldType().stringValue() + genericSignature(field));
		Stream<String> methods = type.methods()
			.stream()
			.filter((method) -> isOffered(method.flags().flags())
					&& !method.methodName().equalsString(ConstantDescs.INIT_NAME))
			.map((method) -> method.methodType().stringValue() + genericSignature(method));
		return Stream.of(Stream.of(genericSignature(type)), supertypes, fields, methods).flatMap(Function.identity());
	}

	private static String genericSignature(AttributedElement element) {
		return element.findAttribute(Attributes.signature())
			.map((attribute) -> attribute.signature().stringValue())
			.orElse("");
	}

	private static boolean isOffered(Set<AccessFlag> flags) {
		return flags.contains(AccessFlag.PUBLIC) || flags.contains(AccessFlag.PROTECTED);
	}

}
