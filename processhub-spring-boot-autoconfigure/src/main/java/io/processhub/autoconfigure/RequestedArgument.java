/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.BeanUtils;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.json.JsonParseException;
import org.springframework.boot.json.JsonParser;
import org.springframework.boot.json.JsonParserFactory;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.StandardEnvironment;

import io.processhub.autoconfigure.bind.StaticArguments;
import io.processhub.autoconfigure.bind.TypedBinder;

/**
 * The argument of a process that is started through the actuator endpoint. The text is
 * converted to properties and bound like the argument of a configured process, in an
 * environment that contains no other properties.
 */
final class RequestedArgument {

	private static final String HUB = "request";

	private static final String NAME = "processhub.hubs." + HUB + ".processes[0].argument";

	private final TypedBinder typedBinder;

	private final @Nullable String text;

	RequestedArgument(TypedBinder typedBinder, @Nullable String text) {
		this.typedBinder = typedBinder;
		this.text = text;
	}

	/**
	 * Bind the text to the given argument class.
	 * @return the argument, or {@code null} if there is none
	 * @throws IllegalArgumentException if the text cannot be bound to the class
	 */
	@Nullable Object bind(Class<?> type) {
		try {
			return new StaticArguments(this.typedBinder, new RequestEnvironment(properties(type)), HUB).bind(0, type);
		}
		catch (BindException | JsonParseException ex) {
			throw new IllegalArgumentException("The 'argument' does not fit %s: %s".formatted(type.getName(),
					problem(ex).replace(NAME, "argument")), ex);
		}
	}

	private static String problem(RuntimeException failure) {
		FailureAnalysis explained = new HubConfigurationFailureAnalyzer(null).analyze(failure);
		FailureAnalysis analysis = (explained != null) ? explained
				: new HubPropertiesFailureAnalyzer().analyze(failure);
		if (analysis == null) {
			return String.valueOf(NestedExceptionUtils.getMostSpecificCause(failure).getMessage());
		}
		// Remove the "Origin:" line, which names the property source, because the value
		// always comes from the request
		return analysis.getDescription().replaceAll("\\s+Origin: .*", "") + " " + analysis.getAction();
	}

	private Map<String, Object> properties(Class<?> type) {
		Map<String, Object> properties = new LinkedHashMap<>();
		if (this.text != null) {
			add(NAME, BeanUtils.isSimpleProperty(type) ? this.text : parse(this.text.trim()), properties);
		}
		return properties;
	}

	private static Object parse(String text) {
		JsonParser parser = JsonParserFactory.getJsonParser();
		return switch (text.isEmpty() ? ' ' : text.charAt(0)) {
			case '{' -> parser.parseMap(text);
			case '[' -> parser.parseList(text);
			default -> text;
		};
	}

	private static void add(String name, @Nullable Object value, Map<String, Object> properties) {
		if (value instanceof Map<?, ?> map) {
			map.forEach((key, each) -> add(name + child(String.valueOf(key)), each, properties));
		}
		else if (value instanceof List<?> list) {
			for (int i = 0; i < list.size(); i++) {
				add(name + "[" + i + "]", list.get(i), properties);
			}
		}
		else if (value != null) {
			properties.put(name, value);
		}
	}

	private static String child(String key) {
		return key.matches("[A-Za-z][A-Za-z0-9_-]*") ? "." + key : "[" + key + "]";
	}

	/**
	 * An environment whose only property source holds the values of the request.
	 */
	private static final class RequestEnvironment extends StandardEnvironment {

		RequestEnvironment(Map<String, Object> properties) {
			getPropertySources().addFirst(new MapPropertySource("request", properties));
		}

		@Override
		protected void customizePropertySources(MutablePropertySources propertySources) {
		}

	}

}
