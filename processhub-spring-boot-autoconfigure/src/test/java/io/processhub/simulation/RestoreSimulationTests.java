/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import io.processhub.store.HandledMessage;
import io.processhub.store.StateSave;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Simulates a store that goes back to an earlier moment ({@link RestoreRun}).
 */
@Tag("simulation")
@Tag("slow")
class RestoreSimulationTests {

	private static final int SEEDS = 6;

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	@Test
	void onlyTheCommitsThatTheStoreHasLostAreLost() {
		List<String> violations = Seeds.of(SEEDS)
			.parallel()
			.mapToObj((seed) -> RestoreRun.findViolation(new RestorePlan(seed))
				.map((violation) -> "Seed %d failed: %s".formatted(seed, violation)))
			.flatMap(Optional::stream)
			.toList();
		System.out.printf("Simulation of restores: %d seeds, %d failed%n", Seeds.of(SEEDS).count(), violations.size());
		assertThat(violations).isEmpty();
	}

	@Test
	void saveThatOverwritesAnOlderRowIsFound() {
		assertFound((seed) -> new RestorePlan(seed) {

			@Override
			StateSave rewrite(StateSave save) {
				return new StateSave(save.id(), save.epoch(), save.revision(), save.state());
			}

		});
	}

	@Test
	void messageThatIsRemovedByItsIdAloneIsFound() {
		assertFound((seed) -> new RestorePlan(seed) {

			@Override
			HandledMessage rewrite(HandledMessage message) {
				return new HandledMessage(message.id(), message.keepKeyUntil());
			}

		});
	}

	private static void assertFound(LongFunction<RestorePlan> plans) {
		Optional<String> first = LongStream.range(0, 20)
			.mapToObj(plans)
			.map(RestoreRun::findViolation)
			.flatMap(Optional::stream)
			.findFirst();
		assertThat(first).get().asString().startsWith("D13:");
	}

}
