/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.Comparator;
import java.util.function.Function;
import java.util.stream.Stream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Simulates {@code store-quorum} under overlapping partitions, pauses, node losses and
 * failures of the database.
 */
@Tag("integration")
@Tag("simulation")
class StoreQuorumSimulationTests {

	private static final int SEEDS = 3;

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	@ParameterizedTest(name = "{0}, {1} nodes")
	@CsvSource({ "CLUSTER, 2", "CLUSTER, 3", "CLUSTER, 4", "STORE, 2", "STORE, 3" })
	void acknowledgedChangesSurvive(Durability durability, int nodes) {
		StoreQuorumPlan plan = new StoreQuorumPlan(durability, nodes);
		QuorumSimulationTests.assertStrictly(plan.toString(), plan, SEEDS);
	}

	@Test
	void invariantsHoldWithPeriodicBackups() {
		StoreQuorumPlan plan = new StoreQuorumPlan(Durability.PERIODIC, 2);
		SimulationCheck.assertInvariants(plan.toString(), plan, SEEDS);
	}

	@Test
	void acknowledgedChangesSurviveWhileNodesComeAndGo() {
		QuorumSimulationTests.assertStrictly("CLUSTER, a changing number of nodes, StoreQuorum", new ChurnPlan(),
				SEEDS);
	}

	@Test
	void callSucceedsOnceTheQuorumHasReturnedAfterAFullRestart() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.STORE, 3);
		assertThat(SimulationRun.of(plan.course(1798695601), plan).failure()).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "PERIODIC, 1798710725", "CLUSTER, 1798711897" })
	void stateOfTheWinnerSurvivesAMergeIntoAPausedNode(Durability durability, long seed) {
		SimulationPlan plan = new StoreQuorumPlan(durability, 2);
		assertThat(SimulationRun.of(plan.course(seed), plan).failure()).isNull();
	}

	@Test
	void newMemberKeepsItsQuorumIfTheOtherMemberCrashesBeforeTheDatabaseReplies() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.STORE, 2);
		assertThat(SimulationRun.of(plan.course(1798821893), plan).failure()).isNull();
	}

	@Test
	void callSucceedsAfterAFullRestartIfTheListFailsBeforeTheSecondNodeIsAdmitted() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.STORE, 2);
		assertThat(SimulationRun.of(plan.course(1799061940), plan).failure()).isNull();
	}

	@Test
	void stateSurvivesIfItsNodeReturnsFromAPauseDuringAnOutageOfTheList() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.CLUSTER, 2);
		assertThat(SimulationRun.of(plan.course(1799121786), plan).failure()).isNull();
	}

	@Test
	void memberStopsInTimeIfHeldMessagesOfAPausedMemberArrive() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.STORE, 2);
		assertThat(SimulationRun.of(plan.course(1799123418), plan).failure()).isNull();
	}

	@Test
	void listedMemberStopsInTimeIfItIsPausedDuringAPartition() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.STORE, 3);
		assertThat(SimulationRun.of(plan.course(1799136322), plan).failure()).isNull();
	}

	@Test
	void quorumReturnsWithTheDatabaseIfANodeCrashesDuringItsUnconfirmedAdmission() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.CLUSTER, 2);
		assertThat(SimulationRun.of(plan.course(1799136610), plan).failure()).isNull();
	}

	@Test
	void quorumReturnsWithTheDatabaseIfANodeCrashesAfterAnnouncingItsOwnAdmission() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.STORE, 3);
		assertThat(SimulationRun.of(plan.course(1799151819), plan).failure()).isNull();
	}

	@Test
	void memberStopsInAPartitionIfTheReplyToAnAdmissionWasLost() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.CLUSTER, 2);
		assertThat(SimulationRun.of(plan.course(1799069153), plan).failure()).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "1798821468", "1798821606" })
	void invariantsHoldIfAMemberCrashesDuringAnOutageOfTheList(long seed) {
		SimulationPlan plan = new StoreQuorumPlan(Durability.STORE, 3);
		assertThat(SimulationRun.of(plan.course(seed), plan).failure()).isNull();
	}

	@Test
	void onlyMemberKeepsItsQuorumIfACandidateCrashesAfterAnOutageOfTheList() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.CLUSTER, 3);
		assertThat(SimulationRun.of(plan.course(1799083498), plan).failure()).isNull();
	}

	@Test
	void pausedNodeWithoutTheDatabaseServesCallsOnceAnotherNodeHasAdmittedIt() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.STORE, 3);
		assertThat(SimulationRun.of(plan.course(1798897133), plan).failure()).isNull();
	}

	@Test
	void invariantsHoldIfTheOnlyMemberCannotConfirmTheListAfterAPause() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.PERIODIC, 2);
		assertThat(SimulationRun.of(plan.course(1799497618), plan).failure()).isNull();
	}

	@Test
	void excludedNodeTakesOverIfTheWinnerShutsDownBeforeTheMerge() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.STORE, 2);
		assertThat(SimulationRun.of(plan.course(1798896995), plan).failure()).isNull();
	}

	@Test
	void stateOfTheWinnerSurvivesAStartThatRanOnBothSides() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.PERIODIC, 2);
		assertThat(SimulationRun.of(plan.course(1798716023), plan).failure()).isNull();
	}

	@Test
	void stateOfTheWinnerSurvivesAPartitionRightAfterTheMerge() {
		SimulationPlan plan = new StoreQuorumPlan(Durability.PERIODIC, 2);
		assertThat(SimulationRun.of(plan.course(1798798592), plan).failure()).isNull();
	}

	@Test
	void callIsAppliedOnceIfItsHandlerOvertakesTheCaller() {
		SimulationPlan plan = callerRunsPlan();
		QuorumSimulationTests.assertStrictly(plan + ", caller runs", plan, SEEDS);
	}

	@Test
	void epochGrowsIfTheWinnerOfAPartitionMergesIntoAnExcludedNode() {
		SimulationPlan plan = callerRunsPlan();
		assertThat(SimulationRun.of(plan.course(1799072155), plan).failure()).isNull();
	}

	private static SimulationPlan callerRunsPlan() {
		return new StoreQuorumPlan(Durability.CLUSTER, 3) {

			@Override
			boolean isCallerRuns() {
				return true;
			}

		};
	}

	/**
	 * In this course, the winning side loses the record of a process while a reply of
	 * that process waits for its write.
	 */
	@Test
	void instanceWhoseRecordIsLostReleasesNoUnsavedReply() {
		SimulationPlan plan = new ChurnPlan();
		assertThat(SimulationRun.of(plan.course(1798584148), plan).failure()).isNull();
	}

	@Test
	void acknowledgedChangesSurviveAPauseOfTheWinner() {
		QuorumSimulationTests.assertStrictly("CLUSTER, a long pause in a partition, StoreQuorum",
				new FrozenSidePlan(SimulatedMemberList::new), SEEDS);
	}

	@Test
	void listThatIsReplacedWithoutComparisonIsFound() {
		PlantedBugTests.assertFound("D9", new FrozenSidePlan((cluster) -> new SimulatedMemberList(cluster) {

			@Override
			long latency() {
				// Both sides read the list before one has replaced it
				return 10 * super.latency();
			}

			@Override
			public boolean replace(long expected, long version, String members) {
				return super.replace(read().version(), version, members);
			}

		}));
	}

	@Test
	void heartbeatThatIgnoresTheVersionIsFound() {
		PlantedBugTests.assertFound("I6", new FrozenSidePlan((cluster) -> new SimulatedMemberList(cluster) {

			@Override
			public boolean heartbeat(long version) {
				return super.heartbeat(read().version());
			}

		}));
	}

	@Test
	void excludedNodeThatContinuesFromItsOlderCopyIsFound() {
		PlantedBugTests.assertFound("D9", new FrozenSidePlan((cluster) -> new SimulatedMemberList(cluster) {

			@Override
			public boolean replace(long expected, long version, String members) {
				return super.replace(expected, version,
						members.replaceAll("\nin-sync .*", "").replaceAll("member (.*)", "$0\nin-sync $1"));
			}

		}));
	}

	/**
	 * Two nodes are partitioned, and one of them then pauses for longer than the list
	 * takes to expire.
	 */
	static class FrozenSidePlan extends StoreQuorumPlan {

		private final Function<SimulatedCluster, SimulatedMemberList> memberList;

		FrozenSidePlan(Function<SimulatedCluster, SimulatedMemberList> memberList) {
			super(Durability.CLUSTER, 2);
			this.memberList = memberList;
		}

		@Override
		SimulatedMemberList memberList(SimulatedCluster cluster) {
			return this.memberList.apply(cluster);
		}

		@Override
		int maxLateness() {
			return 100_000;
		}

		@Override
		Course course(long seed) {
			Course course = super.course(seed);
			return course.with(Stream
				.concat(course.actions().stream().filter((action) -> !action.kind().isFault()),
						Stream.of(new Action(5000, Action.Kind.SPLIT, 0, 0, 45_000),
								new Action(15_000, Action.Kind.PAUSE, Math.floorMod(seed, 2), 0, 20_000)))
				.sorted(Comparator.comparingInt(Action::millis))
				.toList());
		}

	}

	static class ChurnPlan extends StoreQuorumPlan {

		ChurnPlan() {
			super(Durability.CLUSTER, 3);
		}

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

	}

}
