/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.MethodIntrospector;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.MessageHandlerException;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.process.ProcessContext;

/**
 * The message handlers of a class with {@link OnMessage} methods, and the interface
 * methods that proxies may call.
 */
public final class OnMessageHandlers implements MessageHandlers {

	private final Class<?> userClass;

	private final String hub;

	private final String typeName;

	private final Map<Class<?>, MessageHandler> handlers;

	private final InterfaceMethods interfaceMethods;

	private final ConcurrentMap<Class<?>, MessageHandler> resolved = new ConcurrentHashMap<>();

	private final OutcomeHandlers replies;

	private final OutcomeHandlers failures;

	private OnMessageHandlers(Class<?> userClass, UnaryOperator<Method> invocable, ReceiverResolver receivers,
			Function<String, Duration> durations, String hub, String typeName, Map<Class<?>, MessageHandler> handlers) {
		this.userClass = userClass;
		this.hub = hub;
		this.typeName = typeName;
		this.handlers = handlers;
		this.interfaceMethods = new InterfaceMethods(userClass, receivers, durations);
		this.replies = OutcomeHandlers.of(OnReply.class, userClass, invocable, receivers, durations);
		this.failures = OutcomeHandlers.of(OnFailure.class, userClass, invocable, receivers, durations);
	}

	/**
	 * Find the handlers of a class whose instances are not proxies.
	 * @param userClass the application's process class
	 * @param invocable maps a method of that class to one that can be invoked on the
	 * instances
	 * @throws IllegalStateException if a handler method is invalid
	 */
	public static OnMessageHandlers of(Class<?> userClass, UnaryOperator<Method> invocable, String hub,
			String typeName) {
		return of(userClass, invocable, ReceiverResolver.INSTANCES, Duration::parse, hub, typeName);
	}

	/**
	 * Find the handlers of a class.
	 * @param userClass the application's process class
	 * @param invocable maps a method of that class to one that can be invoked on the
	 * instances, which may be proxies
	 * @param receivers selects the object on which each method is invoked
	 * @throws IllegalStateException if a handler method is invalid
	 */
	public static OnMessageHandlers of(Class<?> userClass, UnaryOperator<Method> invocable, ReceiverResolver receivers,
			Function<String, Duration> durations, String hub, String typeName) {
		Assert.notNull(userClass, "'userClass' must not be null");
		Map<Class<?>, Method> methods = new LinkedHashMap<>();
		Map<Class<?>, List<Method>> called = new LinkedHashMap<>();
		for (Method method : annotatedMethods(userClass, OnMessage.class)) {
			if (InterfaceMethods.isInterfaceMethod(method, userClass)) {
				if (takesMessage(method)) {
					called.computeIfAbsent(messageType(userClass, method), (type) -> new ArrayList<>()).add(method);
				}
				continue;
			}
			Class<?> messageType = messageType(userClass, method);
			Method other = methods.putIfAbsent(messageType, method);
			if (other != null) {
				throw invalid(userClass, method, "handles the same messages as " + describe(other)
						+ ", %s; remove one of them".formatted(messageType.getName()));
			}
		}
		called.forEach((messageType, candidates) -> {
			// An @OnMessage method of a client interface also handles plain messages of
			// its parameter type. If several such methods take the same type, none does,
			// and they can only be called through a client
			if (candidates.size() == 1) {
				methods.putIfAbsent(messageType, candidates.get(0));
			}
		});
		for (Method method : handlerMethods(userClass)) {
			String problem = ReactiveTypes.findSuspensionProblem(method, userClass);
			Assert.state(problem == null, () -> "%s cannot handle messages: %s".formatted(describe(method), problem));
			// Validate @Redelivery now, because interface methods are resolved on first
			// use
			HandlerMethod.of(method, userClass, durations);
		}
		Map<Class<?>, MessageHandler> handlers = new LinkedHashMap<>();
		methods.forEach((messageType, method) -> handlers.put(messageType, new MessageHandler(
				receivers.decorate(method, MethodInvokers.forMessage(invocable.apply(method), userClass)),
				isReadOnly(method), isAsynchronous(method), null, HandlerMethod.of(method, userClass, durations))));
		return new OnMessageHandlers(userClass, invocable, receivers, durations, hub, typeName, handlers);
	}

	public static List<Method> annotatedMethods(Class<?> userClass, Class<? extends Annotation> annotation) {
		// Sort by signature, so that error messages are deterministic
		Map<String, Method> methods = new TreeMap<>();
		MethodIntrospector
			.selectMethods(userClass,
					(MethodIntrospector.MetadataLookup<Annotation>) (method) -> AnnotatedElementUtils
						.findMergedAnnotation(method, annotation))
			.keySet()
			.forEach((method) -> methods.put(method.toGenericString(), method));
		return new ArrayList<>(methods.values());
	}

	private static boolean takesMessage(Method method) {
		Class<?>[] types = ReactiveTypes.parameterTypes(method);
		return (types.length == 1 || (types.length == 2 && types[1] == ProcessContext.class))
				&& types[0] != ProcessContext.class;
	}

	static boolean isAsynchronous(Method method) {
		return CompletionStage.class.isAssignableFrom(method.getReturnType()) || ReactiveTypes.isDeferred(method);
	}

	static boolean isReadOnly(Method method) {
		OnMessage annotation = AnnotatedElementUtils.findMergedAnnotation(method, OnMessage.class);
		return annotation != null && annotation.readOnly();
	}

	private static Class<?> messageType(Class<?> userClass, Method method) {
		if (Modifier.isStatic(method.getModifiers())) {
			throw invalid(userClass, method, "must not be static");
		}
		if (!takesMessage(method)) {
			throw invalid(userClass, method,
					("must take the message, optionally followed by a ProcessContext, and nothing else; it has %d "
							+ "parameters")
						.formatted(ReactiveTypes.parameterTypes(method).length));
		}
		Class<?> type = ResolvableType.forMethodParameter(method, 0, userClass).resolve(method.getParameterTypes()[0]);
		return ClassUtils.resolvePrimitiveIfNecessary(type);
	}

	private static IllegalStateException invalid(Class<?> userClass, Method method, String what) {
		return new IllegalStateException(
				"@OnMessage method %s of %s %s".formatted(describe(method), userClass.getName(), what));
	}

	private static String describe(Method method) {
		return method.getDeclaringClass().getSimpleName() + "." + method.getName() + "("
				+ Arrays.stream(method.getParameterTypes()).map(Class::getSimpleName).collect(Collectors.joining(", "))
				+ ")";
	}

	@Override
	public boolean overrides(Class<?> interfaceType, Method method) {
		return interfaceType.isAssignableFrom(this.userClass)
				&& !method.equals(ClassUtils.getMethod(this.userClass, method.getName(), method.getParameterTypes()));
	}

	public Class<?> userClass() {
		return this.userClass;
	}

	@Override
	public @Nullable Class<?> implemented(String name) {
		return this.interfaceMethods.findInterface(name);
	}

	/**
	 * Return the parameter types of the {@link OnMessage} methods that may change the
	 * state.
	 */
	public List<Class<?>> commandTypes() {
		return this.handlers.entrySet()
			.stream()
			.filter((entry) -> !entry.getValue().isReadOnly())
			.<Class<?>>map(Map.Entry::getKey)
			.toList();
	}

	@Override
	public OutcomeHandlers replies() {
		return this.replies;
	}

	@Override
	public OutcomeHandlers failures() {
		return this.failures;
	}

	@Override
	public List<DeclaredValue> declaredValues() {
		return handlerMethods(this.userClass).stream()
			.flatMap((method) -> DeclaredValue.of(method, this.userClass).stream())
			.toList();
	}

	/**
	 * Return the {@link OnMessage} methods of a process class, and the methods of its
	 * interfaces that clients call.
	 */
	public static List<Method> handlerMethods(Class<?> userClass) {
		Stream<Method> annotated = annotatedMethods(userClass, OnMessage.class).stream()
			.filter((method) -> !InterfaceMethods.isInterfaceMethod(method, userClass));
		return Stream
			.concat(annotated,
					new InterfaceMethods(userClass, ReceiverResolver.INSTANCES, Duration::parse).clientMethods())
			.sorted(Comparator.comparing(Method::toString))
			.toList();
	}

	@Override
	public Object unwrap(Object message) {
		if (message instanceof MethodInvocation invocation && invocation.arguments().length == 1
				&& !this.interfaceMethods.contains(invocation.interfaceName())) {
			Object argument = invocation.arguments()[0];
			return (argument != null && this.handlers.keySet().stream().anyMatch((type) -> type.isInstance(argument)))
					? argument : message;
		}
		return message;
	}

	@Override
	public MessageHandler find(String processId, Object message) {
		if (message instanceof MethodInvocation invocation) {
			return find(processId, invocation);
		}
		MessageHandler handler = this.resolved.get(message.getClass());
		return (handler != null) ? handler : resolve(processId, message.getClass());
	}

	private MessageHandler find(String processId, MethodInvocation invocation) {
		MessageHandler handler = this.interfaceMethods.find(invocation);
		if (handler == null) {
			String why = this.interfaceMethods.contains(invocation.interfaceName())
					? "there is no such method, or the arguments do not match it"
					: this.userClass.getName() + " does not implement that interface";
			throw new MessageHandlerException(this.hub, processId,
					text(processId, "cannot be called through %s: %s".formatted(invocation, why)));
		}
		return handler;
	}

	private MessageHandler resolve(String processId, Class<?> messageClass) {
		List<Class<?>> best = MessageTypes.mostSpecific(this.handlers.keySet(), messageClass);
		if (best.isEmpty()) {
			throw new MessageHandlerException(this.hub, processId,
					text(processId, "has no @OnMessage method for a %s; %s takes %s".formatted(messageClass.getName(),
							this.userClass.getName(), names(this.handlers.keySet()))));
		}
		if (best.size() > 1) {
			throw new MessageHandlerException(this.hub, processId,
					text(processId, ("has several @OnMessage methods that fit a %s equally well, for %s; add one for "
							+ "exactly this class")
						.formatted(messageClass.getName(), names(best))));
		}
		MessageHandler handler = this.handlers.get(best.get(0));
		Assert.state(handler != null, "There is a handler for each type");
		this.resolved.put(messageClass, handler);
		return handler;
	}

	/**
	 * Resolve the class of a stored message, even if the class has since moved to another
	 * package.
	 */
	@Override
	public Class<?> messageClass(String name) {
		Class<?> type = MessageTypes.resolve(this.handlers.keySet(), name, this.userClass.getClassLoader());
		if (type != null) {
			return type;
		}
		throw new IllegalArgumentException(
				"Type '%s' of hub '%s' has no @OnMessage method for a %s".formatted(this.typeName, this.hub, name));
	}

	private static String names(Iterable<Class<?>> types) {
		List<String> names = new ArrayList<>();
		types.forEach((type) -> names.add(type.getName()));
		return names.isEmpty() ? "no messages" : String.join(", ", names);
	}

	private String text(String processId, String what) {
		return "Hub '%s', process '%s' of type '%s' %s".formatted(this.hub, processId, this.typeName, what);
	}

}
