/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;

import io.processhub.annotation.FormerNames;
import io.processhub.annotation.HubProcess;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TypeNames;
import io.processhub.value.StoredNames;

/**
 * Applies {@link FormerNames} to process types.
 */
final class TypeRenaming {

	private TypeRenaming() {
	}

	static TypeNames namesOf(String type, BeanDefinition definition, HandlerMethods bean, HubProcess annotation) {
		Class<?> userClass = bean.userClass();
		Method factory = (definition instanceof RootBeanDefinition root) ? root.getResolvedFactoryMethod() : null;
		List<String> former = new ArrayList<>(
				StoredNames.listedBy((factory != null) ? factory.getAnnotation(FormerNames.class) : null));
		StoredNames.listedBy(userClass.getDeclaredAnnotation(FormerNames.class))
			.stream()
			.filter((name) -> !StoredNames.isQualifiedClassName(name))
			.forEach(former::add);
		if (factory == null && !StringUtils.hasText(annotation.value())) {
			// Spring names an imported bean after the qualified class name, and a scanned
			// bean after the short one
			if (type.equals(userClass.getName())) {
				former.addAll(StoredNames.all(userClass));
			}
			else if (type.equals(shortBeanName(userClass.getName()))) {
				StoredNames.all(userClass).forEach((name) -> former.add(shortBeanName(name)));
			}
		}
		return TypeNames.of(type, former);
	}

	private static String shortBeanName(String className) {
		return StringUtils.uncapitalizeAsProperty(ClassUtils.getShortName(className));
	}

	/**
	 * Return a copy in which each type is also registered under its former names.
	 */
	static HubProcesses withFormerNames(HubProcesses declared) {
		Map<String, ProcessType> types = underAllNames(declared.types(), declared);
		types.replaceAll((name, type) -> type.withName(name, type.names()));
		return new HubProcesses(types, underAllNames(declared.arguments(), declared),
				underAllNames(declared.states(), declared), declared.processes());
	}

	private static <T> Map<String, T> underAllNames(Map<String, T> byType, HubProcesses declared) {
		Map<String, T> result = new HashMap<>();
		byType.forEach((type, value) -> Objects.requireNonNull(declared.types().get(type))
			.names()
			.all()
			.forEach((name) -> result.put(name, value)));
		return result;
	}

}
