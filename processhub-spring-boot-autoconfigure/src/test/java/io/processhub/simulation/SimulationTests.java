/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Random courses of events over a simulated cluster, for some {@link Seeds}.
 */
@Tag("simulation")
class SimulationTests {

	private static final int SHRINKING_RUNS = 300;

	/**
	 * What the nodes of thousands of clusters have to say fills the log and takes most of
	 * the time.
	 */
	@BeforeAll
	static void keepQuiet() {
		if (!Boolean.getBoolean("simulation.log")) {
			LoggingSystem.get(SimulationTests.class.getClassLoader()).setLogLevel("io.processhub", LogLevel.OFF);
		}
	}

	@AfterAll
	static void speakAgain() {
		LoggingSystem.get(SimulationTests.class.getClassLoader()).setLogLevel("io.processhub", null);
	}

	/**
	 * Return how many seeds run with the usual plan. The others take a part of it.
	 */
	int seeds() {
		return 20;
	}

	@Test
	void invariantsHoldWhateverHappens() {
		checkInvariants(new SimulationPlan(), seeds());
	}

	@Test
	void invariantsHoldWhileApplicationsEnd() {
		checkInvariants(new SimulationPlan() {

			@Override
			int maxEnd() {
				return 5000;
			}

		}, seeds() / 3);
	}

	@ParameterizedTest
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "NONE")
	void invariantsHoldWhileStatesAreSaved(Durability durability) {
		checkInvariants(new SimulationPlan() {

			@Override
			Durability durability() {
				return durability;
			}

		}, seeds() / 3);
	}

	/**
	 * As while a version of an application replaces another.
	 */
	@Test
	void invariantsHoldWhileNodesDifferInDurability() {
		checkInvariants(new SimulationPlan() {

			@Override
			Durability durability() {
				return Durability.CLUSTER;
			}

			@Override
			Durability durability(String node) {
				return (node.hashCode() % 2 == 0) ? Durability.STORE : Durability.CLUSTER;
			}

		}, seeds() / 10);
	}

	@Test
	void invariantsHoldWhileTheStoreIsAwayAtTimes() {
		checkInvariants(new SimulationPlan() {

			@Override
			Durability durability() {
				return Durability.STORE;
			}

			@Override
			boolean hasOutages() {
				return true;
			}

		}, seeds() / 3);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void invariantsHoldWhileProcessesSleepAndRemindThemselves(boolean outages) {
		checkInvariants(new SimulationPlan() {

			@Override
			Durability durability() {
				return Durability.STORE;
			}

			@Override
			boolean hasRooms() {
				return true;
			}

			@Override
			boolean hasOutages() {
				return outages;
			}

		}, seeds() / 4);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void invariantsHoldWithDurableMessages(boolean outages) {
		checkInvariants(new AccountsPlan() {

			@Override
			boolean hasOutages() {
				return outages;
			}

		}, seeds() / 4);
	}

	@Test
	void invariantsHoldWithConnectionsOfOurOwn() {
		checkInvariants(new SimulationPlan() {

			@Override
			boolean isConnected() {
				return true;
			}

		}, seeds() / 3);
	}

	private static void checkInvariants(SimulationPlan plan, int seeds) {
		ConcurrentLinkedQueue<SimulationRun.Result> failed = new ConcurrentLinkedQueue<>();
		LongAdder count = new LongAdder();
		Seeds.of(seeds).parallel().forEach((each) -> {
			SimulationRun.Result result = SimulationRun.of(Course.standard(each), plan);
			count.increment();
			if (result.failure() != null) {
				failed.add(result);
				// Before it takes its time to shrink
				System.out.printf("Seed %d failed: %s%n", each, result.failure());
			}
		});
		System.out.printf("Simulation: %d seeds, %d failed%n", count.sum(), failed.size());
		assertThat(failed.stream().limit(3).map((result) -> describe(result, plan)).toList()).isEmpty();
	}

	private static String describe(SimulationRun.Result result, SimulationPlan plan) {
		SimulationRun.Result shortest = new Shrinker(plan, result, SHRINKING_RUNS).shrink();
		return """
				Seed %d failed: %s
				Shrunk to %d actions of %d, with %d processes: %s
				  %s
				""".formatted(result.course().seed(), result.failure(), shortest.course().actions().size(),
				result.course().actions().size(), shortest.course().processes(), shortest.failure(),
				String.join("\n  ", shortest.trace()));
	}

	@Test
	void sameSeedTakesTheSameCourse() {
		List<Long> fingerprints = LongStream.range(0, 3)
			.map((run) -> SimulationRun.of(Course.standard(7), new SimulationPlan()).fingerprint())
			.boxed()
			.distinct()
			.toList();
		assertThat(fingerprints).hasSize(1);
	}

}
