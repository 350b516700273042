/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests saturated queues that move to a joining node, while that node has not heard from
 * one of the nodes that run their tasks.
 */
@Tag("integration")
@Tag("simulation")
class UnannouncedWorkerTests {

	private static final int QUEUES = 20;

	private static final int CONCURRENCY = 2;

	private final SimulatedWorld world = new SimulatedWorld(1);

	private final SimulatedCluster cluster = new SimulatedCluster(this.world, new EndlessTasksPlan());

	private final List<CompletableFuture<Integer>> attempts = new ArrayList<>();

	@BeforeEach
	void saturateQueues() {
		SimulatedMember first = this.cluster.join("first");
		this.cluster.join("worker");
		this.world.run(Duration.ofSeconds(5));
		IntStream.range(0, 10 * QUEUES).forEach((i) -> first.hub().submit(new Job("key-" + i % QUEUES)));
		this.world.run(Duration.ofSeconds(5));
		assertThat(this.attempts).hasSize(QUEUES * CONCURRENCY);
	}

	@Test
	void queueKeepsItsConcurrencyIfAnnouncementsAreLost() {
		List<CompletableFuture<Integer>> running = takeAttempts();
		this.cluster.join("joining");
		loseMessages((kind) -> true, Duration.ofSeconds(5));
		this.world.run(Duration.ofSeconds(15));
		assertThat(this.attempts).isEmpty();
		running.forEach((attempt) -> attempt.complete(0));
		this.world.run(Duration.ofSeconds(3));
		assertThat(this.attempts).hasSameSizeAs(running);
	}

	@Test
	void queueStopsWaitingForASilentMemberAndCountsItsAttemptsOnceItReplies() {
		takeAttempts();
		this.cluster.join("joining");
		loseMessages((kind) -> true, Duration.ofMinutes(2));
		assertThat(this.attempts).isNotEmpty();
		loseMessages((kind) -> kind.contains("GRANT"), Duration.ofSeconds(20));
		this.world.run(Duration.ofSeconds(10));
		takeAttempts().forEach((attempt) -> attempt.complete(0));
		this.world.run(Duration.ofSeconds(3));
		assertThat(this.attempts).isEmpty();
	}

	@Test
	void queueDoesNotWaitForAMemberThatNoNodeHasHeardFrom() {
		this.cluster.network().drop((from, to, kind) -> from.name().equals("booting") || to.name().equals("booting"));
		this.cluster.join("booting");
		SimulatedMember joining = this.cluster.join("joining");
		this.world.run(Duration.ofSeconds(8));
		takeAttempts().forEach((attempt) -> attempt.complete(0));
		this.world.run(Duration.ofSeconds(3));
		assertThat(joining.hub().nodes()).hasSize(3);
		assertThat(this.attempts).hasSize(QUEUES * CONCURRENCY);
	}

	private List<CompletableFuture<Integer>> takeAttempts() {
		List<CompletableFuture<Integer>> taken = List.copyOf(this.attempts);
		this.attempts.clear();
		return taken;
	}

	private void loseMessages(Predicate<String> kinds, Duration duration) {
		Set<String> ends = Set.of("worker", "joining");
		this.cluster.network()
			.drop((from, to, kind) -> ends.contains(from.name()) && ends.contains(to.name()) && kinds.test(kind));
		this.world.run(duration);
		this.cluster.network().drop(SimulatedNetwork.MessageFilter.NONE);
	}

	private CompletableFuture<Integer> start() {
		CompletableFuture<Integer> attempt = new CompletableFuture<>();
		this.attempts.add(attempt);
		return attempt;
	}

	record Job(String key) {
	}

	private final class EndlessTasksPlan extends WorkflowsPlan {

		@Override
		SimulatedStore store(SimulatedWorld world) {
			return new SimulatedStore(world, 0);
		}

		@Override
		List<ProcessType> workflowTypes(SimulatedMember member) {
			return List.of(queueType(new TaskType("job", Job.class, HandlerMethod.NONE, (job, context) -> start(),
					CONCURRENCY, Duration.ZERO, (job) -> ((Job) job).key())));
		}

	}

}
