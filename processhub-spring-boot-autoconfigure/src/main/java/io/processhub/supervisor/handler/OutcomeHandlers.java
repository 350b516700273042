/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnReply;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;

/**
 * Either the {@link OnReply} or the {@link OnFailure} methods of a process class.
 *
 * @param byRequest the methods, by the type of the request
 * @param classLoader the class loader of the process class
 */
public record OutcomeHandlers(Map<Class<?>, Entry> byRequest, @Nullable ClassLoader classLoader) {

	static final OutcomeHandlers NONE = new OutcomeHandlers(Map.of(), null);

	/**
	 * Find and validate the methods that have an annotation.
	 * @throws IllegalStateException if a method is not valid
	 */
	static OutcomeHandlers of(Class<? extends Annotation> annotation, Class<?> userClass,
			UnaryOperator<Method> invocable, ReceiverResolver receivers, Function<String, Duration> durations) {
		Map<Class<?>, Entry> entries = new LinkedHashMap<>();
		for (Method method : OnMessageHandlers.annotatedMethods(userClass, annotation)) {
			String name = "@%s method '%s' of %s".formatted(annotation.getSimpleName(), method.getName(),
					userClass.getName());
			ResolvableType result = validate(name, method, userClass, annotation == OnFailure.class);
			MessageHandler.Invoker invoker = MethodInvokers.forArguments(invocable.apply(method), userClass,
					(message, context) -> {
						RequestOutcome outcome = (RequestOutcome) message;
						return new @Nullable Object[] { outcome.request(),
								(result != null) ? outcome.result() : context, context };
					});
			MessageHandler handler = new MessageHandler(receivers.decorate(method, invoker), false,
					OnMessageHandlers.isAsynchronous(method), null, HandlerMethod.of(method, userClass, durations));
			Class<?> request = ClassUtils
				.resolvePrimitiveIfNecessary(ResolvableType.forMethodParameter(method, 0, userClass).toClass());
			Assert.state(entries.put(request, new Entry(handler, result)) == null,
					() -> "%s is not the only one for a %s; remove one of them".formatted(name, request.getName()));
		}
		return new OutcomeHandlers(entries, userClass.getClassLoader());
	}

	/**
	 * Check the signature of a method.
	 * @return the type of the parameter for the reply or the failure, if there is one
	 */
	private static @Nullable ResolvableType validate(String name, Method method, Class<?> userClass, boolean failure) {
		Class<?>[] types = ReactiveTypes.parameterTypes(method);
		int count = (types.length > 0 && types[types.length - 1] == ProcessContext.class) ? types.length - 1
				: types.length;
		Assert.state(!Modifier.isStatic(method.getModifiers()), () -> name + " must not be static");
		Assert.state(
				(count == 1 || (count == 2 && failure == (types[1] == RequestFailure.class)))
						&& types[0] != RequestFailure.class,
				() -> "%s must take the request, optionally followed by %s and a ProcessContext".formatted(name,
						failure ? "a RequestFailure" : "the reply"));
		String problem = ReactiveTypes.findSuspensionProblem(method, userClass);
		Assert.state(problem == null, () -> name + " cannot be called: " + problem);
		return (count == 2) ? ResolvableType.forMethodParameter(method, 1, userClass) : null;
	}

	/**
	 * Return the {@link OnReply} and {@link OnFailure} methods of a class.
	 */
	public static List<Method> methods(Class<?> userClass) {
		return Stream.of(OnReply.class, OnFailure.class)
			.flatMap((annotation) -> OnMessageHandlers.annotatedMethods(userClass, annotation).stream())
			.toList();
	}

	/**
	 * Return the method for a request, or {@code null} if there is none.
	 * @throws IllegalStateException if several methods match equally well
	 */
	public @Nullable Entry find(Class<?> request) {
		List<Class<?>> best = MessageTypes.mostSpecific(this.byRequest.keySet(), request);
		Assert.state(best.size() <= 1,
				() -> "The @OnReply or @OnFailure methods for %s fit a %s equally well; add one for exactly this class"
					.formatted(best, request.getName()));
		return best.isEmpty() ? null : this.byRequest.get(best.get(0));
	}

	/**
	 * Resolve the class of a stored request, or return {@code null} if no method accepts
	 * the request.
	 */
	public @Nullable Class<?> requestClass(String name) {
		return MessageTypes.resolve(this.byRequest.keySet(), name, this.classLoader);
	}

	/**
	 * A handler for the outcomes of one type of request.
	 *
	 * @param handler invokes the method with a {@link RequestOutcome}
	 * @param resultType the type of the parameter for the reply or the failure, or
	 * {@code null} if the method has none
	 */
	public record Entry(MessageHandler handler, @Nullable ResolvableType resultType) {

		/**
		 * Return whether the method takes a value of a specific type.
		 */
		public boolean needsValue() {
			return this.resultType != null && this.resultType.toClass() != Object.class
					&& this.resultType.toClass() != Void.class;
		}

	}
}
