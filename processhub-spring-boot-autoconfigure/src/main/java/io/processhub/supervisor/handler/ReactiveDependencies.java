/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

import io.processhub.logging.EscapingLog;

/**
 * Reports reactive types to which the hub cannot subscribe, because the application lacks
 * an optional dependency.
 */
public final class ReactiveDependencies {

	static final String COROUTINES = "org.jetbrains.kotlinx:kotlinx-coroutines-reactor";

	private static final String REACTOR = "io.projectreactor:reactor-core";

	private static final Log logger = EscapingLog.of(ReactiveDependencies.class);

	private static final ClassValue<AtomicBoolean> CHECKED = new ClassValue<>() {

		@Override
		protected AtomicBoolean computeValue(Class<?> type) {
			return new AtomicBoolean();
		}

	};

	private ReactiveDependencies() {
	}

	/**
	 * Return the dependency that is missing for the hub to subscribe to a type.
	 * @return the coordinates, or {@code null} if the hub can subscribe to the type or
	 * the type is not reactive
	 */
	public static @Nullable String findMissing(Class<?> type) {
		if (ReactiveTypes.isReactive(type) || Flow.Publisher.class.isAssignableFrom(type)
				|| CompletionStage.class.isAssignableFrom(type)) {
			return null;
		}
		if (isSubtype(type, "kotlinx.coroutines.flow.Flow")) {
			return COROUTINES;
		}
		// Spring has no adapter for Publisher without Reactor, and none at all without
		// Reactive Streams, which Mutiny does not depend on
		return (ReactiveTypes.hasAdapter(type) || isSubtype(type, "org.reactivestreams.Publisher")
				|| isSubtype(type, "io.smallrye.mutiny.Uni")) ? REACTOR : null;
	}

	private static boolean isSubtype(Class<?> type, String supertype) {
		ClassLoader loader = ReactiveDependencies.class.getClassLoader();
		return ClassUtils.isPresent(supertype, loader)
				&& ClassUtils.resolveClassName(supertype, loader).isAssignableFrom(type);
	}

	/**
	 * Log a warning, once for each class, if a handler or hook has returned reactive work
	 * that will not run because {@linkplain #findMissing a dependency is missing}.
	 */
	public static void warnIfDiscarded(Object returned) {
		Class<?> type = returned.getClass();
		AtomicBoolean checked = CHECKED.get(type);
		String dependency = (checked.get() || checked.getAndSet(true)) ? null : findMissing(type);
		if (dependency != null) {
			logger.warn("A handler or hook has returned a %s, to which the hub cannot subscribe. Add the dependency %s"
				.formatted(type.getName(), dependency));
		}
	}

}
