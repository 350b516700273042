/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;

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
 * <p>
 * Within 60 virtual seconds, 20 faults hit five nodes with 200 processes: lost and
 * delayed messages, splits, crashes, pauses, lost directory slots. A run that fails is
 * shrunk to the actions that it takes. {@code StrategySimulationTests} does the same with
 * other strategies and takes the same options. {@code OrderTests} checks the order of
 * messages ({@code -Dsimulation.order=1000} seeds).
 * <p>
 * The invariants:
 * <ul>
 * <li>I1: No two nodes handle messages of a process under the same epoch</li>
 * <li>I2: Acknowledged starts, stops and declared sets have taken effect. Calls fail only
 * if a fault excuses it</li>
 * <li>I3: When all is quiet, every process runs exactly where the directory says, under
 * its epoch, with the right instances and roles, and every registry equals the
 * directory</li>
 * <li>I4: An instance starts with the state that the previous one handed over or crashed
 * with, and the previous one handles nothing afterwards. An answered call was handled
 * once</li>
 * <li>I5: Handlers of an instance do not overlap</li>
 * <li>I6: No node handles messages without a quorum, if one is required</li>
 * <li>I7: No request hangs</li>
 * <li>D1: A process that is in the database or copied knows every answered call, whether
 * it was killed, has moved or has slept</li>
 * <li>D3: Reminders come, whatever has happened to the process</li>
 * <li>D4: No call is counted twice</li>
 * <li>D7: A durable message changes the state of its process once, and in order, although
 * commits fail or land late. None is left</li>
 * </ul>
 * <p>
 * Excused, because no implementation could do better:
 * <ul>
 * <li>a call is handled again because the node that handled it first died, or was taken
 * for dead;</li>
 * <li>state is lost with its node, or because it was changed under a lower epoch after a
 * split;</li>
 * <li>with {@code when-store-fails: cluster}, the copy of one side of a split replaces
 * what the other side has stored;</li>
 * <li>a record is lost with all copies of its slot, or with all nodes that knew it;</li>
 * <li>a process is started or stopped on both sides of a split, which simulated users
 * avoid.</li>
 * </ul>
 * <p>
 * <b>Not simulated</b> are threads (see {@code SupervisorConcurrencyTests}), Hazelcast
 * itself (see the integration tests), and networks in which, for a long time, each node
 * reaches different others.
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

}
