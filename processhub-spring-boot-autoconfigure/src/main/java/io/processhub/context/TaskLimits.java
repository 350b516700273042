/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import org.springframework.core.DefaultParameterNameDiscoverer;
import org.springframework.expression.ExpressionException;
import org.springframework.expression.spel.SpelNode;
import org.springframework.expression.spel.ast.VariableReference;
import org.springframework.expression.spel.standard.SpelExpression;
import org.springframework.expression.spel.standard.SpelExpressionParser;
import org.springframework.expression.spel.support.StandardEvaluationContext;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.annotation.HubTask;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.DurationParser;
import io.processhub.time.Durations;

/**
 * Parses the limits of a {@link HubTask}. All methods throw an
 * {@link IllegalArgumentException} for an invalid value.
 */
final class TaskLimits {

	private static final int MAX_CONCURRENCY = 10_000;

	private static final Pattern RATE = Pattern.compile("([1-9]\\d{0,8})\\s*/\\s*([1-9]\\d{0,3})?(ms|s|m|h|d)");

	private TaskLimits() {
	}

	static int concurrency(String text) {
		Assert.isTrue(text.matches("[1-9]\\d{0,4}") && Integer.parseInt(text) <= MAX_CONCURRENCY,
				() -> "the concurrency '%s' must be a whole number between 1 and %d".formatted(text, MAX_CONCURRENCY));
		return Integer.parseInt(text);
	}

	/**
	 * Convert a rate to the time between two starts.
	 */
	static Duration interval(String rate) {
		if (rate.isEmpty()) {
			return Duration.ZERO;
		}
		Matcher parts = RATE.matcher(rate);
		Assert.isTrue(parts.matches(),
				() -> "the rate '%s' must have a form such as 100/s or 5/10m, with the unit ms, s, m, h or d"
					.formatted(rate));
		return DurationParser.parse(Objects.requireNonNullElse(parts.group(2), "1") + parts.group(3))
			.dividedBy(Long.parseLong(parts.group(1)));
	}

	static @Nullable Duration timeout(String text) {
		if (text.isEmpty()) {
			return null;
		}
		Duration timeout = parse("timeout", text);
		Assert.isTrue(timeout.compareTo(Duration.ZERO) > 0,
				() -> "the timeout '%s' must be positive, or empty for no timeout".formatted(text));
		return Durations.bounded(timeout);
	}

	static @Nullable Duration shutdownTimeout(String text) {
		if (text.isEmpty()) {
			return null;
		}
		Duration timeout = parse("shutdownTimeout", text);
		Assert.isTrue(!timeout.isNegative(), "'shutdownTimeout' must not be negative");
		return timeout;
	}

	private static Duration parse(String attribute, String text) {
		try {
			return DurationParser.parse(text);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("the %s %s".formatted(attribute, ex.getMessage()), ex);
		}
	}

	static Function<Object, String> key(String per, Method method) {
		if (per.isBlank()) {
			return TaskType.NO_KEY;
		}
		String[] names = new DefaultParameterNameDiscoverer().getParameterNames(method);
		List<String> variables = (names != null) ? List.of(names[0], "p0", "a0") : List.of("p0", "a0");
		SpelExpression expression = attempt(per, () -> new SpelExpressionParser().parseRaw(per));
		checkVariables(expression.getAST(), variables);
		return (task) -> {
			StandardEvaluationContext context = new StandardEvaluationContext(task);
			variables.forEach((name) -> context.setVariable(name, task));
			return attempt(per, () -> toText(expression.getValue(context)));
		};
	}

	private static void checkVariables(SpelNode node, List<String> variables) {
		if (node instanceof VariableReference) {
			String name = node.toStringAST().substring(1);
			Assert.isTrue(variables.contains(name) || name.equals("root") || name.equals("this"),
					() -> "'per' refers to #%s, but the task is available as #%s".formatted(name, variables.get(0)));
		}
		for (int i = 0; i < node.getChildCount(); i++) {
			checkVariables(node.getChild(i), variables);
		}
	}

	private static String toText(@Nullable Object key) {
		if (key == null) {
			return "";
		}
		Assert.isTrue(ClassUtils.getMethod(key.getClass(), "toString").getDeclaringClass() != Object.class,
				() -> "The key of a task is a %s, which has no stable toString()"
					.formatted(key.getClass().getTypeName()));
		return (key instanceof Enum<?> constant) ? constant.name() : key.toString();
	}

	private static <T> T attempt(String per, Supplier<T> step) {
		try {
			return step.get();
		}
		catch (ExpressionException ex) {
			throw new IllegalArgumentException("per = \"%s\" has failed: %s".formatted(per, ex.getMessage()), ex);
		}
	}

}
