/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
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
 * other strategies, and {@code QuorumSimulationTests} with overlapping partitions under a
 * quorum. Both take the same options. {@code OrderTests} checks the order of messages
 * ({@code -Dsimulation.order=1000} seeds).
 * <p>
 * The invariants:
 * <ul>
 * <li>I1: No two nodes handle messages of a process under the same epoch</li>
 * <li>I2: Acknowledged starts, stops and declared sets have taken effect. Calls fail only
 * if a fault excuses it. An on-demand process runs if it has a timer, and otherwise runs
 * or is passivated</li>
 * <li>I3: When all is quiet, every process runs exactly where the directory says, under
 * its epoch, with the right instances and roles, and every registry equals the directory.
 * A restart activates no on-demand process without work</li>
 * <li>I4: An instance starts with the state that the previous one handed over or crashed
 * with, or with a recent copy if it is {@code PERIODIC} and its node was lost. The
 * previous one handles nothing afterwards. An answered call was handled once, and a sent
 * message is not lost without a fault</li>
 * <li>I5: Handlers of an instance do not overlap</li>
 * <li>I6: No node handles messages without a quorum, if one is required</li>
 * <li>I7: No request hangs</li>
 * <li>I11: Work that hangs delays no unrelated work. {@link IsolationRun} checks
 * this</li>
 * <li>D1: The last state of a {@code CLUSTER} or {@code STORE} process has every message
 * that a caller has seen in a reply</li>
 * <li>D3: Each of its instances starts with these messages, and its reminders fire</li>
 * <li>D4: No call is counted twice</li>
 * <li>D5: I2 also holds after a restart of all nodes</li>
 * <li>D7: A durable message changes the state of its process once, and in order, although
 * commits fail or land late. None is left</li>
 * <li>D8: A reply has every message that a caller had seen before the call was sent, even
 * if the call changes nothing</li>
 * <li>D9: Under a quorum, D1 and D3 hold for {@code CLUSTER} in any partition</li>
 * <li>D11: A committed request has exactly the outcomes that its recipient and its
 * timeout have caused. They reach only the process that has made it</li>
 * <li>D12: A task queue keeps to its concurrency and its rate</li>
 * <li>D13: Nodes follow a store that has lost commits ({@link RestoreRun})</li>
 * <li>D13: A call with an idempotency key is applied once, and has one reply</li>
 * <li>D14: A journal agrees with the state of its process</li>
 * </ul>
 * <p>
 * {@code docs/verification.md} lists the limits of the product that the checks allow for,
 * and the parts that are not simulated. {@link Coverage} counts how often the limits
 * apply.
 */
@Tag("simulation")
@Tag("slow")
class SimulationTests {

	private String name = "";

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

	@BeforeEach
	void rememberName(TestInfo test) {
		this.name = test.getTestMethod().orElseThrow().getName()
				+ (test.getDisplayName().startsWith("[") ? " " + test.getDisplayName() : "");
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
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void invariantsHoldWhileStatesAreSaved(Durability durability) {
		checkInvariants(planWith(durability), seeds() / 3);
	}

	@Test
	void supersededInstanceRestartsFromItsRowIfAMergeHasRaisedItsEpoch() {
		SimulationPlan plan = planWith(Durability.STORE);
		assertThat(SimulationRun.of(plan.course(1799083535), plan).failure()).isNull();
	}

	private static SimulationPlan planWith(Durability durability) {
		return new SimulationPlan() {

			@Override
			Durability durability() {
				return durability;
			}

		};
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
	void invariantsHoldWhileOnlyProcessesWithWorkFailOver() {
		checkInvariants(new LampsPlan(), seeds() / 4);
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

	private void checkInvariants(SimulationPlan plan, int seeds) {
		SimulationCheck.assertInvariants(this.name, plan, seeds);
	}

}
