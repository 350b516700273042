/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.aop.framework.ProxyFactory;

import io.processhub.annotation.Durability;
import io.processhub.cluster.Directory;
import io.processhub.directory.SlotOperation;
import io.processhub.store.EntryLockedException;
import io.processhub.store.ProcessStore;
import io.processhub.strategy.MigrationStrategy;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Simulates work that hangs beyond every deadline ({@link IsolationRun}), and batches
 * that split up while the faults of {@link SimulationTests} occur.
 */
@Tag("simulation")
@Tag("slow")
class IsolationSimulationTests {

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	@Test
	void hungWorkDelaysNothingElseInARollingDeployment() {
		List<String> violations = Seeds.of(9)
			.parallel()
			.mapToObj((seed) -> IsolationRun.findViolation(new IsolationPlan(seed))
				.map((violation) -> "Seed %d failed: %s".formatted(seed, violation)))
			.flatMap(Optional::stream)
			.toList();
		System.out.printf("Simulation of hung work: %d seeds, %d failed%n", Seeds.of(9).count(), violations.size());
		assertThat(violations).isEmpty();
	}

	@Test
	void sameSeedGivesTheSameRunDespiteBlockedThreads() {
		List<IsolationPlan> plans = List.of(new IsolationPlan(1), new IsolationPlan(1));
		plans.forEach(IsolationRun::findViolation);
		assertThat(plans.get(0).world.fingerprint()).isEqualTo(plans.get(1).world.fingerprint());
	}

	@ParameterizedTest
	@CsvSource({ "NONE, false", "NONE, true", "CLUSTER, false", "STORE, false" })
	void invariantsHoldIfSlowWorkersSplitBatches(Durability durability, boolean hotSwap) {
		SimulationCheck.assertInvariants("slow workers, " + durability + (hotSwap ? ", hot swap" : ""),
				slowWorkers(durability, hotSwap), 2);
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "CLUSTER" })
	void processStartsIfItsAssignmentArrivesDuringAFailoverClaim(Durability durability) {
		SimulationPlan plan = slowWorkers(durability, false);
		assertThat(SimulationRun.of(plan.course(1798735991), plan).failure()).isNull();
	}

	@Test
	void retryOfAStartDoesNotBringBackAProcessThatWasStoppedMeanwhile() {
		SimulationPlan plan = slowWorkers(Durability.CLUSTER, false);
		assertThat(SimulationRun.of(plan.course(1799151709), plan).failure()).isNull();
	}

	@Test
	void invariantsHoldIfASideLosesARestoredRecordAgain() {
		SimulationPlan plan = slowWorkers(Durability.NONE, false);
		assertThat(SimulationRun.of(plan.course(1798735809), plan).failure()).isNull();
	}

	@Test
	void rejoiningNodeDoesNotResumeAnOutdatedInstanceIfItsNewSideHasLostTheSlot() {
		SimulationPlan plan = slowWorkers(Durability.NONE, false);
		assertThat(SimulationRun.of(plan.course(1799083554), plan).failure()).isNull();
	}

	@Test
	void invariantsHoldIfTheLastCopyOfAStateIsReadAndThenLostDuringAMerge() {
		SimulationPlan plan = slowWorkers(Durability.CLUSTER, false);
		assertThat(SimulationRun.of(plan.course(1798875971), plan).failure()).isNull();
	}

	private static SimulationPlan slowWorkers(Durability durability, boolean hotSwap) {
		return new SimulationPlan() {

			@Override
			Durability durability() {
				return durability;
			}

			@Override
			MigrationStrategy migration() {
				return hotSwap ? IsolationPlan.HOT_SWAP : super.migration();
			}

			@Override
			long workerDelayNanos(RandomStream random) {
				return random.chance(0.03) ? random.nanosBetween(60_000, 300_000) : super.workerDelayNanos(random);
			}

		};
	}

	@Test
	void batchThatWaitsForItsSlowestMemberIsFound() {
		assertFound("I11", (seed) -> new IsolationPlan(seed) {

			@Override
			MigrationStrategy migration() {
				List<CompletableFuture<?>> stops = new ArrayList<>();
				return (move) -> {
					stops.add(move.stopHere().toCompletableFuture());
					return CompletableFuture.allOf(stops.toArray(CompletableFuture[]::new))
						.thenCompose((stopped) -> move.transfer())
						.thenCompose((transferred) -> move.startThere())
						.thenCompose((started) -> move.forward());
				};
			}

		});
	}

	@Test
	void rowLockThatFailsItsWholeBatchIsFound() {
		assertFound("I11", (seed) -> new IsolationPlan(seed) {

			@Override
			SimulatedStore store(SimulatedWorld world) {
				return new SimulatedStore(world, 0) {

					@Override
					ProcessStore withLocks() {
						ProxyFactory proxy = new ProxyFactory(super.withLocks());
						proxy.addAdvice((MethodInterceptor) (request) -> {
							try {
								return request.proceed();
							}
							catch (EntryLockedException ex) {
								throw new IllegalStateException("Lock timeout");
							}
						});
						return (ProcessStore) proxy.getProxy();
					}

				};
			}

		});
	}

	@Test
	void salvagedStateThatMissesTheDirectoryIsFound() {
		assertFound("I4", (seed) -> new IsolationPlan(seed) {

			@Override
			Directory directory(SimulatedCluster cluster, Directory directory) {
				return new PlantedBug.Rewriting(directory,
						(operation) -> (operation instanceof SlotOperation.Checkpoint copy
								&& copy.number() == SlotOperation.Checkpoint.HANDOVER)
										? new SlotOperation.ClearHandover(copy.id(), copy.expectedEpoch()) : operation,
						(operation, outcome) -> outcome);
			}

		});
	}

	private static void assertFound(String invariant, LongFunction<IsolationPlan> plans) {
		Optional<String> first = LongStream.range(0, 20)
			.mapToObj(plans)
			.map(IsolationRun::findViolation)
			.flatMap(Optional::stream)
			.findFirst();
		assertThat(first).get().asString().startsWith(invariant + ":");
	}

}
