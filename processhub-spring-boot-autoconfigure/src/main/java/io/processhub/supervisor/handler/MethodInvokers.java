/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.function.BiFunction;

import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;

import io.processhub.process.ProcessContext;

/**
 * Creates invokers for the methods of application classes, based on method handles.
 */
public final class MethodInvokers {

	private MethodInvokers() {
	}

	/**
	 * Return an invoker that calls a method with the message, and with the process
	 * context if the method has a parameter for it.
	 */
	static MessageHandler.Invoker forMessage(Method method, Class<?> userClass) {
		if (KotlinDetector.isSuspendingFunction(method)) {
			return forArguments(method, userClass, (message, context) -> new Object[] { message, context });
		}
		MethodHandle handle = unreflect(method);
		if (method.getParameterCount() == 1) {
			handle = MethodHandles.dropArguments(handle, 2, ProcessContext.class);
		}
		MethodHandle generic = handle
			.asType(MethodType.methodType(Object.class, Object.class, Object.class, ProcessContext.class));
		return (instance, message, context) -> (Object) generic.invokeExact(instance, message, context);
	}

	/**
	 * Return an invoker that calls a method with the arguments of a
	 * {@link MethodInvocation}.
	 */
	static MessageHandler.Invoker forInvocation(Method method, Class<?> userClass) {
		if (KotlinDetector.isSuspendingFunction(method)) {
			return forArguments(method, userClass, (message, context) -> ((MethodInvocation) message).arguments());
		}
		MethodHandle generic = spreading(method);
		return (instance, message, context) -> {
			Object[] arguments = ((MethodInvocation) message).arguments();
			return (Object) generic.invokeExact(instance, arguments);
		};
	}

	/**
	 * Return an invoker that derives the arguments of a method from the message and the
	 * context.
	 */
	static MessageHandler.Invoker forArguments(Method method, Class<?> userClass,
			BiFunction<Object, ProcessContext, @Nullable Object[]> arguments) {
		Invocable invocable = invocable(method, userClass);
		return (instance, message, context) -> invocable.invoke(instance, arguments.apply(message, context));
	}

	/**
	 * Prepare a method for invocation. A suspending function returns a
	 * {@link DeferredReply}.
	 */
	public static Invocable invocable(Method method, Class<?> userClass) {
		MethodHandle generic = spreading(method);
		int count = method.getParameterCount();
		if (!KotlinDetector.isSuspendingFunction(method)) {
			return (instance, arguments) -> {
				@Nullable Object[] declared = Arrays.copyOf(arguments, count);
				return (Object) generic.invokeExact(instance, declared);
			};
		}
		Class<?> replyType = ReactiveTypes.replyType(method, userClass).toClass();
		return (instance, arguments) -> CoroutineReply.of((continuation) -> {
			@Nullable Object[] all = Arrays.copyOf(arguments, count);
			all[count - 1] = continuation;
			return (Object) generic.invokeExact(instance, all);
		}, replyType);
	}

	private static MethodHandle spreading(Method method) {
		int count = method.getParameterCount();
		return unreflect(method).asType(MethodType.genericMethodType(count + 1)).asSpreader(Object[].class, count);
	}

	private static MethodHandle unreflect(Method method) {
		try {
			method.setAccessible(true);
			return MethodHandles.lookup().unreflect(method).asFixedArity();
		}
		catch (IllegalAccessException | RuntimeException ex) {
			throw new IllegalStateException("Cannot call " + method.toGenericString()
					+ "; make it public, or open its package if it is in a named module", ex);
		}
	}

	/**
	 * A method that takes as many of the given arguments as it declares.
	 */
	@FunctionalInterface
	public interface Invocable {

		@Nullable Object invoke(Object instance, @Nullable Object[] arguments) throws Throwable;

	}

}
