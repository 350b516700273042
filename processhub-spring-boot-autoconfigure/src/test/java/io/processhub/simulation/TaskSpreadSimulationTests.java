/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.SendOptions;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Simulates one saturated queue of computing tasks during a rolling deployment.
 */
@Tag("simulation")
class TaskSpreadSimulationTests {

	private static final int CONCURRENCY = 9;

	private static final int NODES = 3;

	private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(3);

	private final Map<SimulatedMember, Long> shutdownDeadlines = new HashMap<>();

	private final List<Run> runs = new ArrayList<>();

	private final IntSummaryStatistics usage = new IntSummaryStatistics();

	static LongStream seeds() {
		return Seeds.of(1);
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void queueUsesAllNodesAndItsLimitWhileNodesJoinAndLeave(long seed) {
		assertQueueStaysSaturated(seed, new ComputingPlan() {

			@Override
			SimulatedStore store(SimulatedWorld world) {
				return new SimulatedStore(world, 0);
			}

		});
	}

	/**
	 * The seeds are fixed, because the hub retries a failed request to the store after
	 * one second, so that several failures in a row leave the queue idle. With seed 41,
	 * the store does not confirm the commit of the submitted tasks, and one task returns
	 * just after the shutdown timeout.
	 */
	@ParameterizedTest
	@ValueSource(longs = { 1, 41 })
	void queueUsesAllNodesAndItsLimitIfTheStoreFailsOccasionally(long seed) {
		assertQueueStaysSaturated(seed, new ComputingPlan());
	}

	private void assertQueueStaysSaturated(long seed, SimulationPlan plan) {
		SimulatedWorld world = new SimulatedWorld(seed);
		SimulatedCluster cluster = new SimulatedCluster(world, plan);
		for (int i = 0; i < NODES; i++) {
			cluster.join("old" + i);
			world.run(Duration.ofSeconds(2));
		}
		List<CompletableFuture<Void>> submissions = IntStream.range(0, 400)
			.mapToObj((i) -> submit(cluster.members().get(0), new Computation(i)))
			.toList();
		world.run(Duration.ofSeconds(2));
		assertThat(submissions).allSatisfy((submission) -> assertThat(submission).isCompleted());
		assertThat(running().map(Run::member).distinct()).hasSize(NODES);
		sample(world);
		for (SimulatedMember old : cluster.upMembers()) {
			cluster.join("new" + old.index());
			world.run(Duration.ofSeconds(4));
			this.shutdownDeadlines.put(old, world.now() + SHUTDOWN_TIMEOUT.toNanos());
			cluster.leave(old);
			world.run(Duration.ofSeconds(8));
		}
		assertThat(cluster.ledger().violation()).isNull();
		assertThat(this.usage.getMax()).isEqualTo(CONCURRENCY);
		assertThat(this.usage.getAverage()).isGreaterThan(0.9 * CONCURRENCY);
		assertThat(running().map((run) -> run.member().name()).distinct()).hasSize(NODES)
			.allMatch((name) -> name.startsWith("new"));
		assertThat(this.runs).filteredOn((run) -> !wasInterrupted(run)).extracting(Run::task).doesNotHaveDuplicates();
	}

	/**
	 * Return whether a shutdown interrupted the given run. A task can return normally
	 * before the interrupt has canceled its future, and then runs again too.
	 */
	private boolean wasInterrupted(Run run) {
		long deadline = this.shutdownDeadlines.getOrDefault(run.member(), Long.MAX_VALUE);
		return run.result().isCancelled() || run.result().getNow(Long.MIN_VALUE) >= deadline;
	}

	private CompletableFuture<Void> submit(SimulatedMember member, Computation task) {
		// The hub retries an unconfirmed commit only for a task with a key
		return member.hub().submit(task, SendOptions.durable().key("task-" + task.number()));
	}

	private Stream<Run> running() {
		return this.runs.stream().filter((run) -> !run.result().isDone());
	}

	private void sample(SimulatedWorld world) {
		this.usage.accept((int) running().count());
		world.at(Duration.ofMillis(20), () -> sample(world));
	}

	/**
	 * Run a task, whose result is the time at which the task returned.
	 */
	private CompletableFuture<Long> compute(Computation task, SimulatedMember member) {
		CompletableFuture<Long> result = new CompletableFuture<>();
		this.runs.add(new Run(task, member, result));
		// Some tasks outlast the shutdown timeout
		long nanos = (task.number() % 20 == 0) ? Duration.ofSeconds(10).toNanos()
				: member.cluster().world().random(Concern.HANDLERS).nanosBetween(20_000, 2_000_000);
		member.later(nanos, () -> result.complete(member.cluster().world().now()));
		result.whenComplete((value, failure) -> {
			if (failure != null && !member.isLeaving()) {
				member.cluster()
					.ledger()
					.violated("D12", "%s was interrupted on %s, which stays".formatted(task, member.name()));
			}
		});
		return result;
	}

	record Computation(int number) {
	}

	private record Run(Computation task, SimulatedMember member, CompletableFuture<Long> result) {
	}

	private class ComputingPlan extends WorkflowsPlan {

		@Override
		List<ProcessType> workflowTypes(SimulatedMember member) {
			TaskType task = new TaskType("compute", Computation.class, HandlerMethod.NONE,
					(argument, context) -> compute((Computation) argument, member), CONCURRENCY, Duration.ZERO,
					(argument) -> "");
			return List.of(member.cluster().workflows().limits().observe(task, member).queueType(SHUTDOWN_TIMEOUT));
		}

	}

}
