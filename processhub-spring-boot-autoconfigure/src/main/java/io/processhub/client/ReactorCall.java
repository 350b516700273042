/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.client;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

import io.micrometer.observation.Observation;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.ContextView;

import org.springframework.core.ReactiveAdapterRegistry;

import io.processhub.propagation.Propagation;
import io.processhub.supervisor.handler.HandlerScope;

/**
 * The call of a client method that returns a reactive type. Each subscription sends one
 * message, with the propagated values and the observation of the subscriber's context.
 * Requires Reactor.
 *
 * @param target the process
 * @param send sends the message, and returns the future of the reply
 * @param converter converts the reply to the declared type
 * @param unwrapper returns the exception that the subscriber receives for a failure
 */
record ReactorCall(ProcessProxy.Target target, Supplier<CompletableFuture<?>> send,
		Function<@Nullable Object, @Nullable Object> converter, UnaryOperator<Throwable> unwrapper) {

	private static final String TRANSACTION_KEY = "org.springframework.transaction.reactive.TransactionContext";

	/**
	 * Return the call as a single-value reactive type.
	 */
	Object as(Class<?> type) {
		return (type == Mono.class) ? toMono()
				: Objects.requireNonNull(ReactiveAdapterRegistry.getSharedInstance().getAdapter(type))
					.fromPublisher(toMono());
	}

	Mono<Object> toMono() {
		return Mono.create((sink) -> {
			// Within a handler, both the message and the operators that follow the reply
			// belong to its process, whichever thread has subscribed
			HandlerScope scope = sink.contextView().getOrDefault(HandlerScope.class, null);
			Executor executor = (scope != null) ? scope : Runnable::run;
			executor.execute(() -> subscribe(sink, scope, executor));
		});
	}

	private void subscribe(MonoSink<Object> sink, @Nullable HandlerScope scope, Executor executor) {
		CompletableFuture<?> reply;
		try {
			rejectTransaction(sink.contextView());
			reply = inContext(this.target.propagation(), Map.of(), sink.contextView(), this.send);
		}
		catch (RuntimeException ex) {
			sink.error(ex);
			return;
		}
		if (scope != null) {
			scope.awaits(reply);
		}
		sink.onCancel(() -> reply.cancel(false));
		reply.whenComplete((value, failure) -> executor.execute(() -> {
			if (!reply.isCancelled()) {
				emit(sink, value, failure);
			}
		}));
	}

	private void emit(MonoSink<Object> sink, @Nullable Object value, @Nullable Throwable failure) {
		if (failure != null) {
			sink.error(this.unwrapper.apply(failure));
			return;
		}
		Object converted;
		try {
			converted = this.converter.apply(value);
		}
		catch (RuntimeException ex) {
			sink.error(ex);
			return;
		}
		sink.success(converted);
	}

	private void rejectTransaction(ContextView context) {
		if (this.target.isDurable() && context.stream()
			.anyMatch((entry) -> entry.getKey() instanceof Class<?> key && key.getName().equals(TRANSACTION_KEY))) {
			throw new IllegalStateException(("A durable message to process '%s' of hub '%s' cannot join a reactive "
					+ "transaction, because the process store uses JDBC. Send it after the transaction, or in a JDBC "
					+ "or JPA transaction")
				.formatted(this.target.id(), this.target.hub()));
		}
	}

	/**
	 * Return a stream that adds the context of each subscriber to the propagated values
	 * of the calling thread.
	 * @param stream creates the stream with the propagated values of the current thread
	 */
	static Flow.Publisher<Object> stream(Propagation propagation, Supplier<Flow.Publisher<Object>> stream) {
		Map<String, Object> captured = propagation.capture();
		Flow.Publisher<Object> plain = stream.get();
		return FlowAdapters.toFlowPublisher(Flux.deferContextual((context) -> FlowAdapters
			.toPublisher(context.isEmpty() ? plain : inContext(propagation, captured, context, stream))));
	}

	private static <T> T inContext(Propagation propagation, Map<String, Object> defaults, ContextView context,
			Supplier<T> action) {
		Map<String, Object> values = new HashMap<>(defaults);
		context.forEach((key, value) -> {
			if (key instanceof String name) {
				values.put(name, value);
			}
		});
		Propagation.Scope scope = propagation.open(values);
		try (scope) {
			return (values.get(HandlerScope.OBSERVATION_KEY) instanceof Observation parent) ? parent.scoped(action)
					: action.get();
		}
	}

	static boolean isNonBlockingThread() {
		return Schedulers.isInNonBlockingThread();
	}

}
