/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;

import io.processhub.annotation.HubProcess;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.StoreCodec;
import io.processhub.store.jackson.SchemaNode;
import io.processhub.store.jackson.ValueSchemas;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.DeclaredValue;
import io.processhub.supervisor.handler.MessageTypes;
import io.processhub.supervisor.handler.OnMessageHandlers;
import io.processhub.supervisor.handler.ReactiveTypes;
import io.processhub.value.StoredNames;

/**
 * Describes the data that the process types and tasks of each hub store.
 */
final class HubSchemas {

	private final ValueSchemas values;

	private final Map<SchemaNode, JsonStateSerializer> serializers = new IdentityHashMap<>();

	private final List<SchemaNode> hubs = new ArrayList<>();

	HubSchemas(@Nullable StoreCodec codec, Map<String, ? extends Collection<ProcessType>> typesByHub) {
		this.values = new ValueSchemas(codec);
		typesByHub.forEach((hub, types) -> this.hubs.add(describe(hub, types)));
	}

	List<SchemaNode> hubs() {
		return this.hubs;
	}

	/**
	 * Describe the data that the upgrade of a state reads from an earlier version.
	 * @throws RuntimeException if the upgrade refuses the version
	 */
	SchemaNode readByUpgrade(SchemaNode state, int version) {
		return new UpgradeProbe(Objects.requireNonNull(this.serializers.get(state)), version).run();
	}

	private SchemaNode describe(String hub, Collection<ProcessType> types) {
		return new SchemaNode("hub", List.of(hub), "",
				types.stream().filter((type) -> !type.isAlias()).map(this::describe).toList());
	}

	private SchemaNode describe(ProcessType type) {
		TaskType task = TaskType.of(type);
		if (task != null) {
			return this.values.of(task.argumentType()).named("task", task.names().all());
		}
		List<SchemaNode> children = new ArrayList<>();
		if (type.handlers() instanceof OnMessageHandlers handlers) {
			addState(type, handlers.userClass(), children);
			addClasses("message", handlers.commandTypes().stream(), children);
			addMethods(handlers.userClass(), children);
			addClasses("request", Stream.of(handlers.replies(), handlers.failures())
				.flatMap((outcomes) -> outcomes.byRequest().keySet().stream()), children);
			handlers.replies().byRequest().forEach((request, reply) -> {
				if (reply.resultType() != null) {
					children.add(this.values.of(MessageTypes.resolveVariables(reply.resultType()))
						.named("reply-to", StoredNames.all(request)));
				}
			});
		}
		return new SchemaNode("process", type.names().all(), type.isStored() ? "stored" : "in memory", children);
	}

	private void addState(ProcessType type, Class<?> userClass, List<SchemaNode> children) {
		JsonStateSerializer json = type.states().json();
		if (json == null) {
			return;
		}
		if (json.argumentType() != Object.class) {
			children.add(this.values.of(json.argumentType()).named("argument", List.of()));
		}
		if (type.states().isStoredWithoutState()) {
			return;
		}
		SchemaNode state = this.values.of(json.stateType());
		List<SchemaNode> parts = new ArrayList<>(state.children());
		parts.add(new SchemaNode("version", List.of(), String.valueOf(type.states().version())));
		if (json.upgrade() != null) {
			parts.add(new SchemaNode("upgrade", List.of(), ""));
		}
		HubProcess annotation = AnnotatedElementUtils.findMergedAnnotation(userClass, HubProcess.class);
		if (annotation != null && annotation.droppedFields().length > 0) {
			parts.add(new SchemaNode("dropped", List.of(annotation.droppedFields()), ""));
		}
		SchemaNode described = new SchemaNode("state", List.of(), state.value(), parts);
		this.serializers.put(described, json);
		children.add(described);
	}

	private void addClasses(String kind, Stream<Class<?>> declared, List<SchemaNode> children) {
		declared.flatMap(ValueSchemas::classesOf)
			.distinct()
			.forEach((type) -> children.add(this.values.of(type).named(kind, StoredNames.all(type))));
	}

	/**
	 * Add the interface methods whose invocations can be durable messages.
	 */
	private void addMethods(Class<?> userClass, List<SchemaNode> children) {
		for (Method method : OnMessageHandlers.handlerMethods(userClass)) {
			if (method.getDeclaringClass().isInterface()
					&& ClassUtils.isVoidType(DeclaredValue.resultOf(method, userClass).toClass())) {
				children.add(describe(method, userClass));
			}
		}
	}

	private SchemaNode describe(Method method, Class<?> userClass) {
		List<String> signatures = combine(StoredNames.all(method.getDeclaringClass()), ".", StoredNames.all(method));
		List<SchemaNode> parameters = new ArrayList<>();
		Class<?>[] types = ReactiveTypes.parameterTypes(method);
		for (int i = 0; i < types.length; i++) {
			signatures = combine(signatures, (i == 0) ? "(" : ",", StoredNames.all(types[i]));
			parameters.add(this.values
				.of(MessageTypes.resolveVariables(ResolvableType.forMethodParameter(method, i, userClass)))
				.named("parameter", List.of(String.valueOf(i + 1))));
		}
		return new SchemaNode("method", combine(signatures, (types.length == 0) ? "(" : "", List.of(")")), "",
				parameters);
	}

	private static List<String> combine(List<String> prefixes, String separator, List<String> suffixes) {
		return prefixes.stream()
			.flatMap((prefix) -> suffixes.stream().map((suffix) -> prefix + separator + suffix))
			.toList();
	}

}
