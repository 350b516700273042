/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.util.ClassUtils;

/**
 * Recognizes reactive return types and Kotlin's suspending functions, without requiring
 * Reactor or Kotlin on the class path.
 */
public final class ReactiveTypes {

	/**
	 * Whether Reactor is on the class path.
	 */
	public static final boolean REACTOR_PRESENT = isPresent("reactor.core.publisher.Mono");

	private static final boolean COROUTINES_PRESENT = REACTOR_PRESENT && isPresent("kotlinx.coroutines.reactor.MonoKt");

	private static final ClassValue<Cardinality> CARDINALITIES = new ClassValue<>() {

		@Override
		protected Cardinality computeValue(Class<?> type) {
			ReactiveAdapter adapter = CompletionStage.class.isAssignableFrom(type) ? null
					: ReactiveAdapterRegistry.getSharedInstance().getAdapter(type);
			if (adapter == null) {
				return Cardinality.NOT_REACTIVE;
			}
			return adapter.isMultiValue() ? Cardinality.MANY : Cardinality.SINGLE;
		}

	};

	private ReactiveTypes() {
	}

	private static boolean isPresent(String className) {
		return ClassUtils.isPresent(className, ReactiveTypes.class.getClassLoader());
	}

	/**
	 * Return whether a type is a reactive type other than a {@link CompletionStage}.
	 */
	public static boolean isReactive(Class<?> type) {
		return REACTOR_PRESENT && hasAdapter(type);
	}

	static boolean hasAdapter(Class<?> type) {
		return CARDINALITIES.get(type) != Cardinality.NOT_REACTIVE;
	}

	/**
	 * Return whether a type is a reactive type with at most one value, such as
	 * {@code Mono}.
	 */
	public static boolean isSingle(Class<?> type) {
		return REACTOR_PRESENT && CARDINALITIES.get(type) == Cardinality.SINGLE;
	}

	/**
	 * Return whether a method is a suspending function, or returns a
	 * {@linkplain #isSingle single-value} reactive type.
	 */
	public static boolean isDeferred(Method method) {
		return KotlinDetector.isSuspendingFunction(method) || isSingle(method.getReturnType());
	}

	/**
	 * Return the parameter types of a method without the {@code Continuation} of a
	 * suspending function. A function therefore keeps its signature in messages when it
	 * gains or loses the {@code suspend} modifier.
	 */
	public static Class<?>[] parameterTypes(Method method) {
		Class<?>[] types = method.getParameterTypes();
		return KotlinDetector.isSuspendingFunction(method) ? Arrays.copyOf(types, types.length - 1) : types;
	}

	/**
	 * Return the type of the value that a {@linkplain #isDeferred deferred} method
	 * produces, which is {@code Void} for Kotlin's {@code Unit} functions.
	 * @param owner the class against which type variables are resolved
	 */
	public static ResolvableType replyType(Method method, Class<?> owner) {
		if (KotlinDetector.isSuspendingFunction(method)) {
			ResolvableType type = ResolvableType.forMethodParameter(method, method.getParameterCount() - 1, owner)
				.getGeneric(0);
			return type.toClass().getName().equals("kotlin.Unit") ? ResolvableType.forClass(Void.class) : type;
		}
		return ResolvableType.forMethodReturnType(method, owner).getGeneric(0);
	}

	/**
	 * Return the reason why a suspending function cannot be called or handle messages.
	 * @return the reason, or {@code null} if there is none or the method does not suspend
	 */
	public static @Nullable String findSuspensionProblem(Method method, Class<?> owner) {
		if (!KotlinDetector.isSuspendingFunction(method)) {
			return null;
		}
		if (!COROUTINES_PRESENT) {
			return "a suspending function needs the dependency " + ReactiveDependencies.COROUTINES;
		}
		Class<?> reply = replyType(method, owner).toClass();
		return isReactive(reply) ? "a function that returns a %s must not suspend; remove the 'suspend' modifier"
			.formatted(reply.getSimpleName()) : null;
	}

	private enum Cardinality {

		NOT_REACTIVE, SINGLE, MANY

	}

}
