/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.annotation.OnOverflow;
import io.processhub.process.ProcessLifecycle;
import io.processhub.value.StoredNames;

/**
 * The methods that clients can call on a process by name. These are the methods of all
 * interfaces that the process class implements, except for the callback interfaces of the
 * hub.
 */
final class InterfaceMethods {

	private static final List<String> FRAMEWORKS = List.of("java.", "javax.", "jakarta.", "kotlin.",
			"org.springframework.aop.", "org.springframework.beans.", "org.springframework.boot.",
			"org.springframework.context.", "org.springframework.core.");

	private static final String OWN_PACKAGE = ProcessLifecycle.class.getPackageName();

	private final Map<String, Class<?>> interfaces = new HashMap<>();

	private final ConcurrentMap<String, Target> targets = new ConcurrentHashMap<>();

	private final Class<?> userClass;

	private final ReceiverResolver receivers;

	private final Function<String, Duration> durations;

	InterfaceMethods(Class<?> userClass, ReceiverResolver receivers, Function<String, Duration> durations) {
		this.durations = durations;
		this.userClass = userClass;
		this.receivers = receivers;
		ClassUtils.getAllInterfacesForClassAsSet(userClass).forEach(this::add);
		MethodIntrospector
			.selectMethods(userClass,
					(MethodIntrospector.MetadataLookup<OnOverflow>) (method) -> AnnotatedElementUtils
						.findMergedAnnotation(method, OnOverflow.class))
			.forEach(this::check);
	}

	private void check(Method method, OnOverflow overflow) {
		String name = "@OnOverflow method %s of %s".formatted(method.getName(), this.userClass.getName());
		Method declared = ClassUtils.getInterfaceMethodIfPossible(method, this.userClass);
		Assert.state(isInterfaceMethod(method, this.userClass) && Publishers.isStream(declared.getReturnType()),
				() -> name + " must be a method of an interface that returns a Flux or a Flow.Publisher");
		Assert.state(overflow.buffer() > 0, () -> name + " must have a buffer of 1 or more");
	}

	private void add(Class<?> type) {
		if (!type.getPackageName().equals(OWN_PACKAGE)) {
			StoredNames.all(type).forEach((name) -> this.interfaces.put(name, type));
			Arrays.stream(type.getInterfaces()).forEach(this::add);
		}
	}

	/**
	 * Return whether a method of a process class implements an interface through which
	 * the process can be called.
	 */
	static boolean isInterfaceMethod(Method method, Class<?> userClass) {
		Class<?> owner = ClassUtils.getInterfaceMethodIfPossible(method, userClass).getDeclaringClass();
		return owner.isInterface() && !owner.getPackageName().equals(OWN_PACKAGE);
	}

	/**
	 * Return the methods that a client proxy sends to the process. This excludes the
	 * interfaces of the JDK and of frameworks. It also excludes default methods that the
	 * process class does not override, because those run on the caller's side.
	 */
	Stream<Method> clientMethods() {
		return this.interfaces.values()
			.stream()
			.distinct()
			.filter((type) -> FRAMEWORKS.stream().noneMatch(type.getName()::startsWith))
			.flatMap((type) -> Arrays.stream(type.getDeclaredMethods()))
			.filter((method) -> Modifier.isAbstract(method.getModifiers())
					|| (method.isDefault() && !ClassUtils.getMostSpecificMethod(method, this.userClass).isDefault()));
	}

	/**
	 * Return whether the process class implements the interface with the given name.
	 */
	boolean contains(String interfaceName) {
		return this.interfaces.containsKey(interfaceName);
	}

	/**
	 * Find the handler for an invocation.
	 * @return the handler, or {@code null} if there is no such method or the arguments do
	 * not match its parameters
	 */
	@Nullable MessageHandler find(MethodInvocation invocation) {
		Class<?> type = this.interfaces.get(invocation.interfaceName());
		if (type == null) {
			return null;
		}
		String signature = invocation.signature();
		Target target = this.targets.get(signature);
		if (target == null) {
			target = resolve(type, invocation);
			if (target == null) {
				return null;
			}
			Target other = this.targets.putIfAbsent(signature, target);
			target = (other != null) ? other : target;
		}
		target.convertArguments(invocation.arguments());
		return target.accepts(invocation.arguments()) ? target.handler() : null;
	}

	private @Nullable Target resolve(Class<?> type, MethodInvocation invocation) {
		Method method = invocation.methodOf(type);
		if (method == null) {
			return null;
		}
		Method implementation = ClassUtils.getMostSpecificMethod(method, this.userClass);
		Class<?>[] parameterTypes = ReactiveTypes.parameterTypes(method);
		ResolvableType[] declared = new ResolvableType[parameterTypes.length];
		Arrays.setAll(declared, (i) -> ResolvableType.forMethodParameter(method, i, this.userClass));
		return new Target(new MessageHandler(
				this.receivers.decorate(method, MethodInvokers.forInvocation(method, this.userClass)),
				OnMessageHandlers.isReadOnly(implementation), OnMessageHandlers.isAsynchronous(implementation),
				AnnotatedElementUtils.findMergedAnnotation(implementation, OnOverflow.class),
				HandlerMethod.of(method, this.userClass, this.durations)), parameterTypes, declared);
	}

	@Nullable Class<?> findInterface(String interfaceName) {
		return this.interfaces.get(interfaceName);
	}

	private record Target(MessageHandler handler, Class<?>[] parameterTypes, ResolvableType[] declared) {

		void convertArguments(@Nullable Object[] arguments) {
			for (int i = 0; i < Math.min(arguments.length, this.declared.length); i++) {
				arguments[i] = DeclaredCollections.convert(arguments[i], this.declared[i]);
			}
		}

		boolean accepts(@Nullable Object[] arguments) {
			if (arguments.length != this.parameterTypes.length) {
				return false;
			}
			for (int i = 0; i < arguments.length; i++) {
				if (!ClassUtils.isAssignableValue(this.parameterTypes[i], arguments[i])) {
					return false;
				}
			}
			return true;
		}

	}

}
