/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;

import javassist.CannotCompileException;
import javassist.ClassPool;
import javassist.Modifier;
import javassist.NotFoundException;
import javassist.bytecode.AttributeInfo;
import javassist.bytecode.ClassFile;
import javassist.bytecode.MethodInfo;

/**
 * Inlines the superinterfaces that were extracted from an interface since a release. For
 * a program, an inherited method is the same as a declared one. After inlining, the
 * comparison sees each moved method where it was released, and checks its generics,
 * exceptions and default implementation like those of any other method.
 */
final class ExtractedInterfaces {

	private final ClassPool present = new ClassPool(true);

	private final Set<String> releasedEntries;

	private final Set<String> presentEntries;

	private ExtractedInterfaces(Path before, Path after) throws IOException, NotFoundException {
		this.present.insertClassPath(after.toString());
		this.releasedEntries = entries(before);
		this.presentEntries = entries(after);
	}

	/**
	 * Copy a jar, inlining the public interfaces that an earlier jar does not have into
	 * the interfaces that extend them.
	 */
	static void inline(Path before, Path after, Path copy) throws IOException {
		try (JarFile jar = new JarFile(after.toFile());
				JarOutputStream output = new JarOutputStream(Files.newOutputStream(copy))) {
			ExtractedInterfaces extracted = new ExtractedInterfaces(before, after);
			for (JarEntry entry : Collections.list(jar.entries())) {
				if (entry.getName().endsWith(".class")) {
					output.putNextEntry(new JarEntry(entry.getName()));
					ClassFile type = new ClassFile(new DataInputStream(jar.getInputStream(entry)));
					if (type.isInterface()) {
						type.setInterfaces(extracted.inline(type, type.getInterfaces())
							.stream()
							.distinct()
							.toArray(String[]::new));
					}
					type.write(new DataOutputStream(output));
				}
			}
		}
		catch (NotFoundException | CannotCompileException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * Copy the members of the new superinterfaces into a type, and return the
	 * superinterfaces that remain.
	 */
	private List<String> inline(ClassFile type, String[] superinterfaces)
			throws NotFoundException, CannotCompileException {
		List<String> remaining = new ArrayList<>();
		for (String name : superinterfaces) {
			if (isNew(name) && Modifier.isPublic(this.present.get(name).getModifiers())) {
				ClassFile extracted = this.present.get(name).getClassFile2();
				for (MethodInfo method : extracted.getMethods()) {
					copy(method, type);
				}
				remaining.addAll(inline(type, extracted.getInterfaces()));
			}
			else {
				remaining.add(name);
			}
		}
		return remaining;
	}

	private boolean isNew(String type) {
		String entry = type.replace('.', '/') + ".class";
		return this.presentEntries.contains(entry) && !this.releasedEntries.contains(entry);
	}

	private static void copy(MethodInfo method, ClassFile type) throws CannotCompileException {
		boolean inherited = Modifier.isPublic(method.getAccessFlags()) && !Modifier.isStatic(method.getAccessFlags());
		boolean overridden = type.getMethods()
			.stream()
			.anyMatch((own) -> own.getName().equals(method.getName())
					&& own.getDescriptor().equals(method.getDescriptor()));
		if (inherited && !overridden) {
			MethodInfo copy = new MethodInfo(type.getConstPool(), method.getName(), method.getDescriptor());
			copy.setAccessFlags(method.getAccessFlags());
			for (AttributeInfo attribute : method.getAttributes()) {
				if (!attribute.getName().equals("Code")) {
					copy.addAttribute(attribute.copy(type.getConstPool(), null));
				}
			}
			type.addMethod(copy);
		}
	}

	private static Set<String> entries(Path jar) throws IOException {
		try (JarFile file = new JarFile(jar.toFile())) {
			return Set.copyOf(file.stream().map(JarEntry::getName).toList());
		}
	}

}
