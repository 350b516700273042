/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.handler;

import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;

/**
 * The subscription to the reactive value that a handler has returned. Requires Reactor.
 */
public final class ReactorReply implements DeferredReply {

	private final Mono<Object> source;

	private @Nullable CompletableFuture<@Nullable Object> reply;

	private ReactorReply(Mono<Object> source) {
		this.source = source;
	}

	static DeferredReply of(Object reactive) {
		return new ReactorReply(toMono(reactive));
	}

	/**
	 * Subscribe to a {@linkplain ReactiveTypes#isReactive reactive} value, and block
	 * until it has completed.
	 */
	public static void await(Object reactive) {
		toMono(reactive).block();
	}

	/**
	 * Subscribe to a reactive value, block until it has completed, and return a value
	 * that only replays the result. The items of a multi-value type are discarded.
	 * @param type the declared type of the value
	 * @param onCheckedException called if the result is a checked exception, which is
	 * replayed instead of thrown
	 */
	public static Object awaitAndReplay(Object reactive, Class<?> type, Consumer<@Nullable Object> onResult,
			Runnable onCheckedException) {
		ReactiveAdapter adapter = adapter(ReactiveTypes.isReactive(type) ? type : reactive.getClass());
		try {
			Object result = toMono(reactive).block();
			onResult.accept(result);
			return adapter.fromPublisher(Mono.justOrEmpty(result));
		}
		catch (RuntimeException ex) {
			Throwable error = Exceptions.unwrap(ex);
			if (error instanceof RuntimeException) {
				throw ex;
			}
			if (error instanceof Error fatal) {
				throw fatal;
			}
			onCheckedException.run();
			return adapter.fromPublisher(Mono.error(error));
		}
	}

	/**
	 * Wrap a reply in the reactive type of a {@linkplain ReactiveTypes#isDeferred
	 * deferred} method. Spring AOP uses a {@code Mono} for a suspending function.
	 */
	public static Object asResultOf(Method method, Supplier<@Nullable Object> reply) {
		Mono<Object> result = Mono.defer(() -> Mono.justOrEmpty(reply.get()));
		return KotlinDetector.isSuspendingFunction(method) ? result
				: adapter(method.getReturnType()).fromPublisher(result);
	}

	private static ReactiveAdapter adapter(Class<?> type) {
		return Objects.requireNonNull(ReactiveAdapterRegistry.getSharedInstance().getAdapter(type));
	}

	private static Mono<Object> toMono(Object reactive) {
		ReactiveAdapter adapter = adapter(reactive.getClass());
		Publisher<Object> publisher = adapter.toPublisher(reactive);
		return adapter.isMultiValue() ? Mono.ignoreElements(publisher) : Mono.fromDirect(publisher);
	}

	@Override
	public CompletableFuture<@Nullable Object> start(HandlerScope scope) {
		CompletableFuture<@Nullable Object> started = this.source.contextWrite(Context.of(scope.context())).toFuture();
		this.reply = started;
		return started;
	}

	@Override
	public void cancel() {
		if (this.reply != null) {
			this.reply.cancel(false);
		}
	}

}
