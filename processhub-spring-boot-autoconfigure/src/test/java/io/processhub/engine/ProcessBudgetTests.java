/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.NodeOverloadedException;
import io.processhub.ProcessError;
import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.StartOptions;
import io.processhub.StopOptions;
import io.processhub.annotation.Durability;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.diagnostics.ReportJson;
import io.processhub.memory.HeapGauge;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.fail;

/**
 * Tests for the memory budget of active processes.
 */
class ProcessBudgetTests {

	private static final long LIMIT = 1 << 20;

	private static final int SIZE = 10_000;

	private static final List<String> FAILING_OVER = ids("pinned", 52);

	private final TestCluster cluster = new TestCluster();

	@BeforeEach
	void limitTheMemory() {
		this.cluster.processMemoryLimit = LIMIT;
		this.cluster.codec = HazelcastClusterCodec.create("test", List.of("io.processhub."), null);
		this.cluster.durability = Durability.STORE;
		this.cluster.form = new JsonStateSerializer(new JacksonStoreCodec(), String.class, Object.class);
		this.cluster.types = (name) -> List.of("doc", "pinned");
		this.cluster.instances = (member) -> Document::new;
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), RestartPolicy.PERMANENT, null, null, type.factory(),
						MessageHandlers
							.forAll((instance, message, context) -> ((Document) instance).handle(message, context)))
					.withPersistence(type.states())
					.withOnDemand(type.name().equals("doc") ? OnDemand.withDefaultIdle("doc-*", null)
							: new OnDemand("pinned-*", null));
	}

	@Test
	void floodOfStoredProcessesIsServedWithinTheBudgetAndLosesNoState() {
		Member member = this.cluster.join("m1");
		List<CompletableFuture<?>> calls = ids("doc", 150).stream()
			.<CompletableFuture<?>>map((id) -> callAsync(member, id, SIZE))
			.toList();
		long peak = 0;
		for (int step = 0; step < 500 && !calls.stream().allMatch(CompletableFuture::isDone); step++) {
			this.cluster.advance(Duration.ofMillis(10));
			peak = Math.max(peak, used(member));
		}
		assertThat(calls).allMatch((call) -> call.state() == Future.State.SUCCESS);
		assertThat(peak).isBetween(LIMIT / 2, LIMIT);
		assertThat(member.engine.diagnostics().warnings()).isEmpty();
		assertThat(ids("doc", 150)).allSatisfy((id) -> assertThat(call(member, id, "length")).isEqualTo(SIZE));
	}

	@Test
	void leastRecentlyUsedProcessesArePassivatedFirst() {
		Member member = this.cluster.join("m1");
		for (String id : ids("doc", 40)) {
			call(member, id, SIZE);
			this.cluster.advance(Duration.ofSeconds(1));
			call(member, "doc-0", "length");
		}
		assertThat(this.cluster.directory()).containsKeys("doc-0", "doc-39").doesNotContainKeys("doc-1", "doc-2");
	}

	@Test
	void processWithATimerOrATagIsNotPassivated() {
		Member member = this.cluster.join("m1");
		call(member, "doc-timer", "timer");
		this.cluster.await(member.hub.start(ProcessSpec.of("doc-tagged", "doc").withTag("vip"))).orThrow();
		ids("doc", 80).forEach((id) -> call(member, id, SIZE));
		assertThat(this.cluster.directory()).containsKeys("doc-timer", "doc-tagged").doesNotContainKey("doc-0");
	}

	@ParameterizedTest
	@EnumSource(names = { "STORE", "CLUSTER", "PERIODIC", "NONE" })
	void fullNodeRefusesNewProcessesAndServesTheActiveOnes(Durability durability) {
		this.cluster.durability = durability;
		Member member = this.cluster.join("m1");
		String refused = fill(member);
		assertThat(used(member)).isGreaterThan(LIMIT / 2);
		assertThat(this.cluster.directory()).doesNotContainKey(refused);
		assertThat(this.cluster.store.contains("test", refused)).isFalse();
		assertThat(call(member, "pinned-0", "length")).isEqualTo(SIZE);
		assertThatException().isThrownBy(() -> this.cluster.await(member.hub.start(ProcessSpec.of(refused, "pinned"))))
			.withCauseInstanceOf(NodeOverloadedException.class);
		assertThat(this.cluster.await(member.hub.ensure("set", List.of(ProcessSpec.of(refused, "pinned")))).errors())
			.extracting(ProcessError::reason)
			.containsExactly(ProcessError.Reason.OVERLOADED);
	}

	@Test
	void processWhoseStateIsNotStoredIsNotPassivatedEarly() {
		this.cluster.durability = Durability.CLUSTER;
		UnaryOperator<ProcessType> types = this.cluster.typeChange;
		this.cluster.typeChange = (type) -> types.apply(type)
			.withOnDemand(new OnDemand(type.name() + "-*", Duration.ofHours(1)));
		Member member = this.cluster.join("m1");
		fill(member);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(call(member, "pinned-0", "length")).isEqualTo(SIZE);
	}

	@Test
	void refusalReachesACallerOnAnotherNode() {
		this.cluster.join("m1");
		this.cluster.processMemoryLimit = Long.MAX_VALUE;
		Member caller = this.cluster.join("m2");
		String refused = fill(caller);
		assertThatException().isThrownBy(() -> call(caller, refused, SIZE))
			.havingCause()
			.isInstanceOf(NodeOverloadedException.class)
			.withMessageContaining("m1 has no memory left");
	}

	@Test
	void fullNodeAcceptsTheStartOfAnActiveProcess() {
		Member member = this.cluster.join("m1");
		fill(member);
		assertThat(this.cluster
			.await(member.hub.start(List.of(ProcessSpec.of("pinned-0", "pinned")),
					StartOptions.defaults().withCheckExisting(false)))
			.ids()).containsExactly("pinned-0");
	}

	@Test
	void stoppedProcessesFreeTheirMemory() {
		Member member = this.cluster.join("m1");
		String refused = fill(member);
		this.cluster.await(member.hub.stop(this.cluster.directory().keySet(), StopOptions.defaults()));
		assertThat(used(member)).isZero();
		assertThat(call(member, refused, SIZE)).isEqualTo(SIZE);
	}

	@Test
	void typeThatFillsTheBudgetLeavesRoomForAnotherType() {
		Member member = this.cluster.join("m1");
		fill(member);
		call(member, "pinned-0", (int) LIMIT);
		assertThat(ids("doc", 20)).allSatisfy((id) -> assertThat(call(member, id, SIZE)).isEqualTo(SIZE));
	}

	@Test
	void processThatGrowsDisplacesOthers() {
		Member member = this.cluster.join("m1");
		ids("doc", 20).forEach((id) -> call(member, id, SIZE));
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.cluster.directory()).hasSize(20);
		call(member, "pinned-0", (int) LIMIT / 5);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(used(member)).isLessThanOrEqualTo(LIMIT / 2);
	}

	@Test
	void stateThatIsLargerThanTheBudgetIsActivatedAgain() {
		Member member = this.cluster.join("m1");
		call(member, "doc-large", 2 * (int) LIMIT);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(call(member, "doc-large", "length")).isEqualTo(2 * (int) LIMIT);
	}

	@ParameterizedTest
	@EnumSource(names = { "STORE", "CLUSTER", "PERIODIC" })
	void failoverLoadsOnlyWhatFitsAndTheRestWhenThereIsRoom(Durability durability) {
		this.cluster.durability = durability;
		// Keep the number of processes that fit, although their state has more copies
		long limit = LIMIT * switch (durability) {
			case CLUSTER -> 24;
			case PERIODIC -> 14;
			default -> 10;
		} / 10;
		this.cluster.processMemoryLimit = limit;
		Member survivor = overloadByFailover();
		assertThat(used(survivor)).isLessThanOrEqualTo(limit);
		List<String> active = List.copyOf(survivor.parts().supervisor().ids());
		assertThat(active).hasSizeBetween(30, 45);
		this.cluster.await(survivor.hub.stop(active, StopOptions.defaults()));
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(FAILING_OVER).filteredOn((id) -> !active.contains(id))
			.allSatisfy((id) -> assertThat(call(survivor, id, "length")).isEqualTo(SIZE));
	}

	@Test
	void processesThatWaitForRoomRunOnANodeThatJoins() {
		Member survivor = overloadByFailover();
		this.cluster.join("m3");
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(FAILING_OVER).allSatisfy((id) -> assertThat(call(survivor, id, "length")).isEqualTo(SIZE));
	}

	@Test
	void processesThatWaitForRoomDoNotDelayAShutdown() {
		Member survivor = overloadByFailover();
		long began = this.cluster.scheduler.nanoTime();
		this.cluster.leave(survivor);
		assertThat(Duration.ofNanos(this.cluster.scheduler.nanoTime() - began)).isLessThan(Duration.ofSeconds(2));
		assertThat(used(survivor)).isZero();
	}

	@Test
	void fullHeapLimitsProcessesWhoseSizeIsUnknown() {
		AtomicLong live = new AtomicLong(100);
		this.cluster.heap = () -> new HeapGauge.Reading(1000, live.get(), live.get());
		this.cluster.processMemoryLimit = 1L << 30;
		this.cluster.durability = Durability.NONE;
		Member member = this.cluster.join("m1");
		ids("pinned", 50).forEach((id) -> call(member, id, 1));
		live.set(900);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThatException().isThrownBy(() -> call(member, "pinned-new", 1))
			.withCauseInstanceOf(NodeOverloadedException.class);
		live.set(300);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(call(member, "pinned-new", 1)).isEqualTo(1);
	}

	@Test
	void lockedRowsDoNotKeepOtherProcessesOfTheirTypeFromStarting() {
		Member member = this.cluster.join("m1");
		this.cluster.locks.lockProcess("doc-locked");
		callAsync(member, "doc-locked", SIZE);
		this.cluster.advance(Duration.ofMillis(500));
		assertThat(call(member, "doc-0", SIZE)).isEqualTo(SIZE);
	}

	@Test
	void refusalIsReportedForAMinute() {
		Member member = this.cluster.join("m1");
		fill(member);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(member.engine.diagnostics().warnings()).singleElement()
			.asString()
			.contains("has refused new ones", "type 'pinned'");
		Map<String, Object> report = ReportJson.of(this.cluster.await(member.engine.diagnostics().report()));
		assertThat(JsonPath.<Map<String, Object>>read(report, "$.nodes[0]"))
			.containsEntry("processMemoryUsed", used(member))
			.containsEntry("processMemoryLimit", LIMIT);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(member.engine.diagnostics().warnings()).isEmpty();
	}

	@Test
	void processesThatWaitForRoomAreReported() {
		assertThat(overloadByFailover().engine.diagnostics().warnings()).singleElement()
			.asString()
			.containsPattern("\\d+ of its processes wait for room");
	}

	/**
	 * Let a node take over more processes than fit, none of which can be passivated.
	 */
	private Member overloadByFailover() {
		Member survivor = this.cluster.join("m1");
		Member lost = this.cluster.join("m2");
		FAILING_OVER.forEach((id) -> call(survivor, id, SIZE));
		this.cluster.advance(Duration.ofSeconds(2));
		this.cluster.kill(lost);
		this.cluster.advance(Duration.ofSeconds(20));
		return survivor;
	}

	/**
	 * Call new processes that are never passivated, until one is refused.
	 * @return the id of the refused process
	 */
	private String fill(Member member) {
		for (String id : ids("pinned", 2000)) {
			try {
				call(member, id, SIZE);
			}
			catch (CompletionException ex) {
				assertThat(ex).hasCauseInstanceOf(NodeOverloadedException.class);
				return id;
			}
		}
		return fail("No process was refused");
	}

	private static List<String> ids(String type, int count) {
		return IntStream.range(0, count).mapToObj((number) -> type + "-" + number).toList();
	}

	private static long used(Member member) {
		return member.memory.processes().used();
	}

	private Object call(Member member, String id, Object message) {
		return this.cluster.await(callAsync(member, id, message));
	}

	private static CompletableFuture<Object> callAsync(Member member, String id, Object message) {
		return member.hub.call(id, message).toCompletableFuture();
	}

	static class Document implements HandoverAware<String> {

		private String text = "";

		Object handle(Object message, ProcessContext context) {
			if (message instanceof Integer size) {
				this.text = "x".repeat(size);
			}
			else if (message.equals("timer")) {
				context.scheduleOnce(Duration.ofHours(1), "length");
			}
			return this.text.length();
		}

		@Override
		public String handoverState() {
			return this.text;
		}

		@Override
		public void restoreState(String state) {
			this.text = state;
		}

	}

}
