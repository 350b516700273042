/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.store.NewMessage;
import io.processhub.store.StateCommit;
import io.processhub.store.StoredRequest;
import io.processhub.store.TakeRequest;
import io.processhub.store.TakeResult;
import io.processhub.store.TakenRequests;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Simulates {@linkplain Workflows requests and tasks}. {@link SimulationTests} lists the
 * invariants.
 */
@Tag("simulation")
@Tag("slow")
class WorkflowSimulationTests {

	private static final int SEEDS = 2;

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	@Test
	void invariantsHoldWithoutAQuorum() {
		assertInvariants("workflows", new WorkflowsPlan());
	}

	/**
	 * In this course, a node starts a task just before its queue loses a merge.
	 */
	@Test
	void mergedNodeKeepsTheRateWhenTheSurvivingQueueGrantsATask() {
		SimulationPlan plan = WorkflowsPlan.withOutageCopies();
		assertThat(SimulationRun.of(plan.course(1798942529), plan).failure()).isNull();
	}

	@Test
	void mergedNodeKeepsTheRateWhenTheSurvivingQueueMigratesToThatNode() {
		SimulationPlan plan = WorkflowsPlan.withOutageCopies();
		assertThat(SimulationRun.of(plan.course(1799497848), plan).failure()).isNull();
	}

	@Test
	void invariantsHoldWithTimeoutsAndDeletions() {
		assertInvariants("workflows with deletions", new DeletionsPlan());
	}

	@Test
	void invariantsHoldWithCancellations() {
		assertInvariants("workflows with cancellations", new CancellationsPlan());
	}

	@Test
	void admissionThatIgnoresCancellationsIsFound() {
		assertAdmissionBugIsFound("began after its cancellation", (store, ids) -> {
			store.reliableMessages().beginRequests("sim", ids);
			return store.reliableMessages().findExisting("sim", ids.keySet());
		});
	}

	@Test
	void admissionThatIsNotRecordedIsFound() {
		assertAdmissionBugIsFound("reported as not run", (store, ids) -> {
			// Refuse cancelled requests, so that no other violation hides this one
			Set<String> uncancelled = store.list("sim", "", "", Integer.MAX_VALUE)
				.stream()
				.flatMap((row) -> store.reliableMessages()
					.listRequests("sim", row.process().id(), Integer.MAX_VALUE)
					.stream())
				.filter((request) -> request.cancellation() == null)
				.map(StoredRequest::id)
				.collect(Collectors.toSet());
			return store.reliableMessages()
				.findExisting("sim", ids.keySet().stream().filter((id) -> uncancelled.contains(ids.get(id))).toList());
		});
	}

	private static void assertAdmissionBugIsFound(String symptom,
			BiFunction<SimulatedStore, Map<Long, String>, Set<Long>> admission) {
		SimulationPlan plan = new CancellationsPlan() {

			@Override
			SimulatedStore store(SimulatedWorld world) {
				return new SimulatedStore(world) {

					@Override
					Set<Long> beginRequests(Map<Long, String> ids) {
						return admission.apply(this, ids);
					}

				};
			}

		};
		assertThat(IntStream.range(0, 60)
			.anyMatch((seed) -> String.valueOf(SimulationRun.of(plan.course(seed), plan).failure()).contains(symptom)))
			.as(symptom)
			.isTrue();
	}

	@Test
	void takeThatOmitsTheRequestsIsFound() {
		SimulationPlan plan = new WorkflowsPlan() {
			@Override
			SimulatedStore store(SimulatedWorld world) {
				return new SimulatedStore(world) {

					@Override
					public List<TakeResult> take(String hub, List<TakeRequest> requests) {
						return super.take(hub, requests).stream()
							.map((result) -> result.withRequests(TakenRequests.NONE))
							.toList();
					}

				};
			}

		};
		assertThat(IntStream.range(0, 10)
			.anyMatch((seed) -> String.valueOf(SimulationRun.of(plan.course(seed), plan).failure()).contains("D11")))
			.isTrue();
	}

	@Test
	void invariantsHoldWithRepeatedCalls() {
		assertInvariants("workflows with repeated calls", new KeyedCalls.Plan());
	}

	@Test
	void invariantsHoldWithJournals() {
		assertInvariants("workflows with journals", new JournalCheck.Plan());
	}

	@Test
	@Tag("extended")
	void journalThatIgnoresFencingIsFound() {
		SimulationPlan plan = new JournalCheck.Plan() {

			@Override
			SimulatedStore store(SimulatedWorld world) {
				return new SimulatedStore(world) {

					@Override
					List<Boolean> commit(List<StateCommit> commits) {
						List<Boolean> saved = super.commit(commits);
						reliableJournal().append("sim", IntStream.range(0, commits.size())
							.filter((i) -> !saved.get(i))
							.boxed()
							.flatMap((i) -> commits.get(i).missingFrom(0).stream())
							.filter((change) -> change instanceof NewMessage message && message.isJournalEntry())
							.map(NewMessage.class::cast)
							.toList());
						return saved;
					}

				};
			}

		};
		assertThat(IntStream.range(0, 60)
			.anyMatch((seed) -> String.valueOf(SimulationRun.of(plan.course(seed), plan).failure())
				.contains("the journal of")))
			.isTrue();
	}

	@ParameterizedTest
	@ValueSource(longs = { 1799541013, 1799541030 })
	void waitForAResultOutlastsAPassivationThatLeavesNoRow(long seed) {
		SimulationPlan plan = new ChildWorkflowsPlan();
		assertThat(SimulationRun.of(plan.course(seed), plan).failure()).isNull();
	}

	@Test
	void invariantsHoldWithChildWorkflows() {
		assertInvariants("child workflows", new ChildWorkflowsPlan());
	}

	@Test
	void invariantsHoldWithOutageCopies() {
		assertInvariants("workflows with outage copies", WorkflowsPlan.withOutageCopies());
	}

	@Test
	void invariantsHoldWithAQuorum() {
		assertInvariants("workflows with a quorum", WorkflowsPlan.withQuorum());
	}

	/**
	 * In this course, a new process commits a request, and is no longer up when its start
	 * times out.
	 */
	@Test
	void startThatTimesOutKeepsTheStateThatWasSavedMeanwhile() {
		SimulationPlan plan = new WorkflowsPlan();
		assertThat(SimulationRun.of(plan.course(1798446546), plan).failure()).isNull();
	}

	/**
	 * In this course, a task queue starts again on the same node after an aborted move.
	 */
	@Test
	void queueKeepsItsRateAfterAnAbortedMove() {
		SimulationPlan plan = new WorkflowsPlan();
		assertThat(SimulationRun.of(plan.course(1798447944), plan).failure()).isNull();
	}

	@ParameterizedTest
	@ValueSource(longs = { 1798596815, 1798597720, 1798597791, 1798597821, 1798597849 })
	void retryOfAnUncertainSubmitDoesNotRestoreADeletedTask(long seed) {
		SimulationPlan plan = new DeletionsPlan();
		assertThat(SimulationRun.of(plan.course(seed), plan).failure()).isNull();
	}

	/**
	 * In this course, a task loses two runs in unrelated crashes, and both sides of a
	 * partition then run its queue.
	 */
	@Test
	void healthyTaskSurvivesCrashesAndAPartition() {
		SimulationPlan plan = new DeletionsPlan();
		assertThat(SimulationRun.of(plan.course(1798597828), plan).failure()).isNull();
	}

	@Test
	void grantsOfTwoSidesDoNotBeginTogetherAfterAnOutageOfTheStore() {
		SimulationPlan plan = new DeletionsPlan();
		assertThat(SimulationRun.of(plan.course(1798597729), plan).failure()).isNull();
	}

	/**
	 * In this course, one side of a partition takes over and stops a requester while a
	 * commit of the other side is delayed.
	 */
	@Test
	void delayedCommitDoesNotRepeatItsRequestsAfterAStop() {
		SimulationPlan plan = new ChildWorkflowsPlan();
		assertThat(SimulationRun.of(plan.course(1798684144), plan).failure()).isNull();
	}

	private static void assertInvariants(String name, SimulationPlan plan) {
		Coverage coverage = SimulationCheck.assertInvariants(name, plan, SEEDS);
		assertThat(coverage.percent(Coverage.Check.OUTCOMES)).isGreaterThan(75);
		assertThat(coverage.percent(Coverage.Check.LIMITS)).isGreaterThan(50);
	}

}
