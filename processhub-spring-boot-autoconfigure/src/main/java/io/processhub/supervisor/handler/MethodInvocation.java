/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

import io.processhub.value.StoredNames;

/**
 * The message for a call of an interface method within a node, with arguments that are
 * not serialized. The interface, the method and the parameters have their
 * {@link StoredNames}.
 */
public final class MethodInvocation {

	private static final @Nullable Object[] NO_ARGUMENTS = {};

	private final String interfaceName;

	private final String method;

	private final String[] parameterTypes;

	private final @Nullable Object[] arguments;

	private final String signature;

	private final List<Class<?>> declaredExceptions;

	/**
	 * Create an invocation from names.
	 * @param interfaceName the class name of the interface
	 * @param parameterTypes the class names of the parameters
	 */
	public MethodInvocation(String interfaceName, String method, String[] parameterTypes,
			@Nullable Object[] arguments) {
		this(interfaceName, method, parameterTypes, arguments, signature(interfaceName, method, parameterTypes),
				List.of());
	}

	private MethodInvocation(String interfaceName, String method, String[] parameterTypes, @Nullable Object[] arguments,
			String signature, List<Class<?>> declaredExceptions) {
		this.interfaceName = interfaceName;
		this.method = method;
		this.parameterTypes = parameterTypes;
		this.arguments = arguments;
		this.signature = signature;
		this.declaredExceptions = declaredExceptions;
	}

	private static String signature(String interfaceName, String method, String[] parameterTypes) {
		return interfaceName + "." + method + "(" + String.join(",", parameterTypes) + ")";
	}

	/**
	 * Create the invocation of a method.
	 * @param interfaceType the interface through which the method is called
	 * @param arguments the arguments, or {@code null} for none
	 */
	public static MethodInvocation of(Class<?> interfaceType, Method method, @Nullable Object @Nullable [] arguments) {
		String interfaceName = StoredNames.of(interfaceType);
		String name = StoredNames.of(method);
		String[] parameterTypes = typeNames(method);
		return new MethodInvocation(interfaceName, name, parameterTypes, NO_ARGUMENTS,
				signature(interfaceName, name, parameterTypes), List.of(method.getExceptionTypes()))
			.with(arguments);
	}

	/**
	 * Return an invocation of the same method with other arguments.
	 * @param arguments the arguments, or {@code null} for none
	 */
	public MethodInvocation with(@Nullable Object @Nullable [] arguments) {
		return new MethodInvocation(this.interfaceName, this.method, this.parameterTypes,
				(arguments != null) ? arguments : NO_ARGUMENTS, this.signature, this.declaredExceptions);
	}

	/**
	 * Find the invoked method in an interface.
	 * @return the method, or {@code null} if the interface has none with this signature
	 */
	public @Nullable Method methodOf(Class<?> type) {
		for (Method each : type.getMethods()) {
			if (!Modifier.isStatic(each.getModifiers()) && StoredNames.all(each).contains(this.method)
					&& hasParametersOf(each)) {
				return each;
			}
		}
		return null;
	}

	private boolean hasParametersOf(Method method) {
		Class<?>[] types = ReactiveTypes.parameterTypes(method);
		return types.length == this.parameterTypes.length && IntStream.range(0, types.length)
			.allMatch((i) -> StoredNames.all(types[i]).contains(this.parameterTypes[i]));
	}

	private static String[] typeNames(Method method) {
		return Arrays.stream(ReactiveTypes.parameterTypes(method)).map(StoredNames::of).toArray(String[]::new);
	}

	public String interfaceName() {
		return this.interfaceName;
	}

	public String method() {
		return this.method;
	}

	public String[] parameterTypes() {
		return this.parameterTypes;
	}

	public @Nullable Object[] arguments() {
		return this.arguments;
	}

	/**
	 * Return the exception types that the method declares. They are only known on the
	 * node of the caller, and the list is empty elsewhere.
	 */
	public List<Class<?>> declaredExceptions() {
		return this.declaredExceptions;
	}

	String signature() {
		return this.signature;
	}

	@Override
	public String toString() {
		return this.signature;
	}

}
