/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

import io.processhub.annotation.FormerNames;
import io.processhub.annotation.HubProcess;
import io.processhub.supervisor.definition.DeclaredClasses;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.OnMessageHandlers;
import io.processhub.supervisor.handler.ReactiveTypes;
import io.processhub.value.FieldNames;
import io.processhub.value.StoredNames;

/**
 * Refuses the {@link FormerNames} of process types, classes and methods that are
 * ambiguous, malformed or misplaced.
 */
final class FormerNamesCheck {

	private static final Log logger = LogFactory.getLog(FormerNamesCheck.class);

	private final Map<String, String> owners = new HashMap<>();

	private final String hub;

	FormerNamesCheck(String hub) {
		this.hub = hub;
	}

	void check(HubProcesses processes) {
		for (ProcessType type : new TreeMap<>(processes.types()).values()) {
			type.names().all().forEach((name) -> claim("process type", name, type.name()));
			if (type.handlers() instanceof OnMessageHandlers handlers) {
				checkProcessClass(handlers.userClass());
			}
		}
		DeclaredClasses.of(processes.types().values(), processes.states().values()).forEach(this::checkClass);
		DeclaredClasses.of(processes.types().values(), List.of()).forEach(SerializableRenamingCheck::check);
	}

	private void checkProcessClass(Class<?> type) {
		checkListed(type, "\\S(.*\\S)?");
		for (Class<?> client : ClassUtils.getAllInterfacesForClassAsSet(type)) {
			checkClass(client);
			Stream.of(client.getMethods())
				.filter((method) -> method.isAnnotationPresent(FormerNames.class))
				.forEach((method) -> checkClientMethod(client, method));
		}
		ReflectionUtils.doWithMethods(type, (method) -> {
			Method declared = ClassUtils.getInterfaceMethodIfPossible(method, type);
			if (!declared.getDeclaringClass().isInterface()) {
				logger.warn(
						"@FormerNames has no effect on %s, whose name is not stored. If you have renamed the class of a message, annotate that class"
							.formatted(ClassUtils.getQualifiedMethodName(method)));
			}
			else if (!StoredNames.all(declared).equals(StoredNames.all(method))) {
				throw new HubConfigurationException(this.hub,
						"Clients cannot see the @FormerNames of %s."
							.formatted(ClassUtils.getQualifiedMethodName(method)),
						"Move the annotation to the method of the interface %s."
							.formatted(declared.getDeclaringClass().getName()));
			}
		}, (method) -> !method.isBridge() && method.isAnnotationPresent(FormerNames.class));
	}

	private void checkClientMethod(Class<?> client, Method renamed) {
		checkListed(renamed, "[^.()]+");
		for (Method method : client.getMethods()) {
			if (!Modifier.isStatic(method.getModifiers())
					&& Arrays.equals(ReactiveTypes.parameterTypes(method), ReactiveTypes.parameterTypes(renamed))) {
				String parameters = Stream.of(ReactiveTypes.parameterTypes(method))
					.map(Class::getTypeName)
					.collect(Collectors.joining(", ", "(", ")"));
				StoredNames.all(method)
					.forEach((name) -> claim("method", client.getName() + "." + name + parameters, method.getName()));
			}
		}
	}

	private void checkClass(Class<?> type) {
		if (!AnnotatedElementUtils.hasAnnotation(type, HubProcess.class)) {
			checkListed(type, "(?U)[\\w$]+(\\.[\\w$]+)*");
		}
		StoredNames.all(type).forEach((name) -> claim("class", name, type.getName()));
		checkFields(type);
	}

	private void checkFields(Class<?> type) {
		try {
			for (Field field : type.getDeclaredFields()) {
				FieldNames.all(field).forEach((name) -> claim("field", type.getName() + "." + name, field.getName()));
			}
		}
		catch (LinkageError ex) {
			logger.debug("A declared class refers to a missing class", ex);
		}
	}

	private void checkListed(AnnotatedElement element, String syntax) {
		FormerNames annotation = element.getDeclaredAnnotation(FormerNames.class);
		List<String> names = StoredNames.listedBy(annotation);
		if (annotation != null
				&& (names.isEmpty() || names.stream().anyMatch((name) -> name.isBlank() || !name.matches(syntax)))) {
			throw new HubConfigurationException(this.hub,
					"The @FormerNames %s of %s are not valid.".formatted(names, element),
					"List the names that earlier releases have used, oldest first, or remove the annotation.");
		}
	}

	private void claim(String kind, String name, String owner) {
		String other = this.owners.putIfAbsent(kind + " " + name, owner);
		if (other != null && !other.equals(owner)) {
			throw new HubConfigurationException(this.hub,
					"The %s name '%s' belongs to both '%s' and '%s', so its stored data is ambiguous.".formatted(kind,
							name, other, owner),
					"A name in @FormerNames cannot be used for another %s. Remove the name from one of the two."
						.formatted(kind));
		}
	}

}
