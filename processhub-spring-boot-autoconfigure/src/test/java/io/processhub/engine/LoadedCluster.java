/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.processhub.ProcessSpec;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.process.ProcessContext;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;

/**
 * Two members of a {@link TestCluster} with the real codec, whose handlers take time on
 * the manual clock.
 */
final class LoadedCluster {

	final TestCluster cluster = new TestCluster();

	/**
	 * Holds up the handlers of {@link Hang} until it is completed.
	 */
	final CompletableFuture<Object> provider = new CompletableFuture<>();

	/**
	 * The ids of the processes, in the order in which their handlers have begun.
	 */
	final List<String> begun = new ArrayList<>();

	private int running;

	private int mostRunning;

	LoadedCluster(int maxConcurrency) {
		this.cluster.codec = HazelcastClusterCodec.create("test", List.of(), null);
		this.cluster.typeChange = (type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(),
				MessageHandlers.forAll((instance, message, context) -> handle((Counter) instance, message, context)))
			.withPersistence(type.states())
			.withMaxConcurrency(maxConcurrency);
	}

	private Object handle(Counter counter, Object message, ProcessContext context) {
		this.begun.add(context.id());
		if (message instanceof Work work) {
			CompletableFuture<Object> done = new CompletableFuture<>();
			this.mostRunning = Math.max(this.mostRunning, ++this.running);
			this.cluster.scheduler.schedule(Duration.ofMillis(work.millis()), () -> {
				this.running--;
				done.complete(counter.handle("add"));
			});
			return done;
		}
		return (message instanceof Hang) ? this.provider : counter.handle(message);
	}

	int mostRunning() {
		return this.mostRunning;
	}

	/**
	 * Start processes on a member.
	 */
	List<String> start(Member member, int count) {
		List<String> ids = IntStream.range(0, count).mapToObj((index) -> member.name + "-" + index).toList();
		for (String id : ids) {
			this.cluster.await(member.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
			this.cluster.await(member.hub.move(id, member.hub.localNode()));
		}
		// Messages take a detour for a while after a move
		this.cluster.advance(Duration.ofSeconds(11));
		return ids;
	}

	/**
	 * Count the results of calls, by {@code ok}, {@code open} or the class of the
	 * failure.
	 */
	static Map<String, Long> outcomes(List<CompletableFuture<Object>> calls) {
		return calls.stream()
			.collect(
					Collectors
						.groupingBy(
								(call) -> !call.isDone() ? "open"
										: call
											.handle((value, failure) -> (failure != null)
													? failure.getClass().getSimpleName() : "ok")
											.join(),
								Collectors.counting()));
	}

	record Work(int millis, byte[] load) {

		Work(int millis) {
			this(millis, new byte[0]);
		}

	}

	record Hang(byte[] load) {

		Hang() {
			this(new byte[0]);
		}

	}

}
