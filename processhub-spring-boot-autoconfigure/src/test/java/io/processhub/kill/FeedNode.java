/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Import;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnOverflow;
import io.processhub.annotation.Overflow;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;

/**
 * A node with a process that emits up to 1,000 numbers a second, and with subscribers.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@ImportAutoConfiguration({ ConfigurationPropertiesAutoConfiguration.class, DataSourceAutoConfiguration.class,
		ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class })
@Import(FeedNode.FeedProcess.class)
final class FeedNode {

	private static final List<Tally> tallies = new CopyOnWriteArrayList<>();

	private FeedNode() {
	}

	public static void main(String[] args) throws IOException {
		NodeConsole.serve(FeedNode.class, args, (context, request) -> CompletableFuture
			.supplyAsync(() -> handle(context.getBean(ProcessHubOperations.class), request)));
	}

	private static Object handle(ProcessHubOperations hub, String[] request) {
		return switch (request[1]) {
			case "subscribe" -> tallies.add(hub.client(Feed.class, "feed", Duration.ofMinutes(1))
				.numbers()
				.subscribeWith(new Tally(Long.parseLong(request[2]))));
			case "where" -> hub.lookup("feed").orElseThrow().node().name();
			case "heap" -> heap();
			default -> tallies.stream().map(Tally::toString).collect(Collectors.joining(";"));
		};
	}

	private static long heap() {
		System.gc();
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

	interface Feed {

		@OnOverflow(value = Overflow.LATEST, buffer = 2048)
		Flux<Long> numbers();

	}

	@HubProcess(value = "feed", onDemand = "feed", durable = Durability.CLUSTER)
	static class FeedProcess implements Feed, ProcessLifecycle {

		private static final Duration INTERVAL = Duration.ofMillis(10);

		private static final int MAX_ITEMS_PER_ROUND = 200;

		private final Sinks.Many<Long> numbers = Sinks.many().multicast().directBestEffort();

		private transient long emittedUntil;

		@ProcessState
		private long count;

		@Override
		public void started(ProcessContext context) {
			this.emittedUntil = System.currentTimeMillis();
			context.scheduleAtFixedRate(INTERVAL, INTERVAL, "emit");
		}

		@OnMessage
		void emit(String tick) {
			long now = System.currentTimeMillis();
			// Limit the catch-up. On a machine that cannot keep the rate, each round
			// would otherwise take longer than the one before, and no round would end in
			// time
			this.emittedUntil = Math.max(this.emittedUntil, now - MAX_ITEMS_PER_ROUND);
			for (; this.emittedUntil < now; this.emittedUntil++) {
				this.numbers.tryEmitNext(++this.count);
			}
		}

		@Override
		public Flux<Long> numbers() {
			return this.numbers.asFlux();
		}

	}

	/**
	 * Asks for one number at a time, as a web framework does, and counts what comes.
	 */
	private static final class Tally extends BaseSubscriber<Long> {

		private final Executor pause;

		private long got;

		private long missed;

		private long disordered;

		private long last;

		Tally(long pauseMillis) {
			this.pause = (pauseMillis > 0)
					? CompletableFuture.delayedExecutor(pauseMillis, TimeUnit.MILLISECONDS, Runnable::run)
					: Runnable::run;
		}

		@Override
		protected void hookOnSubscribe(Subscription subscription) {
			request(1);
		}

		@Override
		protected synchronized void hookOnNext(Long number) {
			this.missed += (this.got > 0 && number > this.last) ? number - this.last - 1 : 0;
			this.disordered += (number <= this.last) ? 1 : 0;
			this.last = number;
			this.got++;
			this.pause.execute(() -> request(1));
		}

		@Override
		public synchronized String toString() {
			return "%d,%d,%d,%d,%b".formatted(this.got, this.missed, this.disordered, this.last, isDisposed());
		}

	}

}
