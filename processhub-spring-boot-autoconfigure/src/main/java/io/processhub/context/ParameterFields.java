/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.springframework.util.ClassUtils;

/**
 * Infers which fields receive the injected parameters of a bean. A parameter accounts for
 * one field at most, so that a second field of its type counts as the instance's own.
 * <p>
 * The name of the parameter or of its setter decides. Without a matching name, the type
 * is sufficient evidence for a service, but not for data such as a number or a list.
 */
final class ParameterFields {

	private final List<Executable> injectors;

	private final Set<Field> assigned = new HashSet<>();

	ParameterFields(List<Field> fields, List<Executable> injectors) {
		this.injectors = injectors;
		List<Parameter> setters = parameters().filter((each) -> !createsBean(each.getDeclaringExecutable())).toList();
		// Constructors are alternatives, and a factory method passes its arguments on to
		// one of them, so their parameters do not add up
		injectors.stream()
			.filter(ParameterFields::createsBean)
			.map((creator) -> Stream.concat(Stream.of(creator.getParameters()), setters.stream()).toList())
			.forEach((parameters) -> match(parameters, fields));
	}

	private static boolean createsBean(Executable injector) {
		return !(injector instanceof Method method) || method.getReturnType() != void.class;
	}

	private void match(List<Parameter> parameters, List<Field> fields) {
		Set<Field> matched = new HashSet<>();
		List<Parameter> unnamed = new ArrayList<>();
		for (Parameter parameter : parameters) {
			fields.stream()
				.filter((field) -> isNamedBy(field, parameter))
				.findFirst()
				.ifPresentOrElse(matched::add, () -> unnamed.add(parameter));
		}
		for (Parameter parameter : unnamed) {
			fields.stream()
				.filter((field) -> !matched.contains(field) && fits(field, parameter) && !isData(field.getType())
						&& !InjectedBeans.isProvided(field))
				.min(likeliestFirst(parameter))
				.ifPresent(matched::add);
		}
		this.assigned.addAll(matched);
	}

	private Comparator<Field> likeliestFirst(Parameter parameter) {
		return Comparator.comparing((Field field) -> parameters().noneMatch((other) -> isNamedBy(field, other)))
			.thenComparing((field) -> field.getType() != parameter.getType())
			.thenComparing((field) -> !Modifier.isFinal(field.getModifiers()))
			.thenComparing((field) -> Modifier.isTransient(field.getModifiers()));
	}

	boolean isAssigned(Field field) {
		return this.assigned.contains(field);
	}

	boolean fitsAnyParameter(Field field) {
		return parameters().anyMatch((parameter) -> fits(field, parameter));
	}

	private Stream<Parameter> parameters() {
		return this.injectors.stream().flatMap((injector) -> Stream.of(injector.getParameters()));
	}

	private static boolean fits(Field field, Parameter parameter) {
		return ClassUtils.isAssignable(field.getType(), parameter.getType());
	}

	private static boolean isNamedBy(Field field, Parameter parameter) {
		return fits(field, parameter) && (field.getName().equals(parameter.getName())
				|| parameter.getDeclaringExecutable().getName().equalsIgnoreCase("set" + field.getName()));
	}

	private static boolean isData(Class<?> type) {
		return InstanceFields.isValue(type) || type.isArray() || type == Object.class
				|| Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
	}

}
