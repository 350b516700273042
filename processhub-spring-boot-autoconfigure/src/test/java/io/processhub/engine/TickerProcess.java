/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;

import org.jspecify.annotations.Nullable;
import org.reactivestreams.FlowAdapters;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

import io.processhub.RestartPolicy;
import io.processhub.StopReason;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnOverflow;
import io.processhub.annotation.Overflow;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.OnMessageHandlers;

/**
 * The {@link Ticker} of a {@link TestCluster}.
 */
final class TickerProcess implements Ticker, HandoverAware<Long>, ProcessLifecycle {

	private final Sinks.Many<Long> counts = Sinks.many().multicast().directBestEffort();

	private final Seen seen;

	private @Nullable ProcessContext context;

	private long count;

	private TickerProcess(Seen seen) {
		this.seen = seen;
	}

	/**
	 * Let the processes be tickers on the members that join from now on.
	 * @return what they note
	 */
	static Seen runIn(TestCluster cluster) {
		Seen seen = new Seen();
		cluster.typeChange = (type) -> new ProcessType(type.name(), RestartPolicy.PERMANENT, null, null,
				() -> new TickerProcess(seen),
				OnMessageHandlers.of(TickerProcess.class, UnaryOperator.identity(), "test", type.name()))
			.withPersistence(type.states())
			.withOnDemand(type.onDemand());
		return seen;
	}

	@Override
	public void started(ProcessContext context) {
		this.context = context;
	}

	@Override
	public void stopping(StopReason reason) {
		// As tidy code does, which must not end the stream of a process that moves
		this.counts.tryEmitComplete();
	}

	@Override
	public CompletableFuture<Long> tick(int times) {
		for (int i = 0; i < times; i++) {
			this.counts.tryEmitNext(++this.count);
		}
		return CompletableFuture.completedFuture(this.count);
	}

	@OnMessage
	void tickAndCrash(String message) {
		tick(1);
		throw new IllegalStateException("Told to crash");
	}

	@Override
	public CompletableFuture<Long> tickAndWait() {
		tick(1);
		return Objects.requireNonNull(this.context).callCancelled().thenApply((cancelled) -> {
			this.seen.cancelledCalls++;
			return this.count;
		});
	}

	@Override
	public Flux<Long> latest() {
		return live();
	}

	@Override
	@OnOverflow(value = Overflow.ERROR, buffer = 4)
	public Flux<Long> strict() {
		return live();
	}

	private Flux<Long> live() {
		return this.counts.asFlux().doOnSubscribe((each) -> {
			this.seen.sources++;
			this.seen.subscriptions++;
		}).doFinally((end) -> this.seen.sources--);
	}

	@Override
	public Flux<Long> all() {
		Flux<Long> missed = Flux.fromStream(LongStream.rangeClosed(next(), this.count).boxed());
		return Flux.mergeSequential(missed, live().onBackpressureBuffer());
	}

	@Override
	public Flux<Long> replayed() {
		return live().startWith(Flux.fromStream(LongStream.rangeClosed(next(), this.count).boxed()));
	}

	@Override
	public Flow.Publisher<Long> upTo(long last) {
		return FlowAdapters.toFlowPublisher(
				Flux.fromStream(LongStream.rangeClosed(next(), last).boxed()).doOnNext((each) -> this.seen.made++));
	}

	private long next() {
		return Objects.requireNonNull(this.context).lastItem(Long.class).orElse(0L) + 1;
	}

	@Override
	public Long handoverState() {
		return this.count;
	}

	@Override
	public void restoreState(Long state) {
		this.count = state;
	}

	/**
	 * What tickers note.
	 */
	static final class Seen {

		/**
		 * How many subscriptions to live counts are open.
		 */
		int sources;

		/**
		 * How many there have been.
		 */
		int subscriptions;

		/**
		 * How many numbers were made.
		 */
		long made;

		int cancelledCalls;

	}

}
