/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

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

	private final List<Run> runs = new ArrayList<>();

	private final IntSummaryStatistics usage = new IntSummaryStatistics();

	static LongStream seeds() {
		return LongStream.rangeClosed(1, Integer.getInteger("simulation.seeds", 1));
	}

	@ParameterizedTest
	@MethodSource("seeds")
	void queueUsesAllNodesAndItsLimitWhileNodesJoinAndLeave(long seed) {
		SimulatedWorld world = new SimulatedWorld(seed);
		SimulatedCluster cluster = new SimulatedCluster(world, new ComputingPlan());
		for (int i = 0; i < NODES; i++) {
			cluster.join("old" + i);
			world.run(Duration.ofSeconds(2));
		}
		IntStream.range(0, 400).forEach((i) -> cluster.members().get(0).hub().submit(new Computation(i)));
		world.run(Duration.ofSeconds(2));
		assertThat(running().map(Run::member).distinct()).hasSize(NODES);
		sample(world);
		for (SimulatedMember old : cluster.upMembers()) {
			cluster.join("new" + old.index());
			world.run(Duration.ofSeconds(4));
			cluster.leave(old);
			world.run(Duration.ofSeconds(8));
		}
		assertThat(cluster.ledger().violation()).isNull();
		assertThat(this.usage.getMax()).isEqualTo(CONCURRENCY);
		assertThat(this.usage.getAverage()).isGreaterThan(0.9 * CONCURRENCY);
		assertThat(running().map((run) -> run.member().name()).distinct()).hasSize(NODES)
			.allMatch((name) -> name.startsWith("new"));
		assertThat(this.runs).filteredOn((run) -> !run.result().isCancelled())
			.extracting(Run::task)
			.doesNotHaveDuplicates();
	}

	private Stream<Run> running() {
		return this.runs.stream().filter((run) -> !run.result().isDone());
	}

	private void sample(SimulatedWorld world) {
		this.usage.accept((int) running().count());
		world.at(Duration.ofMillis(20), () -> sample(world));
	}

	private CompletableFuture<Integer> compute(Computation task, SimulatedMember member) {
		CompletableFuture<Integer> result = new CompletableFuture<>();
		this.runs.add(new Run(task, member, result));
		// Some tasks outlast the shutdown timeout
		long nanos = (task.number() % 20 == 0) ? Duration.ofSeconds(10).toNanos()
				: member.cluster().world().random(Concern.HANDLERS).nanosBetween(20_000, 2_000_000);
		member.later(nanos, () -> result.complete(0));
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

	private record Run(Computation task, SimulatedMember member, CompletableFuture<Integer> result) {
	}

	private final class ComputingPlan extends WorkflowsPlan {

		@Override
		List<ProcessType> workflowTypes(SimulatedMember member) {
			TaskType task = new TaskType("compute", Computation.class, HandlerMethod.NONE,
					(argument, context) -> compute((Computation) argument, member), CONCURRENCY, Duration.ZERO,
					(argument) -> "");
			return List.of(queueType(member.cluster().workflows().limits().observe(task, member)));
		}

	}

}
