/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Method;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

import org.springframework.core.ResolvableType;

import io.processhub.annotation.Durability;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.KotlinValues;
import io.processhub.supervisor.handler.MessageTypes;
import io.processhub.supervisor.handler.OutcomeHandlers;

/**
 * Checks the {@code @OnReply} and {@code @OnFailure} methods of a hub against its tasks
 * and the durability of their processes.
 */
final class OutcomeHandlerCheck {

	private OutcomeHandlerCheck() {
	}

	static void check(String hub, Collection<ProcessType> types) {
		List<TaskType> tasks = types.stream().map(TaskType::of).filter(Objects::nonNull).toList();
		for (ProcessType type : types) {
			OutcomeHandlers replies = type.handlers().replies();
			if (type.durability() != Durability.STORE
					&& !(replies.byRequest().isEmpty() && type.handlers().failures().byRequest().isEmpty())) {
				throw new HubConfigurationException(hub,
						"The process type '%s' has @OnReply or @OnFailure methods, but only a stored process can make requests."
							.formatted(type.name()),
						"Use durable = STORE, which is the default if the application has a DataSource.");
			}
			for (TaskType task : tasks) {
				MessageTypes.mostSpecific(replies.byRequest().keySet(), task.argumentType())
					.forEach((request) -> check(hub, task, Objects.requireNonNull(replies.byRequest().get(request))));
			}
		}
	}

	private static void check(String hub, TaskType task, OutcomeHandlers.Entry handler) {
		ResolvableType parameter = handler.resultType();
		ResolvableType reply = withoutWildcard(task.method().replyType());
		if (parameter == null || parameter.toClass() == Object.class) {
			return;
		}
		Method method = task.method().method();
		if (method != null && task.method().returnsStream() && handler.needsValue()) {
			throw new HubConfigurationException(hub,
					"The @OnReply method %s takes a reply, but the task %s returns a %s, whose items are discarded."
						.formatted(handler.handler().method().name(), task.method().name(),
								method.getReturnType().getSimpleName()),
					"Return a single value from the task, for example with collectList(), or remove the second parameter.");
		}
		if (parameter.isAssignableFrom(reply) || KotlinValues.isErasedTo(reply.toClass(), parameter.toClass())) {
			return;
		}
		throw new HubConfigurationException(hub,
				"The @OnReply method %s takes a %s, but the task %s returns %s."
					.formatted(handler.handler().method().name(), parameter, task.method().name(), reply),
				"Give the second parameter the type that the task returns, or remove that parameter.");
	}

	/**
	 * Replace a wildcard with its bound. Kotlin declares the result of a suspending
	 * function as {@code ? super T}.
	 */
	private static ResolvableType withoutWildcard(ResolvableType type) {
		if (!(type.getType() instanceof WildcardType)) {
			return type;
		}
		return type.hasGenerics() ? ResolvableType.forClassWithGenerics(type.toClass(), type.getGenerics())
				: ResolvableType.forClass(type.toClass());
	}

}
