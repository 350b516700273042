/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;

import org.springframework.core.ResolvableType;

import io.processhub.value.ValueRefusedException;

/**
 * Checks declared types in advance, and rejects a type if the codec would refuse all its
 * values.
 */
final class DeclaredTypeCheck {

	private final ValueTypes types;

	private final KnownClasses classes;

	private final Set<Type> accepted = ConcurrentHashMap.newKeySet();

	DeclaredTypeCheck(ValueTypes types, KnownClasses classes) {
		this.types = types;
		this.classes = classes;
	}

	void check(Type type) {
		if (!this.accepted.contains(type)) {
			check(ResolvableType.forType(type), new HashSet<>());
			this.accepted.add(type);
		}
	}

	private void check(ResolvableType declared, Set<String> visited) {
		Class<?> type = declared.toClass();
		if (type.isPrimitive() || type == Object.class || visited.size() > 10_000
				|| !visited.add(declared.toString())) {
			return;
		}
		if (type.isArray()) {
			checkPart("[*]", declared.getComponentType(), visited);
		}
		else if (Collection.class.isAssignableFrom(type)) {
			checkPart("[*]", declared.asCollection().getGeneric(0), visited);
		}
		else if (Map.class.isAssignableFrom(type)) {
			checkPart("[*]", declared.asMap().getGeneric(0), visited);
			checkPart("[*]", declared.asMap().getGeneric(1), visited);
		}
		else if (type == Optional.class) {
			check(declared.getGeneric(0), visited);
		}
		else {
			checkClass(declared, visited);
		}
	}

	private void checkClass(ResolvableType declared, Set<String> visited) {
		Class<?> type = declared.toClass();
		Form form = this.types.of(type).form();
		if (Modifier.isAbstract(type.getModifiers())) {
			if (form == Form.REFUSED && isResource(type)) {
				throw Refusals.of(type);
			}
		}
		else if (form == Form.REFUSED) {
			throw Refusals.of(type);
		}
		else if (form == Form.PARTS) {
			for (ClassParts.Part part : this.classes.parts(type).parts()) {
				checkPart(part.name(), ResolvableType.forType(part.type(), declared), visited);
			}
		}
	}

	private static boolean isResource(Class<?> type) {
		return !ClassParts.isOfApplication(type) && type != AutoCloseable.class
				&& (AutoCloseable.class.isAssignableFrom(type) || Future.class.isAssignableFrom(type));
	}

	private void checkPart(String name, ResolvableType type, Set<String> visited) {
		try {
			check(type, visited);
		}
		catch (ValueRefusedException ex) {
			throw ex.inField(name);
		}
	}

}
