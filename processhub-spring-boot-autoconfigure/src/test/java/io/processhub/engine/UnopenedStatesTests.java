/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.ProcessSpec;
import io.processhub.ProcessUnavailableException;
import io.processhub.StartOptions;
import io.processhub.StateProblems;
import io.processhub.annotation.Durability;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;
import io.processhub.strategy.distribution.LoadBalanced;
import io.processhub.strategy.migration.HotSwap;
import io.processhub.strategy.redundancy.Replication;
import io.processhub.supervisor.SupervisorSettings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for processes whose states not all nodes can open, as while a new version of an
 * application is rolled out.
 */
@ExtendWith(OutputCaptureExtension.class)
class UnopenedStatesTests {

	private static final int COUNT = 30;

	private static final Duration LONG = Duration.ofMinutes(2);

	private final TestCluster cluster = new TestCluster();

	/**
	 * The members that can open no state but that of instances which have counted
	 * nothing.
	 */
	private final Set<String> unable = new HashSet<>();

	private Member first;

	private void start() {
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void restoreState(Long state) {
				if (state > 0 && UnopenedStatesTests.this.unable.contains(member.name)) {
					throw new IllegalArgumentException("No such state on " + member.name);
				}
				super.restoreState(state);
			}

		};
		this.first = this.cluster.join("m1");
		this.cluster.await(this.first.hub.start(
				IntStream.range(0, COUNT).mapToObj((i) -> ProcessSpec.of("p" + i, TestCluster.TYPE)).toList(),
				StartOptions.defaults()));
		countOn(this.first);
	}

	private void countOn(Member member) {
		IntStream.range(0, COUNT).forEach((i) -> this.cluster.await(member.hub.call("p" + i, "add")));
	}

	private void assertCounts(Member member, long count) {
		assertThat(IntStream.range(0, COUNT)).allSatisfy(
				(i) -> assertThat(this.cluster.<Object>await(member.hub.call("p" + i, "get"))).isEqualTo(count));
	}

	private Member joinUnable(String name) {
		this.unable.add(name);
		return this.cluster.join(name);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void processesStayWhereTheirStatesCanBeOpened(boolean hotSwap, CapturedOutput output) {
		if (hotSwap) {
			this.cluster.migration = new HotSwap(true, Duration.ofSeconds(5), true, Duration.ofSeconds(3),
					Duration.ofSeconds(10));
		}
		start();
		Member second = joinUnable("m2");
		this.cluster.advance(Duration.ofSeconds(20));
		int made = this.cluster.made;
		this.cluster.advance(LONG);
		assertThat(second.parts().supervisor().ids()).isEmpty();
		assertThat(this.cluster.made).isEqualTo(made).isLessThan(3 * COUNT);
		countOn(second);
		assertCounts(second, 2);
		assertThat(lines(output, (line) -> line.contains("No such state on m2"))).isBetween(1L, 2L);
		assertThat(output).doesNotContain("crashed");
		assertThat(this.cluster.directory().values()).allSatisfy((record) -> {
			assertThat(record.node()).isEqualTo(this.first.hub.localNode().id());
			assertThat(record.restarts()).isZero();
		});
	}

	private static long lines(CapturedOutput output, Predicate<String> which) {
		return output.getAll().lines().filter(which).count();
	}

	@Test
	void drainFailsAndStatesAreReportedWhileTheNodeThatCannotReadThemIsThere() {
		start();
		Member second = joinUnable("m2");
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> this.cluster.await(this.first.hub.drain()))
			.withMessageContaining("keeps 30 processes")
			.withMessageContaining("No such state on m2");
		assertThat(this.first.hub.stateProblems().unreadable()).isEqualTo(COUNT);
		assertThat(this.first.hub.stateProblems().reasons()).hasSize(StateProblems.MAX_REASONS);
		this.cluster.leave(second);
		assertThat(this.first.hub.stateProblems()).isEqualTo(StateProblems.NONE);
	}

	@Test
	void nodeThatLeavesFindsTheOneThatCanGoOn() {
		start();
		Member second = joinUnable("m2");
		Member third = this.cluster.join("m3");
		this.cluster.advance(Duration.ofSeconds(20));
		this.cluster.leave(this.first);
		assertThat(second.parts().supervisor().ids()).isEmpty();
		assertThat(third.parts().supervisor().ids()).hasSize(COUNT);
		assertCounts(second, 1);
	}

	@Test
	void nodeThatLeavesFindsTheOneThatCanGoOnWhereProcessesHaveReplicas() {
		this.cluster.redundancy = new Replication(2, ReplicationModel.ACTIVE_PASSIVE, RedundancySignal.NONE);
		start();
		Member second = joinUnable("m2");
		this.cluster.join("m3");
		this.cluster.join("m4");
		this.cluster.advance(Duration.ofSeconds(20));
		long from = this.cluster.scheduler.nanoTime();
		this.cluster.leave(this.first);
		assertThat(Duration.ofNanos(this.cluster.scheduler.nanoTime() - from)).isLessThan(Duration.ofSeconds(2));
		assertCounts(second, 1);
	}

	@Test
	void noNodeHasTwoInstancesOfAProcessThatWasPassedOn() {
		this.cluster.redundancy = new Replication(2, ReplicationModel.ACTIVE_PASSIVE, RedundancySignal.NONE);
		start();
		joinUnable("m2");
		Member third = joinUnable("m3");
		this.cluster.advance(Duration.ofSeconds(20));
		this.cluster.leave(this.first);
		this.cluster.advance(Duration.ofSeconds(20));
		assertNoneTwice();
		this.cluster.join("m4");
		this.cluster.advance(Duration.ofSeconds(20));
		assertNoneTwice();
		assertCounts(third, 1);
	}

	private void assertNoneTwice() {
		assertThat(this.cluster.directory().values()).extracting((record) -> record.process() + " on " + record.node())
			.doesNotHaveDuplicates();
	}

	@Test
	void nodeThatLeavesSaysWhatNobodyCanGoOnWith(CapturedOutput output) {
		start();
		Member second = joinUnable("m2");
		this.cluster.advance(Duration.ofSeconds(20));
		this.cluster.leave(this.first);
		assertThat(lines(output, (line) -> line.contains("ERROR") && line.contains("stops 30 processes on")
				&& line.contains("No such state on m2")))
			.isEqualTo(1);
		this.cluster.advance(LONG);
		assertThat(second.parts().supervisor().ids()).isEmpty();
		assertThat(lines(output, (line) -> line.contains("ERROR"))).isLessThan(5);
		assertThat(second.hub.call("p1", "get").toCompletableFuture()).failsWithin(Duration.ZERO)
			.withThrowableOfType(ExecutionException.class)
			.withCauseInstanceOf(ProcessUnavailableException.class)
			.withMessageContaining("No such state on m2");
		this.cluster.await(second.hub.rebalance());
		assertThat(second.hub.call("p1", "get").toCompletableFuture()).failsWithin(Duration.ZERO)
			.withThrowableOfType(ExecutionException.class)
			.withMessageContaining("No such state on m2");
		Member third = this.cluster.join("m3");
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(third.parts().supervisor().ids()).hasSize(COUNT);
		assertCounts(second, 1);
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void rebalanceStartsProcessesThatWaitOnceTheirStateCanBeRead(Durability durability) {
		this.cluster.durability = durability;
		start();
		Member second = joinUnable("m2");
		this.cluster.advance(Duration.ofSeconds(20));
		this.cluster.leave(this.first);
		this.cluster.advance(LONG);
		assertThat(second.hub.stateProblems().unreadable()).isEqualTo(COUNT);
		this.unable.clear();
		this.cluster.await(second.hub.rebalance());
		assertThat(second.hub.stateProblems()).isEqualTo(StateProblems.NONE);
		assertCounts(second, 1);
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void stateThatRestartsCannotRestoreIsReportedUntilOneDoes(Durability durability) {
		crashUnableToRestore(durability);
		for (int i = 0; i < 5; i++) {
			this.cluster.advance(Duration.ofMillis(50));
			assertThat(this.first.hub.stateProblems().unreadable()).isOne();
			assertThat(this.first.hub.stateProblems().reasons().get("p1")).contains("No such state on m1");
		}
		this.unable.clear();
		this.cluster.advance(LONG);
		assertThat(this.first.hub.stateProblems()).isEqualTo(StateProblems.NONE);
		assertCounts(this.first, 1);
	}

	@Test
	void stateThatRestartsCannotRestoreIsNotReportedAfterAStop() {
		crashUnableToRestore(Durability.STORE);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.first.hub.stateProblems().unreadable()).isOne();
		this.cluster.await(this.first.hub.stop("p1"));
		assertThat(this.first.hub.stateProblems()).isEqualTo(StateProblems.NONE);
	}

	private void crashUnableToRestore(Durability durability) {
		this.cluster.durability = durability;
		this.cluster.backoff = SupervisorSettings.defaults().backoff();
		start();
		this.unable.add("m1");
		this.first.hub.send("p1", "crash");
	}

	@Test
	void nothingIsKeptOfProcessesThatWereStopped() {
		this.cluster.distribution = () -> new LoadBalanced(Duration.ofSeconds(10), 3, 0.5);
		start();
		joinUnable("m2");
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> this.cluster.await(this.first.hub.rebalance()))
			.withMessageContaining("No such state on m2");
		assertThat(this.first.parts().unopened().hasNoRefusals()).isFalse();
		IntStream.range(0, COUNT).forEach((i) -> this.cluster.await(this.first.hub.stop("p" + i)));
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(this.first.parts().unopened().hasNoRefusals()).isTrue();
	}

	@Test
	void processesMoveOnceTheirNodeWasRestartedWithClassesThatFit() {
		start();
		Member second = joinUnable("m2");
		this.cluster.advance(Duration.ofSeconds(20));
		this.cluster.leave(second);
		Member third = this.cluster.join("m3");
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(third.parts().supervisor().ids()).isNotEmpty();
		assertCounts(third, 1);
	}

}
