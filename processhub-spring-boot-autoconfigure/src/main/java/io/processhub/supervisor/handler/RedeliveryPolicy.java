/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Method;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.Assert;

import io.processhub.annotation.Redelivery;
import io.processhub.store.MessagePolicy;
import io.processhub.time.Durations;
import io.processhub.value.StoredNames;

/**
 * The settings of a {@link Redelivery} annotation. A value of 0 or {@code null} stands
 * for the application's default.
 */
public record RedeliveryPolicy(int maxAttempts, @Nullable Duration initialDelay, double multiplier,
		@Nullable Duration maxDelay, List<Class<? extends Throwable>> noRetryFor) {

	public static final RedeliveryPolicy DEFAULT = new RedeliveryPolicy(0, null, 0, null, List.of());

	private static final int MAX_CAUSES = 20;

	/**
	 * Read the annotation of a method, or otherwise that of its class.
	 * @throws IllegalArgumentException if an attribute is not valid
	 */
	static RedeliveryPolicy of(Method method, Class<?> userClass, Function<String, Duration> durations) {
		Redelivery own = AnnotatedElementUtils.findMergedAnnotation(method, Redelivery.class);
		Redelivery found = (own != null) ? own
				: AnnotatedElementUtils.findMergedAnnotation(userClass, Redelivery.class);
		if (found == null) {
			return DEFAULT;
		}
		try {
			Assert.isTrue(found.maxAttempts() >= 0, "'maxAttempts' must be 1 or more");
			Assert.isTrue(found.multiplier() == 0 || (found.multiplier() >= 1 && found.multiplier() <= 100),
					"'multiplier' must be between 1 and 100");
			return new RedeliveryPolicy(found.maxAttempts(), delay(found.initialDelay(), durations), found.multiplier(),
					delay(found.maxDelay(), durations), List.of(found.noRetryFor()));
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(
					"@Redelivery of method '%s' is not valid: %s".formatted(method.getName(), ex.getMessage()), ex);
		}
	}

	private static @Nullable Duration delay(String text, Function<String, Duration> durations) {
		if (text.isEmpty()) {
			return null;
		}
		Duration delay = durations.apply(text);
		Assert.isTrue(delay.compareTo(Duration.ZERO) > 0, () -> "the delay '%s' must be positive".formatted(text));
		return Durations.bounded(delay);
	}

	/**
	 * Return the backoff after a failed attempt, or {@code null} if the message has
	 * failed permanently.
	 */
	public @Nullable Duration delayAfter(int attempts, Throwable error, MessagePolicy defaults) {
		if (isTerminal(error)) {
			return null;
		}
		Duration initial = Objects.requireNonNullElse(this.initialDelay, defaults.initialDelay());
		// The default maximum must not shorten an initial delay that the annotation sets
		Duration max = (this.initialDelay != null && initial.compareTo(defaults.maxDelay()) > 0) ? initial
				: defaults.maxDelay();
		return new MessagePolicy(defaults.codec(), (this.maxAttempts > 0) ? this.maxAttempts : defaults.maxAttempts(),
				initial, (this.multiplier > 0) ? this.multiplier : defaults.multiplier(),
				Objects.requireNonNullElse(this.maxDelay, max), defaults.keepKeys())
			.delayAfter(attempts);
	}

	public boolean isTerminal(Throwable error) {
		return exceptionTypes(error).anyMatch(this.noRetryFor::contains);
	}

	/**
	 * Return the class names to store for an exception, beginning with its current name.
	 * A renamed class is listed under its former names too, so that the previous release
	 * of the application recognizes the exception.
	 */
	public static List<String> exceptionNames(Throwable error) {
		return exceptionTypes(error)
			.flatMap((type) -> Stream.concat(Stream.of(type.getName()), StoredNames.all(type).stream()))
			.distinct()
			.toList();
	}

	/**
	 * Return the classes and superclasses of an exception and its causes, beginning with
	 * the class of the exception.
	 */
	private static Stream<Class<?>> exceptionTypes(Throwable error) {
		Set<Class<?>> types = new LinkedHashSet<>();
		Throwable cause = error;
		for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
			for (Class<?> type = cause.getClass(); type != Object.class; type = type.getSuperclass()) {
				types.add(type);
			}
			try {
				cause = cause.getCause();
			}
			catch (RuntimeException ex) {
				// The application's exception class overrides getCause()
				break;
			}
		}
		return types.stream();
	}
}
