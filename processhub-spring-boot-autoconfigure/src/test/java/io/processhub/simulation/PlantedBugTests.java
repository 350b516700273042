/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.store.HandledMessage;
import io.processhub.store.ListedProcess;
import io.processhub.store.MessageStore;
import io.processhub.store.SleepRequest;
import io.processhub.store.StateCommit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the simulation finds mistakes.
 */
@Tag("simulation")
@Tag("slow")
class PlantedBugTests {

	/**
	 * How many courses it may take to find a mistake.
	 */
	private static final int SEEDS = 60;

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	@ParameterizedTest
	@EnumSource
	void everyMistakeIsFound(PlantedBug bug) {
		assertFound(bug.invariant(), bug.plan());
	}

	@Test
	void messagesThatARepeatedSaveSendsAgainAreFound() {
		assertBreaksD7((store, commit) -> new StateCommit(commit.save(),
				commit.changes()
					.stream()
					.map((each) -> new StateCommit.Change(Long.MAX_VALUE, each.change()))
					.toList()));
	}

	@Test
	void messagesThatAreRemovedWithoutTheFenceAreFound() {
		assertBreaksD7((store, commit) -> {
			store.remove("sim",
					commit.missingFrom(0)
						.stream()
						.filter(HandledMessage.class::isInstance)
						.map(HandledMessage.class::cast)
						.toList());
			return commit;
		});
	}

	@Test
	void failoverThatPassivatesAProcessWithATimerIsFound() {
		assertFailoverBreaks("D5", (entry, request) -> (request != null) ? request
				: new SleepRequest(entry.process().id(), entry.process().epoch(), null));
	}

	@Test
	void failoverThatActivatesAProcessWithoutWorkIsFound() {
		assertFailoverBreaks("I3", (entry, request) -> null);
	}

	@Test
	void failoverThatForgetsAReminderIsFound() {
		assertFailoverBreaks("D3",
				(entry, request) -> (request != null) ? new SleepRequest(request.id(), request.epoch(), null) : null);
	}

	private static void assertFailoverBreaks(String invariant,
			BiFunction<ListedProcess, SleepRequest, SleepRequest> mistake) {
		assertFound(invariant, new LampsPlan() {

			@Override
			SimulatedStore store(SimulatedWorld world) {
				return new SimulatedStore(world) {

					@Override
					public Set<String> sleepIf(String hub, Collection<String> ids,
							Function<ListedProcess, SleepRequest> decision) {
						return super.sleepIf(hub, ids, (entry) -> mistake.apply(entry, decision.apply(entry)));
					}

				};
			}

		});
	}

	private static void assertBreaksD7(BiFunction<MessageStore, StateCommit, StateCommit> mistake) {
		SimulationPlan plan = new AccountsPlan() {

			@Override
			SimulatedStore store(SimulatedWorld world) {
				return new SimulatedStore(world) {

					@Override
					List<Boolean> commit(List<StateCommit> commits) {
						return super.commit(
								commits.stream().map((commit) -> mistake.apply(reliableMessages(), commit)).toList());
					}

				};
			}

		};
		assertFound("D7", plan);
	}

	/**
	 * Assert that some seed violates the given invariant. Neither another violation nor
	 * an exception of the simulation itself counts.
	 */
	static void assertFound(String invariant, SimulationPlan plan) {
		List<String> symptoms = new ArrayList<>();
		for (int seed = 0; seed < SEEDS && !symptoms.contains(invariant); seed++) {
			symptoms.add(SimulationRun.of(plan.course(seed), plan).symptom());
		}
		System.out.printf("Simulation: searched %d seeds for a violation of %s%n", symptoms.size(), invariant);
		assertThat(symptoms).as("violated invariants by seed").contains(invariant);
	}

}
