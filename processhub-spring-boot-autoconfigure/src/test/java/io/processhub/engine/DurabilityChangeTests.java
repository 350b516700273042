/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slot;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.process.HandoverAware;
import io.processhub.process.When;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.PersistenceSettings;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for types whose {@code durable} differs from node to node, as it does while a
 * version of the application replaces another.
 */
@Tag("integration")
class DurabilityChangeTests {

	private static final List<String> IDS = IntStream.range(0, 12).mapToObj((i) -> "p" + i).toList();

	private final TestCluster cluster = new TestCluster();

	static Stream<Arguments> changes() {
		return DurabilitySource.LEVELS.stream()
			.flatMap((from) -> DurabilitySource.LEVELS.stream()
				.filter((to) -> to != from)
				.map((to) -> Arguments.of(from, to)));
	}

	@ParameterizedTest
	@MethodSource("changes")
	void nothingIsLostWhenNodesAreReplacedThereAndBack(Durability from, Durability to) {
		Member first = join("m1", from);
		Member second = join("m2", from);
		start(first);
		long count = 0;
		for (Durability next : List.of(to, from, to)) {
			first = replace(first, next, ++count);
			second = replace(second, next, ++count);
		}
		assertThat(add(first)).containsOnly(++count);
	}

	/**
	 * {@code @ProcessState} fields are JSON on all nodes, so their encoding does not show
	 * whether the store has them.
	 */
	@ParameterizedTest
	@MethodSource("changes")
	void fieldsAreKeptWhenNodesAreReplacedThereAndBack(Durability from, Durability to) {
		useStateFields();
		nothingIsLostWhenNodesAreReplacedThereAndBack(from, to);
	}

	@ParameterizedTest
	@MethodSource("changes")
	void fieldsAreKeptWhenANodeIsKilled(Durability from, Durability to) {
		useStateFields();
		killedNodeLosesNoMoreThanItsDurabilityAllows(from, to);
	}

	private void useStateFields() {
		JsonStateSerializer json = new JsonStateSerializer(new JacksonStoreCodec(), Long.class, Object.class);
		this.cluster.typeChange = (type) -> type
			.withPersistence(new PersistenceSettings(type.durability(), 1, json, HandoverAware.class::cast));
	}

	/**
	 * Replace a node, and call the processes while both kinds are there.
	 */
	private Member replace(Member old, Durability next, long count) {
		Member joined = join(old.name + "'", next);
		assertThat(add(joined)).containsOnly(count);
		this.cluster.leave(old);
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(get(joined)).containsOnly(count);
		return joined;
	}

	@ParameterizedTest
	@MethodSource("changes")
	void killedNodeLosesNoMoreThanItsDurabilityAllows(Durability from, Durability to) {
		Member old = join("old", from);
		start(old);
		add(old);
		Member next = join("new", to);
		Member other = join("old too", from);
		add(next);
		this.cluster.advance(Duration.ofSeconds(3));
		for (Member killed : List.of(next, old)) {
			boolean kept = (killed == next) ? to != Durability.NONE : from != Durability.NONE;
			List<String> there = IDS.stream().filter((id) -> killed.parts().supervisor().contains(id)).toList();
			assertThat(there).isNotEmpty();
			List<Long> before = get(other);
			this.cluster.kill(killed);
			this.cluster.advance(Duration.ofSeconds(5));
			List<Long> after = get(other);
			IntStream.range(0, IDS.size())
				.filter((i) -> kept || !there.contains(IDS.get(i)))
				.forEach((i) -> assertThat(after.get(i)).as(IDS.get(i)).isEqualTo(before.get(i)));
			if (killed == next) {
				join("next", to);
				this.cluster.advance(Duration.ofSeconds(3));
			}
		}
	}

	/**
	 * The node that is to store the process has its state from the directory when another
	 * one gets the process, with the same state.
	 */
	@Test
	void processRunsOnceWhenTwoNodesTakeItAtOnce() {
		Member old = join("old", Durability.PERIODIC);
		String id = this.cluster.startOn(old);
		this.cluster.<Object>await(old.hub.call(id, "add"));
		Member first = join("first", Durability.STORE);
		Member second = join("second", Durability.STORE);
		this.cluster.advance(Duration.ofSeconds(3));
		AtomicReference<Member> taker = new AtomicReference<>();
		AtomicReference<CompletableFuture<Object>> answer = new AtomicReference<>();
		this.cluster.commands = (command) -> {
			ProcessRecord present = this.cluster.directory().get(id);
			if (taker.get() == null && !present.node().equals(old.hub.localNode().id())
					&& command instanceof SlotCommand.Change change
					&& change.operations().get(0) instanceof SlotOperation.Checkpoint) {
				Member other = present.node().equals(first.hub.localNode().id()) ? second : first;
				taker.set(other);
				Slot slot = this.cluster.slots.get(Slots.of(id));
				slot.execute(new SlotCommand.Change(0,
						List.of(new SlotOperation.Assign(id, present.epoch(), other.hub.localNode().id(), 99, null))));
				answer.set(((other == first) ? second : first).hub.call(id, "add"));
			}
		};
		this.cluster.kill(old);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.cluster.<Object>await(answer.get())).isEqualTo(2L);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.cluster.<Object>await(first.hub.call(id, "get"))).isEqualTo(2L);
		assertThat(Stream.of(first, second).filter((member) -> member.parts().supervisor().contains(id))).hasSize(1);
	}

	@Test
	void argumentIsKnownOnAllNodesAndStored() {
		Member old = join("old", Durability.PERIODIC);
		Member next = join("new", Durability.STORE);
		this.cluster.await(next.hub.start(ProcessSpec.of("a", TestCluster.TYPE, "argument")));
		assertThat(argument(old)).isEqualTo("argument");
		this.cluster.leave(old);
		assertThat(argument(next)).isEqualTo("argument");
		this.cluster.kill(next);
		this.cluster.slots.clear();
		assertThat(argument(join("next", Durability.STORE))).isEqualTo("argument");
	}

	private static @Nullable Object argument(Member member) {
		return member.hub.lookup("a").orElseThrow().spec().argument();
	}

	@Test
	void processThatWasStoppedWithoutTheStoreBeginsAnew() {
		Member old = join("old", Durability.PERIODIC);
		Member next = join("new", Durability.STORE);
		start(next);
		add(next);
		this.cluster.await(old.hub.stop(IDS.toArray(String[]::new)));
		this.cluster.leave(old);
		start(next);
		assertThat(get(next)).containsOnly(0L);
	}

	/**
	 * It would begin without its state, and be there again and again.
	 */
	@Test
	void processThatIsNotStoredAnyMoreIsNotBackWhenAllNodesWereDown() {
		this.cluster.types = (name) -> List.of(TestCluster.TYPE, "other");
		Member old = join("old", Durability.STORE);
		start(old);
		this.cluster.await(old.hub.start(ProcessSpec.of("a", "other")));
		this.cluster.kill(old);
		this.cluster.slots.clear();
		this.cluster.typeChange = (type) -> type.name().equals("other") ? type
				: type.withDurability(Durability.PERIODIC);
		Member next = join("next", Durability.STORE);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(next.hub.processes()).extracting(ProcessInfo::id).containsExactly("a");
	}

	/**
	 * The others would not find their states.
	 */
	@Test
	void processesStayAwakeAsLongAsThereAreNodesWithoutAStore() {
		Member old = join("old", Durability.PERIODIC);
		this.cluster.onDemand = new OnDemand("p*", Duration.ofSeconds(10));
		Member next = join("new", Durability.STORE);
		assertThat(add(next)).containsOnly(1L);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(next.hub.size()).isEqualTo(IDS.size());
		this.cluster.leave(old);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(next.hub.size()).isZero();
		assertThat(add(next)).containsOnly(2L);
	}

	/**
	 * Nodes that wake them too, but from no store, would start them without their states.
	 */
	@Test
	void processesStayAwakeEvenIfNodesWithoutAStoreStartThemOnDemand() {
		this.cluster.onDemand = new OnDemand("p*", Duration.ofSeconds(10));
		Member old = join("old", Durability.PERIODIC);
		Member next = join("new", Durability.STORE);
		add(next);
		List<String> stored = IDS.stream().filter((id) -> next.parts().supervisor().contains(id)).toList();
		assertThat(stored).isNotEmpty();
		this.cluster.advance(Duration.ofMinutes(1));
		this.cluster.leave(next);
		assertThat(stored)
			.allSatisfy((id) -> assertThat(this.cluster.<Object>await(old.hub.call(id, "get"))).isEqualTo(1L));
	}

	@ParameterizedTest
	@MethodSource("changes")
	void remindersComeThoughTheirProcessHasNoState(Durability from, Durability to) {
		List<Object> handled = new ArrayList<>();
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			Object handle(Object message) {
				handled.add(message);
				return super.handle(message);
			}

			@Override
			public @Nullable Long handoverState() {
				return null;
			}

		};
		Member old = join("old", from);
		String id = this.cluster.startOn(old);
		this.cluster.<Object>await(old.hub.call(id, Map.of("r", When.in(Duration.ofMinutes(1)))));
		join("new", to);
		this.cluster.leave(old);
		assertThat(handled).doesNotContain("add");
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(handled).containsOnlyOnce("add");
	}

	private Member join(String name, Durability durability) {
		this.cluster.durability = durability;
		return this.cluster.join(name);
	}

	private void start(Member member) {
		IDS.forEach((id) -> this.cluster.await(member.hub.start(ProcessSpec.of(id, TestCluster.TYPE))));
	}

	private List<Long> add(Member caller) {
		return call(caller, "add");
	}

	private List<Long> get(Member caller) {
		return call(caller, "get");
	}

	private List<Long> call(Member caller, String message) {
		return IDS.stream()
			.map((id) -> ((Number) this.cluster.<Object>await(caller.hub.call(id, message))).longValue())
			.toList();
	}

}
