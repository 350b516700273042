/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.annotation.Durability;
import io.processhub.simulation.Coverage.Check;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.strategy.partition.DynamicQuorum;
import io.processhub.strategy.partition.MajorityQuorum;
import io.processhub.strategy.partition.StaticQuorum;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Simulates the {@linkplain QuorumPlan recommended configuration} under overlapping
 * partitions and node losses. No partition exempts a {@code CLUSTER} or {@code STORE}
 * process from any check of its history.
 */
@Tag("integration")
@Tag("simulation")
class QuorumSimulationTests {

	private static final double MIN_PERCENT = 95;

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	int seeds() {
		return 4;
	}

	static Stream<QuorumPlan> acknowledgedChangesSurvive() {
		return Stream.of(Durability.CLUSTER, Durability.STORE)
			.flatMap((durability) -> Stream.of(QuorumPlan.staticQuorum(durability, 3),
					QuorumPlan.majority(durability, 5)));
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource
	void acknowledgedChangesSurvive(QuorumPlan plan) {
		assertStrictly(plan.toString(), plan, seeds());
	}

	@Test
	void acknowledgedChangesSurviveUnderADynamicQuorum() {
		QuorumPlan plan = QuorumPlan.dynamic(Durability.CLUSTER, 5);
		assertStrictly(plan.toString(), plan, seeds());
	}

	/**
	 * In these courses, one of five nodes is lost permanently. The working group then
	 * shrinks to two nodes. One of them crashes, before or after their separation, or
	 * shuts down after it.
	 */
	@ParameterizedTest
	@ValueSource(longs = { 1798885315, 1798923291, 1799120053 })
	void halvedWorkingGroupContinuesWithoutLossAfterAQuorumReset(long seed) {
		SimulationPlan plan = QuorumPlan.dynamic(Durability.CLUSTER, 5);
		SimulationRun.Result run = SimulationRun.of(plan.course(seed), plan);
		assertThat(run.failure()).isNull();
		assertThat(run.trace()).anyMatch((event) -> event.contains("reset of the quorum"));
	}

	/**
	 * In this course, eight nodes split into five and three, and one of the five shuts
	 * down. The other four are a majority of the remaining seven nodes.
	 */
	@Test
	void majorityKeepsItsDynamicQuorumAfterAShutdown() {
		SimulationPlan plan = churn(QuorumPlan.DYNAMIC_QUORUM);
		assertThat(SimulationRun.of(plan.course(1798942496), plan).failure()).isNull();
	}

	@Test
	void minorityWithADynamicQuorumIsFound() {
		PlantedBugTests.assertFound("I6",
				new QuorumPlan(Durability.STORE, 5, new DynamicQuorum(20, QuorumPlan.DYNAMIC_QUORUM.thresholdTime())));
	}

	static Stream<PartitionToleranceStrategy> acknowledgedChangesSurviveWhileNodesComeAndGo() {
		return Stream.of(new MajorityQuorum(3, true), QuorumPlan.DYNAMIC_QUORUM);
	}

	@ParameterizedTest(name = "{0}")
	@MethodSource
	void acknowledgedChangesSurviveWhileNodesComeAndGo(PartitionToleranceStrategy quorum) {
		assertStrictly("CLUSTER, a changing number of nodes, " + quorum.getClass().getSimpleName(), churn(quorum),
				seeds());
	}

	/**
	 * In these courses, a node crashes while messages are delayed, so that the failover
	 * is still in progress when the repair of the backups is due.
	 */
	@ParameterizedTest
	@ValueSource(longs = { 1798885027, 1798885383 })
	void slowFailoverIsNotAbortedByTheRepairOfBackups(long seed) {
		SimulationPlan plan = churn(QuorumPlan.DYNAMIC_QUORUM);
		assertThat(SimulationRun.of(plan.course(seed), plan).failure()).isNull();
	}

	/**
	 * In these courses, one node is lost permanently. During a later partition, nodes
	 * join and a second node crashes.
	 */
	@ParameterizedTest
	@ValueSource(longs = { 1798896955, 1798897212 })
	void nodesThatJoinDuringAPartitionDoNotBlockTheHealedCluster(long seed) {
		SimulationPlan plan = churn(QuorumPlan.DYNAMIC_QUORUM);
		SimulationRun.Result run = SimulationRun.of(plan.course(seed), plan);
		assertThat(run.failure()).isNull();
		assertThat(run.trace()).noneMatch((event) -> event.contains("reset of the quorum"));
	}

	/**
	 * In this course, the first connection of a joining node breaks during the handshake,
	 * and a delayed fallback frame arrives after the next handshake.
	 */
	@Test
	void nodeIsReachedAfterABrokenHandshake() {
		SimulationPlan plan = churn(QuorumPlan.DYNAMIC_QUORUM);
		assertThat(SimulationRun.of(plan.course(1798979455), plan).failure()).isNull();
	}

	@Test
	void stateIsHandedOverIfAFailoverStartsItsProcessDuringAShutdown() {
		SimulationPlan plan = QuorumPlan.majority(Durability.PERIODIC, 3);
		assertThat(SimulationRun.of(plan.course(1799090370), plan).failure()).isNull();
	}

	private static QuorumPlan churn(PartitionToleranceStrategy quorum) {
		return new QuorumPlan(Durability.CLUSTER, 3, quorum) {

			@Override
			Course course(long seed) {
				return Course.churn(seed);
			}

			@Override
			boolean hasFixedNodes() {
				return false;
			}

			@Override
			boolean isConnected() {
				return true;
			}

		};
	}

	@Test
	void remindersAndDurableMessagesSurvive() {
		assertStrictly("STORE with reminders and durable messages",
				new QuorumPlan(Durability.STORE, 3, new StaticQuorum(2, true)) {

					@Override
					boolean hasRooms() {
						return true;
					}

					@Override
					boolean hasAccounts() {
						return true;
					}

				}, seeds() / 2);
	}

	/**
	 * In this course, two of three nodes crash, and a lost record is restored while
	 * another node claims its process.
	 */
	@Test
	void failoverIsRetriedIfTheRecordIsRestoredDuringTheClaim() {
		SimulationPlan plan = QuorumPlan.staticQuorum(Durability.STORE, 3);
		assertThat(SimulationRun.of(plan.course(1798499912), plan).failure()).isNull();
	}

	/**
	 * In this course, two of three nodes crash, and only the refusal of a claim shows
	 * that its record was lost.
	 */
	@Test
	void failoverIsRetriedIfTheClaimFindsTheRecordLost() {
		SimulationPlan plan = QuorumPlan.majority(Durability.PERIODIC, 3);
		assertThat(SimulationRun.of(plan.course(1798505171), plan).failure()).isNull();
	}

	@Test
	void invariantsHoldIfNewerCallsFillTheDeduplicationTableBeforeARetry() {
		SimulationPlan plan = QuorumPlan.staticQuorum(Durability.STORE, 3);
		assertThat(SimulationRun.of(plan.course(1799498007), plan).failure()).isNull();
	}

	static void assertStrictly(String name, SimulationPlan plan, int seeds) {
		Coverage coverage = SimulationCheck.assertInvariants(name, plan, seeds);
		assertThat(List.of(Check.DURABLE, Check.RESTORED, Check.APPLIED_ONCE, Check.FRESH))
			.allSatisfy((check) -> assertThat(coverage.percent(check)).as("%s in %s", check, coverage)
				.isGreaterThanOrEqualTo(MIN_PERCENT));
	}

	@Test
	void defaultProcessContinuesFromARecentCopy() {
		QuorumPlan plan = QuorumPlan.majority(Durability.PERIODIC, 3);
		SimulationCheck.assertInvariants(plan.toString(), plan, seeds());
	}

}
