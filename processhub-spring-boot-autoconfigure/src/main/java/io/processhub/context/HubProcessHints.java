/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

import io.processhub.annotation.OnMessage;
import io.processhub.process.ConflictAware;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.supervisor.handler.OutcomeHandlers;

/**
 * Registers the runtime hints for a process class: its handler methods, the interfaces
 * through which it can be called, and the types that are sent between nodes.
 */
final class HubProcessHints {

	/**
	 * The records of the engine that are written to the store as JSON.
	 */
	private static final List<String> STORED_RECORDS = List.of("io.processhub.engine.messages.MessageDocument",
			"io.processhub.engine.messages.DurableMessageSerializer$Json",
			"io.processhub.engine.messages.CallReplyEntry$Json", "io.processhub.engine.rows.StoredSpecSerializer$Json");

	private final RuntimeHints hints;

	private final PayloadHints payloads;

	HubProcessHints(RuntimeHints hints) {
		this.hints = hints;
		this.payloads = new PayloadHints(hints);
		STORED_RECORDS.forEach((name) -> this.payloads.register(
				ResolvableType.forClass(ClassUtils.resolveClassName(name, HubProcessHints.class.getClassLoader()))));
	}

	void register(Class<?> userClass, Class<?> argument) {
		MethodIntrospector
			.selectMethods(userClass,
					(MethodIntrospector.MetadataLookup<@Nullable OnMessage>) (method) -> AnnotatedElementUtils
						.findMergedAnnotation(method, OnMessage.class))
			.keySet()
			.forEach((method) -> register(method, userClass));
		OutcomeHandlers.methods(userClass).forEach((method) -> register(method, userClass));
		for (Class<?> type : ClassUtils.getAllInterfacesForClassAsSet(userClass)) {
			if (mayBeCalledThrough(type)) {
				registerInterface(type, userClass);
			}
		}
		new ProxyTargets(userClass).register(this.hints);
		ResolvableType process = ResolvableType.forClass(userClass);
		this.payloads.register(process.as(HandoverAware.class).getGeneric(0));
		this.payloads.register(process.as(ConflictAware.class).getGeneric(0));
		for (Field field : StateFields.annotatedFields(userClass)) {
			this.hints.reflection().registerField(field);
			this.payloads.register(ResolvableType.forField(field, userClass));
		}
		this.payloads.register(ResolvableType.forClass(argument));
	}

	private void registerInterface(Class<?> type, Class<?> userClass) {
		this.hints.proxies().registerJdkProxy(type);
		for (Method method : type.getMethods()) {
			if (!Modifier.isStatic(method.getModifiers())) {
				register(method, userClass);
			}
		}
	}

	void register(Method method, Class<?> userClass) {
		this.hints.reflection().registerMethod(method, ExecutableMode.INVOKE);
		for (int i = 0; i < method.getParameterCount(); i++) {
			if (method.getParameterTypes()[i] != ProcessContext.class) {
				this.payloads.register(ResolvableType.forMethodParameter(method, i, userClass));
			}
		}
		this.payloads.register(ResolvableType.forMethodReturnType(method, userClass));
	}

	private static boolean mayBeCalledThrough(Class<?> type) {
		String name = type.getName();
		return !type.isSealed() && !name.startsWith("java.") && !name.startsWith("org.springframework.")
				&& !type.getPackageName().equals(HandoverAware.class.getPackageName());
	}

}
