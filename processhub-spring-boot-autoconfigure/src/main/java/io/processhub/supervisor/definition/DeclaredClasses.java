/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.definition;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;

import org.springframework.core.ResolvableType;
import org.springframework.util.ReflectionUtils;

import io.processhub.annotation.ProcessState;
import io.processhub.store.NamedValues;
import io.processhub.supervisor.handler.OutcomeHandlers;
import io.processhub.value.RenamedClasses;

/**
 * Collects the classes that process types and tasks declare for their values.
 */
public final class DeclaredClasses {

	private DeclaredClasses() {
	}

	public static Set<Class<?>> of(Collection<ProcessType> types, Collection<Type> states) {
		List<ResolvableType> roots = new ArrayList<>();
		for (Type state : states) {
			if (state instanceof NamedValues fields) {
				ReflectionUtils.doWithFields(fields.owner(),
						(field) -> roots.add(ResolvableType.forField(field, fields.owner())),
						(field) -> field.isAnnotationPresent(ProcessState.class));
			}
			else {
				roots.add(ResolvableType.forType(state));
			}
		}
		for (ProcessType type : types) {
			type.factory().declaredValues().forEach((value) -> roots.add(value.type()));
			type.handlers().declaredValues().forEach((value) -> roots.add(value.type()));
			for (OutcomeHandlers outcomes : List.of(type.handlers().replies(), type.handlers().failures())) {
				outcomes.byRequest().keySet().forEach((request) -> roots.add(ResolvableType.forClass(request)));
			}
			TaskType task = TaskType.of(type);
			if (task != null) {
				roots.add(ResolvableType.forClass(task.argumentType()));
				roots.add(task.method().replyType());
			}
		}
		return RenamedClasses.reachableFrom(roots);
	}

}
