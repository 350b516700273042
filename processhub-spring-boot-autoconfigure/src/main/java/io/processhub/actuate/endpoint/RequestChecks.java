/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvoker;
import org.springframework.boot.actuate.endpoint.invoke.OperationInvokerAdvisor;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameter;
import org.springframework.boot.actuate.endpoint.invoke.OperationParameters;
import org.springframework.boot.actuate.endpoint.invoke.ParameterMappingException;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.WebServerNamespace;
import org.springframework.util.ClassUtils;

import io.processhub.time.DurationParser;

/**
 * Rejects HTTP requests to the {@link ProcessHubEndpoint} that have unknown parameters or
 * invalid values, with a message that explains the problem. On its own, Spring Boot
 * ignores unknown parameters and does not explain invalid values.
 *
 * @since 0.1.0
 */
public final class RequestChecks implements OperationInvokerAdvisor {

	private static final EndpointId ENDPOINT = EndpointId.of("processhub");

	private static final Set<String> MESSAGE_PARAMETERS = Set.of("status", "process", "cursor", "size");

	private static final Set<String> RETRY_PARAMETERS = Set.of("status", "message", "exception");

	private static final Set<String> LETTER_PARAMETERS = Set.of("cause", "message", "exception", "process", "error",
			"before");

	private static final Set<String> BULK_PARAMETERS = Stream
		.concat(LETTER_PARAMETERS.stream(), Stream.of("confirm", "rate"))
		.collect(Collectors.toSet());

	private static final Set<String> ACTION_PARAMETERS = Set.of("id", "node", "deadline");

	private static final Set<String> STORED_PARAMETERS = Set.of("id", "prefix", "tag", "type", "status", "asleep",
			"cursor", "size");

	private static final Set<String> PROCESS_PARAMETERS = Set.of("id", "prefix", "tag", "type", "node", "state", "page",
			"size");

	@Override
	public OperationInvoker apply(EndpointId endpoint, OperationType operationType, OperationParameters parameters,
			OperationInvoker invoker) {
		if (!endpoint.equals(ENDPOINT)) {
			return invoker;
		}
		Map<String, OperationParameter> known = new TreeMap<>();
		parameters.stream()
			.filter((parameter) -> parameter.getType() != SecurityContext.class)
			.forEach((parameter) -> known.put(parameter.getName(), parameter));
		return (context) -> context.canResolve(WebServerNamespace.class)
				? invoke(context, applicableParameters(context, known), invoker) : invoker.invoke(context);
	}

	/**
	 * Return the parameters that the requested sub-resource or action accepts. They are a
	 * subset of the operation's parameters, because one operation serves all
	 * sub-resources and another runs all actions.
	 */
	private static Map<String, OperationParameter> applicableParameters(InvocationContext context,
			Map<String, OperationParameter> all) {
		if (!all.containsKey("part") && !all.containsKey("action")) {
			return all;
		}
		Set<String> names = switch (String
			.valueOf(context.getArguments().get(all.containsKey("part") ? "part" : "action"))) {
			case HubCommands.RETRY_MESSAGES -> RETRY_PARAMETERS;
			case "diagnostics" -> Set.of();
			case "inspect", "requests", "tasks" -> Set.of("id");
			case "journal" -> Set.of("id", "cursor", "size");
			case "failed-reminders" -> Set.of("cursor");
			case "dead-letters" -> LETTER_PARAMETERS;
			case DeadLetterRequestHandler.REPEAT, DeadLetterRequestHandler.DROP -> BULK_PARAMETERS;
			case "bulk-operation", DeadLetterRequestHandler.STOP -> Set.of("id");
			case "messages" -> MESSAGE_PARAMETERS;
			case "stored" -> STORED_PARAMETERS;
			default -> all.containsKey("part") ? PROCESS_PARAMETERS : ACTION_PARAMETERS;
		};
		Map<String, OperationParameter> known = new TreeMap<>(all);
		known.values()
			.removeIf((each) -> each.getAnnotation(Selector.class) == null && !names.contains(each.getName()));
		return known;
	}

	private static @Nullable Object invoke(InvocationContext context, Map<String, OperationParameter> known,
			OperationInvoker invoker) {
		Map<String, @Nullable Object> arguments = new LinkedHashMap<>(context.getArguments());
		if (arguments.containsKey(NestedJson.NO_OBJECT)) {
			return badRequest("The body must be an object in JSON, such as {\"type\": \"…\"}");
		}
		List<String> unknown = new ArrayList<>(arguments.keySet());
		// Tolerate names with a leading underscore, which frameworks use for their own
		// parameters, such as _csrf
		unknown.removeIf((name) -> known.containsKey(name) || name.startsWith("_"));
		if (!unknown.isEmpty() && HubCommands.isKnown(arguments.get("action"))) {
			return badRequest("There is no parameter %s here. %s".formatted(list(unknown),
					HubCommands.takesBody(arguments.get("action")) && !known.containsKey("id")
							&& !known.containsKey("message")
									? "Send a body in JSON, with 'Content-Type: application/json'" : choices(known)));
		}
		if (known.containsKey("confirm") && arguments.containsValue(null)) {
			return badRequest(
					"A parameter is null, which could select too many messages. Set a value, or leave it out");
		}
		for (Map.Entry<String, @Nullable Object> argument : arguments.entrySet()) {
			try {
				argument.setValue(value(known.get(argument.getKey()), argument.getValue()));
			}
			catch (IllegalArgumentException ex) {
				return badRequest("The value of '%s' is not valid: %s".formatted(argument.getKey(), ex.getMessage()));
			}
		}
		SecurityContext security = context.resolveArgument(SecurityContext.class);
		try {
			return invoker
				.invoke(new InvocationContext((security != null) ? security : SecurityContext.NONE, arguments));
		}
		catch (ParameterMappingException ex) {
			return badRequest("The value '%s' of '%s' is not valid. %s".formatted(ex.getValue(),
					ex.getParameter().getName(), expected(ex.getParameter().getType())));
		}
	}

	private static WebEndpointResponse<Object> badRequest(String reason) {
		return EndpointResponses.error(WebEndpointResponse.STATUS_BAD_REQUEST, reason);
	}

	private static String choices(Map<String, OperationParameter> known) {
		List<String> names = known.values()
			.stream()
			.filter((parameter) -> parameter.getAnnotation(Selector.class) == null)
			.map(OperationParameter::getName)
			.toList();
		return names.isEmpty() ? "Leave it out" : "Use " + list(names);
	}

	private static String list(Collection<String> names) {
		return names.stream().map((name) -> "'" + name + "'").collect(Collectors.joining(", "));
	}

	private static @Nullable Object value(@Nullable OperationParameter parameter, @Nullable Object value) {
		if (parameter == null || !(value instanceof String text)) {
			return value;
		}
		if (parameter.getType() == Duration.class) {
			return text.isBlank() ? null : DurationParser.parse(text);
		}
		// Parse the value of a list parameter if it is JSON text. Spring's own conversion
		// from String to List would split the text at every comma.
		List<String> elements = (parameter.getType() == List.class) ? NestedJson.elements(text) : null;
		return (elements != null) ? elements : value;
	}

	private static String expected(Class<?> type) {
		Class<?> wrapper = ClassUtils.resolvePrimitiveIfNecessary(type);
		if (wrapper.isEnum()) {
			return "Use " + list(Arrays.stream(wrapper.getEnumConstants())
				.map((constant) -> ((Enum<?>) constant).name().toLowerCase(Locale.ROOT))
				.toList()).replaceFirst("(.*), ", "$1 or ");
		}
		if (wrapper == Boolean.class) {
			return "Use 'true' or 'false'";
		}
		return Number.class.isAssignableFrom(wrapper) ? "Use a whole number" : "Use text";
	}

}
