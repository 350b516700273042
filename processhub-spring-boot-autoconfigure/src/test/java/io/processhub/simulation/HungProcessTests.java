/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.StartOptions;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests each batch of the engine that starts, stops or moves processes with a member that
 * hangs.
 */
@Tag("integration")
class HungProcessTests {

	private static final Duration MOMENT = Duration.ofMillis(700);

	private static final Duration GRACE_PERIOD = Duration.ofSeconds(30);

	private Duration hangTime = Duration.ofHours(1);

	private final IsolationPlan plan = new IsolationPlan(0) {

		@Override
		Duration hangTime() {
			return HungProcessTests.this.hangTime;
		}

	};

	private final SimulatedCluster cluster = new SimulatedCluster(this.plan.world, this.plan);

	@AfterEach
	void releaseThreads() {
		this.plan.calls.close();
	}

	@Test
	void typeThatFillsTheLimitOfMovesDoesNotDelayTheDrainOfOtherTypes() {
		SimulatedMember first = join("first");
		start(first, "NONE", 2600).forEach((id) -> hang(first, id, Tally.Hang.FUTURE));
		List<String> healthy = start(first, "PERIODIC", 20);
		SimulatedMember second = join("second");
		first.hub().drain("first");
		run(Duration.ofSeconds(3));
		assertThat(idsOn(second)).containsExactlyInAnyOrderElementsOf(healthy);
	}

	@ParameterizedTest
	@CsvSource({ "HANDLER, true", "HANDLER, false", "FUTURE, true", "FUTURE, false", "STOP, true", "STOP, false" })
	void hungProcessKeepsItsStateWhetherItsNodeIsKilledOrNot(Tally.Hang hang, boolean killed) {
		SimulatedMember first = join("first");
		String id = start(first, "NONE", 1).get(0);
		hang(first, id, hang);
		SimulatedMember second = join("second");
		shutDown(first, killed);
		assertCounts(second, List.of(id), 1);
	}

	@Test
	void processThatHangsWhileItStartsKeepsItsStateInTheNextShutdown() {
		SimulatedMember first = join("first");
		List<String> ids = start(first, "NONE", 20);
		hang(first, ids.get(0), Tally.Hang.START);
		SimulatedMember second = join("second");
		shutDown(first, false);
		SimulatedMember third = join("third");
		this.cluster.leave(second);
		run(Duration.ofSeconds(2));
		assertThat(idsOn(third)).containsExactlyInAnyOrderElementsOf(rest(ids));
		await(() -> !second.isAlive(), Duration.ofMinutes(2));
		assertCounts(third, ids, 1);
	}

	@Test
	void handlerThatOutlastsTheShutdownPhaseRepliesAndKeepsItsChange() {
		this.hangTime = Duration.ofSeconds(55);
		this.plan.unfinishedChange = 100;
		SimulatedMember first = join("first");
		String id = start(first, "PERIODIC", 1).get(0);
		run(Duration.ofSeconds(3));
		this.plan.hangs.put(id, Tally.Hang.HANDLER);
		CompletableFuture<Long> reply = first.hub().call(id, Tally.HANG, Long.class, Duration.ofMinutes(1));
		SimulatedMember second = join("second");
		shutDown(first, false);
		assertThat(reply).isCompletedWithValue(101L);
		assertCounts(second, List.of(id), 101);
	}

	@Test
	void currentCheckpointIsPreferredToTheFieldsOfAHungHandler() {
		this.plan.unfinishedChange = 100;
		SimulatedMember first = join("first");
		SimulatedMember second = join("second");
		start(first, "PERIODIC", 20);
		run(Duration.ofSeconds(3));
		String id = idsOn(first).get(0);
		hang(first, id, Tally.Hang.HANDLER);
		run(MOMENT);
		shutDown(first, true);
		assertCounts(second, List.of(id), 1);
	}

	@ParameterizedTest
	@CsvSource({ "HANDLER, true", "FUTURE, false" })
	void changesOfAHungAtomicHandlerAreNotHandedOver(Tally.Hang hang, boolean killed) {
		this.plan.atomic = true;
		this.plan.unfinishedChange = 100;
		SimulatedMember first = join("first");
		String id = start(first, "NONE", 1).get(0);
		hang(first, id, hang);
		SimulatedMember second = join("second");
		shutDown(first, killed);
		assertCounts(second, List.of(id), 1);
	}

	@Test
	void fieldsThatAHandlerKeepsChangingAreNotHandedOver() {
		SimulatedMember first = join("first");
		String id = start(first, "NONE", 1).get(0);
		hang(first, id, Tally.Hang.HANDLER);
		this.plan.keepsChanging = true;
		SimulatedMember second = join("second");
		this.cluster.leave(first);
		run(GRACE_PERIOD);
		this.cluster.crash(first);
		this.plan.keepsChanging = false;
		run(MOMENT);
		assertCounts(second, List.of(id), 0);
	}

	@Test
	void blockedReadOfTheFieldsIsNotRepeatedForAProcessWithACheckpoint() {
		SimulatedMember first = join("first");
		String id = start(first, "PERIODIC", 1).get(0);
		run(Duration.ofSeconds(3));
		first.hub().send(id, 1L);
		hang(first, id, Tally.Hang.HANDLER);
		this.plan.readsBlock = true;
		join("second");
		this.cluster.leave(first);
		run(Duration.ofSeconds(10));
		assertThat(this.plan.blockedReads).isOne();
	}

	@Test
	void salvagedStateDoesNotReturnInALaterFailover() {
		SimulatedMember first = join("first");
		List<String> ids = start(first, "NONE", 10);
		ids.forEach((id) -> hang(first, id, Tally.Hang.FUTURE));
		SimulatedMember second = join("second");
		shutDown(first, true);
		SimulatedMember third = join("third");
		run(Duration.ofSeconds(3));
		List<String> lost = idsOn(second);
		this.cluster.crash(second);
		run(MOMENT);
		assertCounts(third, lost, 0);
	}

	@Test
	void savedProcessesResumeOnALateNodeWhileTheShutdownWaitsForAHungOne() {
		SimulatedMember first = join("first");
		List<String> ids = start(first, "NONE", 600);
		hang(first, ids.get(0), Tally.Hang.STOP);
		this.cluster.leave(first);
		run(Duration.ofSeconds(10));
		SimulatedMember second = join("second");
		assertCounts(second, rest(ids), 1);
		assertThat(first.isAlive()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "CLUSTER", "STORE" })
	void hungStartDoesNotDelayTheFailoverOfOtherProcesses(String type) {
		SimulatedMember caller = join("first");
		join("second");
		SimulatedMember lost = join("third");
		start(caller, type, 300);
		run(Duration.ofSeconds(3));
		List<String> ids = idsOn(lost);
		ids.subList(0, 10).forEach((id) -> hang(caller, id, Tally.Hang.START));
		this.cluster.crash(lost);
		run(MOMENT);
		assertCounts(caller, ids.subList(10, ids.size()), 1);
	}

	@Test
	void processesCanMoveWhileAnotherStartOfTheirRequestHangs() {
		SimulatedMember first = join("first");
		hang(first, "NONE-0", Tally.Hang.START);
		first.hub().start(specs("NONE", 20), StartOptions.defaults().withTimeout(Duration.ofMinutes(1)));
		run(MOMENT);
		SimulatedMember second = join("second");
		this.cluster.leave(first);
		run(MOMENT);
		assertThat(idsOn(second)).hasSize(19);
	}

	@ParameterizedTest
	@CsvSource({ "1, 59", "100, 0" })
	void hungConstructorsDoNotDelayOtherHotSwaps(int hung, int movedOfTheirType) {
		this.plan.hotSwap = true;
		SimulatedMember first = join("first");
		start(first, "PERIODIC", 60);
		List<String> others = start(first, "NONE", 60);
		this.plan.hungConstructors = hung;
		SimulatedMember second = join("second");
		this.cluster.leave(first);
		run(Duration.ofSeconds(2));
		assertThat(idsOn(second)).containsAll(others).hasSize(others.size() + movedOfTheirType);
	}

	@ParameterizedTest
	@EnumSource(names = { "HANDLER", "STOP", "START" })
	void hungProcessDoesNotDelayTheNewSpecsOfOtherProcesses(Tally.Hang hang) {
		SimulatedMember first = join("first");
		List<String> ids = start(first, "NONE", 20);
		hang(first, ids.get(0), hang);
		run(MOMENT);
		first.hub()
			.ensure("all",
					specs("NONE", 20).stream().map((spec) -> spec.withRestart(RestartPolicy.TRANSIENT)).toList());
		run(MOMENT);
		assertThat(this.plan.hangs).isEmpty();
		assertCounts(first, rest(ids), 1);
		SimulatedMember second = join("second");
		this.cluster.leave(first);
		run(Duration.ofSeconds(2));
		assertThat(idsOn(second)).containsAll(rest(ids));
	}

	@Test
	void hungStartDoesNotKeepTheOtherProcessesOfARollbackFromMoving() {
		this.hangTime = Duration.ofSeconds(10);
		SimulatedMember first = join("first");
		List<String> ids = start(first, "NONE", 20);
		ids.forEach((id) -> hang(first, id, Tally.Hang.STOP));
		SimulatedMember target = join("second");
		run(Duration.ofSeconds(3));
		this.cluster.crash(target);
		String hung = ids.stream().filter((id) -> !this.plan.hangs.containsKey(id)).findFirst().orElseThrow();
		this.plan.hangs.clear();
		this.hangTime = Duration.ofHours(1);
		hang(first, hung, Tally.Hang.START);
		run(Duration.ofSeconds(10));
		SimulatedMember third = join("third");
		this.cluster.leave(first);
		run(Duration.ofSeconds(2));
		assertThat(idsOn(third)).hasSize(19).doesNotContain(hung);
	}

	private SimulatedMember join(String name) {
		SimulatedMember member = this.cluster.join(name);
		await(member::isUp, GRACE_PERIOD);
		return member;
	}

	private static List<ProcessSpec> specs(String type, int count) {
		return IntStream.range(0, count).mapToObj((i) -> ProcessSpec.of(type + "-" + i, type).withTag("all")).toList();
	}

	/**
	 * Start processes, and count to one in each.
	 */
	private List<String> start(SimulatedMember member, String type, int count) {
		List<ProcessSpec> specs = specs(type, count);
		member.hub().start(specs, StartOptions.defaults());
		run(MOMENT);
		specs.forEach((spec) -> member.hub().send(spec.id(), 1L));
		run(MOMENT);
		return specs.stream().map(ProcessSpec::id).toList();
	}

	private void hang(SimulatedMember member, String id, Tally.Hang hang) {
		this.plan.hangs.put(id, hang);
		if (hang == Tally.Hang.HANDLER || hang == Tally.Hang.FUTURE) {
			member.hub().send(id, Tally.HANG);
		}
	}

	private void shutDown(SimulatedMember member, boolean killed) {
		this.cluster.leave(member);
		if (killed) {
			run(GRACE_PERIOD);
			assertThat(member.isAlive()).isTrue();
			this.cluster.crash(member);
		}
		await(() -> !member.isAlive(), Duration.ofSeconds(70));
		run(MOMENT);
	}

	private void assertCounts(SimulatedMember caller, List<String> ids, long expected) {
		List<CompletableFuture<Long>> replies = ids.stream()
			.map((id) -> caller.hub().call(id, 0L, Long.class))
			.toList();
		run(MOMENT);
		assertThat(replies).isNotEmpty().allSatisfy((reply) -> assertThat(reply).isCompletedWithValue(expected));
	}

	private static List<String> idsOn(SimulatedMember member) {
		return member.hub().localProcesses().stream().map(ProcessInfo::id).sorted().toList();
	}

	private static List<String> rest(List<String> ids) {
		return ids.subList(1, ids.size());
	}

	private void run(Duration time) {
		this.plan.calls.runUntil(() -> false, time);
	}

	private void await(BooleanSupplier condition, Duration timeout) {
		assertThat(this.plan.calls.runUntil(condition, timeout)).isTrue();
	}

}
