/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeFactory;

import org.springframework.util.ClassUtils;

/**
 * Describes a record that is stored in place of a library class, such as Spring Data's
 * {@code Page}, and the conversions between the two.
 *
 * @param type the interface or class that applications declare
 * @param implementations the classes that the record can represent
 * @param form the record, which has the same type parameters as {@code type}
 * @param writer converts a value to the record
 * @param reader converts the record to a value
 */
record Surrogate(Class<?> type, List<Class<?>> implementations, Class<?> form, UnaryOperator<Object> writer,
		UnaryOperator<Object> reader) {

	private static final List<Surrogate> ALL = all();

	private static List<Surrogate> all() {
		List<Surrogate> all = new ArrayList<>(List.of(RandomForm.surrogate()));
		if (ClassUtils.isPresent("org.springframework.data.domain.Page", Surrogate.class.getClassLoader())) {
			all.addAll(SpringDataSurrogates.all());
		}
		return List.copyOf(all);
	}

	/**
	 * Return the surrogate for the class of a value.
	 */
	static @Nullable Surrogate of(Class<?> implementation) {
		return ALL.stream().filter((each) -> each.implementations.contains(implementation)).findFirst().orElse(null);
	}

	/**
	 * Return the surrogate that a declared class is read with.
	 */
	static @Nullable Surrogate forDeclared(Class<?> declared) {
		return ALL.stream().filter((each) -> each.type == declared).findFirst().orElseGet(() -> of(declared));
	}

	static boolean isKnown(String name) {
		return ALL.stream().anyMatch((each) -> each.type.getName().equals(name));
	}

	JavaType formOf(JavaType declared, TypeFactory types) {
		if (this.form.getTypeParameters().length == 0) {
			return types.constructType(this.form);
		}
		JavaType[] elements = types.findTypeParameters(declared, Iterable.class);
		return types.constructParametricType(this.form,
				(elements.length == 1) ? elements[0] : TypeFactory.unknownType());
	}

}
