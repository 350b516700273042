/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

import io.processhub.ProcessCallException;
import io.processhub.ProcessHubException;
import io.processhub.logging.EscapingLog;
import io.processhub.propagation.Propagation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.DeclaredCollections;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.supervisor.handler.Publishers;
import io.processhub.supervisor.handler.ReactiveTypes;
import io.processhub.work.WorkerFuture;

/**
 * The invocation handler of a JDK proxy that turns each method invocation on an interface
 * into a message to one process.
 */
public final class ProcessProxy implements InvocationHandler {

	private static final Log logger = EscapingLog.of(ProcessProxy.class);

	private static final List<String> STREAMS = List.of("java.util.concurrent.Flow$Publisher",
			"org.reactivestreams.Publisher", "java.util.stream.BaseStream", "java.util.Iterator");

	/**
	 * Caches for each interface the reason why it cannot be used for a client, or an
	 * empty string if it can.
	 */
	private static final ClassValue<String> PROBLEMS = new ClassValue<>() {

		@Override
		protected String computeValue(Class<?> type) {
			return findUnsupportedMethod(type);
		}

	};

	/**
	 * Caches the metadata of the invoked methods of each interface.
	 */
	private static final ClassValue<ConcurrentMap<Method, MethodMetadata>> METHOD_METADATA = new ClassValue<>() {

		@Override
		protected ConcurrentMap<Method, MethodMetadata> computeValue(Class<?> type) {
			return new ConcurrentHashMap<>();
		}

	};

	private final Class<?> type;

	private final Target target;

	private final Mode mode;

	private ProcessProxy(Class<?> type, Target target, Mode mode) {
		this.type = type;
		this.target = target;
		this.mode = mode;
	}

	/**
	 * Create a proxy.
	 * @param <T> the type of the interface
	 * @param type the interface
	 * @param target the process
	 * @param mode how {@code void} methods are treated
	 * @return the proxy
	 */
	public static <T> T create(Class<T> type, Target target, Mode mode) {
		Assert.notNull(type, "'type' must not be null");
		Assert.isTrue(type.isInterface(), () -> "'type' must be an interface, but is " + type.getName());
		if (!target.isDurable()) {
			String problem = PROBLEMS.get(type);
			Assert.isTrue(problem.isEmpty(), problem);
		}
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type },
				new ProcessProxy(type, target, mode)));
	}

	/**
	 * Return the invocation handler of the given object, if it is a proxy for a process.
	 * @param value any object
	 * @return the handler, or {@code null} if the object is not such a proxy
	 */
	public static @Nullable ProcessProxy of(Object value) {
		return (Proxy.isProxyClass(value.getClass()) && Proxy.getInvocationHandler(value) instanceof ProcessProxy proxy)
				? proxy : null;
	}

	public Class<?> type() {
		return this.type;
	}

	public Target target() {
		return this.target;
	}

	public Mode mode() {
		return this.mode;
	}

	private static String findUnsupportedMethod(Class<?> type) {
		for (Method method : type.getMethods()) {
			Class<?> returned = method.getReturnType();
			String problem = ReactiveTypes.findSuspensionProblem(method, type);
			if (Modifier.isAbstract(method.getModifiers()) && problem != null) {
				return "%s cannot be called through %s: %s".formatted(method.getName(), type.getName(), problem);
			}
			if (Modifier.isAbstract(method.getModifiers()) && Future.class.isAssignableFrom(returned)
					&& returned != CompletableFuture.class) {
				return "%s cannot be called through %s: it must return a CompletableFuture, not a %s"
					.formatted(method.getName(), type.getName(), returned.getSimpleName());
			}
			if (Modifier.isAbstract(method.getModifiers()) && isStream(returned) && !Publishers.isStream(returned)
					&& !ReactiveTypes.isSingle(returned)) {
				return ("%s cannot be called through %s, because a %s cannot be sent: it must return a value, a "
						+ "CompletableFuture, a Mono, a Flux or a Flow.Publisher")
					.formatted(method.getName(), type.getName(), returned.getSimpleName());
			}
		}
		return "";
	}

	private static boolean isStream(@Nullable Class<?> type) {
		return type != null && (STREAMS.contains(type.getName()) || isStream(type.getSuperclass())
				|| Arrays.stream(type.getInterfaces()).anyMatch(ProcessProxy::isStream));
	}

	@Override
	public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
			throws Throwable {
		if (method.isDefault() && !isOverridden(method)) {
			return invokeDefault(proxy, method, arguments);
		}
		if (ReflectionUtils.isObjectMethod(method)) {
			return invokeObjectMethod(proxy, method, arguments);
		}
		MethodMetadata metadata = METHOD_METADATA.get(this.type)
			.computeIfAbsent(method, (each) -> MethodMetadata.of(this.type, each));
		if (metadata.deferred()) {
			return invokeDeferred(method, metadata, arguments);
		}
		MethodInvocation message = metadata.invocation().with(arguments);
		Class<?> returned = method.getReturnType();
		if (returned == void.class && this.mode != Mode.CLIENT) {
			if (this.target.isDurable()) {
				warnIfThreadMustNotBlock(method, metadata);
			}
			this.target.send(message);
			return null;
		}
		if (returned == CompletableFuture.class || returned == CompletionStage.class) {
			return asDeclared(this.target.call(message, null), metadata.returned().getGeneric(0));
		}
		if (metadata.streams() && !this.target.isDurable()) {
			Supplier<Flow.Publisher<Object>> stream = () -> new ClientStream(this.target.stream(message),
					metadata.returned().getGeneric(0), this::unwrap);
			return Publishers.as(returned, (ReactiveTypes.REACTOR_PRESENT && returned != Flow.Publisher.class)
					? ReactorCall.stream(this.target.propagation(), stream) : stream.get());
		}
		warnIfThreadMustNotBlock(method, metadata);
		boolean fitting = returned == void.class || DeclaredCollections.needsConversion(returned);
		try {
			return DeclaredCollections.convert(this.target.call(message, fitting ? null : returned).join(),
					metadata.returned());
		}
		catch (CompletionException ex) {
			throw withCallerStack(throwableFor(unwrap(ex), ex, method));
		}
	}

	/**
	 * Invoke a method that suspends or returns a single-value reactive type. A method
	 * without a value is the equivalent of a {@code void} method.
	 */
	private @Nullable Object invokeDeferred(Method method, MethodMetadata metadata,
			@Nullable Object @Nullable [] arguments) {
		MethodInvocation template = metadata.invocation();
		int count = template.parameterTypes().length;
		@Nullable Object[] all = (arguments != null) ? arguments : new Object[0];
		Class<?> replyType = metadata.returned().toClass();
		boolean empty = replyType == Void.class;
		Class<?> expected = (empty || DeclaredCollections.needsConversion(replyType)) ? null : replyType;
		ReactorCall call = new ReactorCall(this.target, () -> {
			MethodInvocation message = template.with(Arrays.copyOf(all, count));
			return (empty && this.mode != Mode.CLIENT) ? this.target.sendAsync(message)
					: this.target.call(message, expected);
		}, (value) -> empty ? null : DeclaredCollections.convert(value, metadata.returned()), this::unwrapDeferred);
		if (!KotlinDetector.isSuspendingFunction(method)) {
			return call.as(method.getReturnType());
		}
		return SuspendingCalls.await(call, empty, Objects.requireNonNull(all[count]));
	}

	/**
	 * Like {@link #unwrap}, except that a {@link CancellationException} of the process
	 * stays wrapped, because a coroutine would take it for its own cancellation and end
	 * silently.
	 */
	private Throwable unwrapDeferred(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		Throwable thrown = unwrap(cause);
		return (thrown instanceof CancellationException) ? cause : thrown;
	}

	private void warnIfThreadMustNotBlock(Method method, MethodMetadata metadata) {
		if (ReactiveTypes.REACTOR_PRESENT && ReactorCall.isNonBlockingThread()
				&& metadata.warned().compareAndSet(false, true)) {
			logger.warn(("%s.%s blocks the non-blocking thread '%s', which delays all other requests on that thread. "
					+ "Let the method return a Mono or a CompletableFuture, make it a suspending function, or call it "
					+ "on Schedulers.boundedElastic(). This is logged once for each method")
				.formatted(this.type.getName(), method.getName(), Thread.currentThread().getName()));
		}
	}

	private CompletableFuture<?> asDeclared(CompletableFuture<@Nullable Object> reply, ResolvableType type) {
		CompletableFuture<?> declared = reply
			.exceptionallyCompose((failure) -> CompletableFuture.failedFuture(unwrap(failure)))
			.thenApply((value) -> DeclaredCollections.convert(value, type));
		if (declared instanceof WorkerFuture<?> future) {
			future.propagateCancellationTo(reply);
		}
		return declared;
	}

	/**
	 * Return the exception to throw from a proxy method. This is normally the exception
	 * of the process. A proxy cannot throw a checked exception that the method does not
	 * declare, so in that case the wrapping {@link ProcessHubException} is returned.
	 */
	private static Throwable throwableFor(Throwable thrown, Throwable failure, Method method) {
		boolean checked = !(thrown instanceof RuntimeException) && !(thrown instanceof Error);
		boolean declared = Arrays.stream(method.getExceptionTypes()).anyMatch((type) -> type.isInstance(thrown));
		return (checked && !declared && failure.getCause() instanceof ProcessHubException known) ? known : thrown;
	}

	/**
	 * Append the stack trace of the caller to an exception from another thread, unless
	 * the exception already contains it.
	 */
	private static Throwable withCallerStack(Throwable thrown) {
		StackTraceElement[] originalStack = thrown.getStackTrace();
		if (Arrays.stream(originalStack)
			.noneMatch((line) -> line.getClassName().equals(ProcessProxy.class.getName()))) {
			thrown.setStackTrace(Stream.of(originalStack, new Throwable().getStackTrace())
				.flatMap(Arrays::stream)
				.toArray(StackTraceElement[]::new));
		}
		return thrown;
	}

	/**
	 * Return the exception that the caller should see. This is the exception that the
	 * process threw, without the wrapping {@link ProcessCallException}. An {@link Error}
	 * stays wrapped, because it would look like a problem of the calling JVM.
	 */
	private Throwable unwrap(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException && failure.getCause() != null) ? failure.getCause()
				: failure;
		if (cause instanceof ProcessCallException && cause.getCause() instanceof Exception thrown) {
			return thrown;
		}
		return (cause instanceof ProcessHubException) ? cause : failure;
	}

	/**
	 * Return whether the process class overrides the given default method of the
	 * interface. Returns {@code false} if this node does not know the process type.
	 */
	private boolean isOverridden(Method method) {
		ProcessType processType = this.target.type();
		return processType != null && processType.handlers().overrides(this.type, method);
	}

	private static @Nullable Object invokeDefault(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
			throws Throwable {
		Class<?> owner = method.getDeclaringClass();
		if (Modifier.isPublic(owner.getModifiers())) {
			return InvocationHandler.invokeDefault(proxy, method, arguments);
		}
		return MethodHandles.privateLookupIn(owner, MethodHandles.lookup())
			.unreflectSpecial(method, owner)
			.bindTo(proxy)
			.invokeWithArguments((arguments != null) ? arguments : new Object[0]);
	}

	private Object invokeObjectMethod(Object proxy, Method method, @Nullable Object @Nullable [] arguments) {
		return switch (method.getName()) {
			case "equals" -> arguments != null && arguments[0] == proxy;
			case "hashCode" -> Arrays.asList(this.type, this.target.id()).hashCode();
			default ->
				this.type.getSimpleName() + " of process '" + this.target.id() + "' in hub '" + this.target.hub() + "'";
		};
	}

	/**
	 * The metadata that all invocations of a method share.
	 *
	 * @param invocation a template for invocations, without arguments
	 * @param returned the return type, resolved against the type arguments of the
	 * interface; for a deferred method, the type of its value
	 * @param streams whether the return type is a stream
	 * @param deferred whether the method suspends or returns a single-value reactive type
	 * @param warned whether a call on a non-blocking thread has been logged
	 */
	private record MethodMetadata(MethodInvocation invocation, ResolvableType returned, boolean streams,
			boolean deferred, AtomicBoolean warned) {

		static MethodMetadata of(Class<?> type, Method method) {
			boolean deferred = ReactiveTypes.isDeferred(method);
			return new MethodMetadata(MethodInvocation.of(type, method, null),
					deferred ? ReactiveTypes.replyType(method, type) : ResolvableType.forMethodReturnType(method, type),
					Publishers.isStream(method.getReturnType()), deferred, new AtomicBoolean());
		}

	}

	/**
	 * How a proxy treats {@code void} methods. Do not rename the constants, because their
	 * names are sent between nodes.
	 */
	public enum Mode {

		/**
		 * Every method is a call that has a reply, even a {@code void} method. If the
		 * process throws an exception, the proxy rethrows it.
		 */
		CLIENT,

		/**
		 * Like {@link #CLIENT}, except that {@code void} methods are one-way messages.
		 */
		ONE_WAY

	}

	/**
	 * The process to which a proxy delivers its messages.
	 */
	public interface Target {

		String id();

		String hub();

		/**
		 * Return the address with which another node can create an equivalent proxy, or
		 * {@code null} if the proxy cannot be sent to another node.
		 */
		default @Nullable ProcessAddress address() {
			return null;
		}

		/**
		 * Return the type of the process, or {@code null} if this node does not know it.
		 */
		@Nullable ProcessType type();

		/**
		 * Call the process.
		 * @param replyType the expected type of the reply, or {@code null} for any type
		 */
		CompletableFuture<@Nullable Object> call(Object message, @Nullable Class<?> replyType);

		/**
		 * Return a publisher that invokes a streaming method once for each subscriber.
		 */
		default Flow.Publisher<Object> stream(MethodInvocation message) {
			throw new UnsupportedOperationException(message + " returns a stream: call it through a client");
		}

		/**
		 * Send a one-way message to the process.
		 */
		void send(Object message);

		/**
		 * Send a one-way message without blocking.
		 * @return a future that completes when {@link #send} would have returned
		 */
		default CompletableFuture<?> sendAsync(Object message) {
			send(message);
			return CompletableFuture.completedFuture(null);
		}

		/**
		 * Return whether one-way messages are durable, so that {@link #send} blocks.
		 */
		default boolean isDurable() {
			return false;
		}

		/**
		 * Return the propagation with which the hub captures the values of a sender.
		 */
		default Propagation propagation() {
			return Propagation.NONE;
		}

	}

}
