/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.List;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.store.HandledMessage;
import io.processhub.store.MessageStore;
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
		OptionalLong found = LongStream.range(0, SEEDS)
			.parallel()
			.filter((seed) -> SimulationRun.of(Course.standard(seed), bug.plan()).failure() != null)
			.findAny();
		System.out.printf("Simulation: %s is found by seed %s%n", bug, found);
		assertThat(found).as("%s within %d seeds", bug, SEEDS).isPresent();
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
		assertThat(LongStream.range(0, SEEDS)
			.anyMatch((seed) -> String.valueOf(SimulationRun.of(Course.standard(seed), plan).failure()).contains("D7")))
			.isTrue();
	}

}
