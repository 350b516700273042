/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.process.ProcessContext;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.WorkStatus;
import io.processhub.store.MessagePolicy;
import io.processhub.store.StateSave;
import io.processhub.store.StoredState;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType.InstanceFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that only the stored on-demand processes with work continue when they lose their
 * node, and that the others behave as passivated ones.
 */
@Tag("integration")
class LostNodePassivationTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration WHILE = Duration.ofSeconds(3);

	private final TestCluster cluster = new TestCluster();

	private final List<String> loaded = new ArrayList<>();

	private boolean mayActOnStart = true;

	private boolean stateless;

	private int exports;

	private Member first;

	private Member second;

	@BeforeEach
	void useTheDefaultIdleTime() {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = OnDemand.withDefaultIdle("p*", null);
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.cluster.beforeTake = this.loaded::add;
		this.cluster.instances = (member) -> new InstanceFactory() {

			@Override
			public Object create() {
				return new Room();
			}

			@Override
			public boolean mayActOnStart() {
				return LostNodePassivationTests.this.mayActOnStart;
			}

		};
	}

	@ParameterizedTest
	@EnumSource
	void processWithoutWorkIsPassivatedAndKeepsItsSpecAndState(Loss loss) {
		String id = startAndCall(join(), "add");
		lose(loss);
		assertPassivated(id);
		assertThat(call(id, "argument")).isEqualTo("custom");
		assertThat(call(id, "get")).isEqualTo(1L);
		assertThat(call(id, "why")).isEqualTo("WOKEN with state");
	}

	@ParameterizedTest
	@EnumSource
	void reminderOfAPassivatedProcessFires(Loss loss) {
		String id = startAndCall(join(), Map.of("later", Duration.ofMinutes(1)));
		lose(loss);
		assertPassivated(id);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.loaded).containsExactly(id);
		assertThat(call(id, "get")).isEqualTo(1L);
	}

	@ParameterizedTest
	@EnumSource
	void processWhoseHandlerHasOnlySetATimerStaysActive(Loss loss) {
		String id = startAndCall(join(), "add");
		call(id, "timer");
		lose(loss);
		assertActive(id);
	}

	@ParameterizedTest
	@EnumSource
	void processThatSetsATimerInStartedStaysActive(Loss loss) {
		String id = join();
		this.cluster.await(this.first.hub.start(ProcessSpec.of(id, TestCluster.TYPE, "ticking"))).orThrow();
		call(id, "add");
		lose(loss);
		assertActive(id);
	}

	@ParameterizedTest
	@EnumSource
	void processOfATypeThatIsNeverIdleStaysActive(Loss loss) {
		this.cluster.onDemand = new OnDemand("p*", null);
		String id = startAndCall(join(), "add");
		lose(loss);
		assertActive(id);
	}

	@ParameterizedTest
	@EnumSource
	void processWithMetadataStaysActive(Loss loss) {
		String id = startAndCall(join(), "add");
		this.cluster.await(this.first.hub.updateMetadata(id, Map.of("city", "Berlin")));
		lose(loss);
		assertActive(id);
	}

	@ParameterizedTest
	@EnumSource(names = { "KILL", "LEAVE", "DRAIN" })
	void processWithASubscriberStaysActive(Loss loss) {
		TickerProcess.runIn(this.cluster);
		String id = join();
		Ticker ticker = this.first.hub.client(Ticker.class, id);
		this.cluster.await(ticker.tick(1));
		Watcher watcher = Watcher.of(ticker.strict());
		this.cluster.run();
		assertThat(book(id).work()).isEqualTo(WorkStatus.PRESENT);
		lose(loss);
		assertActive(id);
		this.cluster.await(ticker.tick(1));
		assertThat(watcher.items).containsExactly(2L);
	}

	@ParameterizedTest
	@EnumSource
	void processWithNothingToRememberLeavesNoRow(Loss loss) {
		this.stateless = true;
		this.cluster.form = new JsonStateSerializer(new JacksonStoreCodec(), Object.class, Object.class);
		String id = join();
		call(id, Map.of("later", Duration.ofDays(1)));
		call(id, Map.of("later", "cancel"));
		lose(loss);
		assertThat(this.cluster.store.contains("test", id)).isFalse();
	}

	@Test
	void processIsPassivatedOnceItsTimerHasFired() {
		String id = startAndCall(join(), "timer");
		this.cluster.advance(Duration.ofMinutes(11));
		lose(Loss.KILL);
		assertPassivated(id);
	}

	@Test
	void onlyTheFirstTimerCausesAWrite() {
		String id = startAndCall(join(), "add");
		AtomicInteger saves = new AtomicInteger();
		this.cluster.beforeSave = saves::incrementAndGet;
		for (int i = 0; i < 5; i++) {
			call(id, "timer");
		}
		assertThat(saves).hasValue(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void rowThatDoesNotSayWhetherItHasWorkIsActivatedIfTheStartCanCreateWork(boolean mayActOnStart) {
		this.mayActOnStart = mayActOnStart;
		String id = startAndCall(join(), "add");
		StoredState state = this.cluster.store.state("test", id);
		StoredState earlier = SnapshotFormat.toColumns(SnapshotFormat.fromColumns(state).withWork(WorkStatus.UNKNOWN));
		this.cluster.store.save("test",
				List.of(new StateSave(id, this.cluster.directory().get(id).epoch(), Long.MAX_VALUE, earlier)));
		lose(Loss.KILL_ALL);
		assertThat(this.cluster.directory().containsKey(id)).isEqualTo(mayActOnStart);
		assertThat(call(id, "get")).isEqualTo(1L);
	}

	@Test
	void waitingMessageIsDeliveredAfterARestart() {
		String id = startAndCall(join(), "add");
		this.second.stuck = true;
		this.cluster.await(this.first.hub.send(id, "add", SendOptions.durable()));
		lose(Loss.KILL_ALL);
		assertThat(this.loaded).containsExactly(id);
		assertThat(call(id, "get")).isEqualTo(2L);
	}

	@Test
	void processExpiresAfterARestart() {
		this.cluster.onDemand = OnDemand.withDefaultIdle("p*", Duration.ofMinutes(1));
		String id = startAndCall(join(), "add");
		lose(Loss.KILL_ALL);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.cluster.store.contains("test", id)).isFalse();
		assertThat(this.loaded).isEmpty();
	}

	@Test
	void passivationFencesTheInstanceOfAnIsolatedNode() {
		String id = startAndCall(join(), "add");
		long epoch = this.cluster.directory().get(id).epoch();
		lose(Loss.KILL);
		assertThat(this.cluster.store.save("test", List.of(new StateSave(id, epoch, Long.MAX_VALUE, StoredState.NONE))))
			.containsExactly(false);
		assertThat(this.cluster.store.asleep("test", List.of(id)).getFirst().epoch()).isGreaterThan(epoch);
	}

	@Test
	void stateThatOnlyTheDirectoryHasIsNotDiscarded() {
		this.cluster.copiedInOutages = true;
		String id = startAndCall(join(), "add");
		this.cluster.storeAway = true;
		call(id, "add");
		this.cluster.kill(this.second);
		this.cluster.storeAway = false;
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(call(id, "get")).isEqualTo(2L);
	}

	@Test
	void lockedRowDelaysNoOtherProcess() {
		join();
		List<String> ids = fill(20);
		this.cluster.locks.lockProcess(ids.getFirst());
		lose(Loss.KILL);
		assertThat(this.cluster.directory()).containsKey(ids.getFirst())
			.doesNotContainKeys(ids.subList(1, ids.size()).toArray(String[]::new));
		this.cluster.locks.unlockAll();
		this.cluster.advance(WHILE);
		ids.forEach(this::assertPassivated);
	}

	@Test
	void callWaitsForFewBatchesOfAFailoverAndOnlyItsStateIsLoaded() {
		join();
		List<String> ids = fill(3000);
		assertThat(ids).hasSizeGreaterThan(1200);
		String last = Collections.max(ids, Comparator.comparingInt(Slots::of));
		AtomicInteger claims = new AtomicInteger();
		this.cluster.commands = (command) -> {
			if (command instanceof SlotCommand.Change change) {
				claims.addAndGet(
						(int) change.operations().stream().filter(SlotOperation.Assign.class::isInstance).count());
			}
		};
		this.second.stuck = true;
		CompletionStage<Integer> claimsBeforeReply = this.first.hub.call(last, "get")
			.thenApply((reply) -> claims.get());
		lose(Loss.KILL);
		assertThat(this.cluster.await(claimsBeforeReply)).isLessThan(600);
		assertThat(this.loaded).containsExactly(last);
		assertThat(this.cluster.store.asleep("test", ids)).hasSize(ids.size() - 1);
	}

	@Test
	void shutdownSerializesNoState() {
		String id = startAndCall(join(), "timer");
		this.cluster.leave(this.first);
		this.exports = 0;
		this.cluster.leave(this.second);
		assertThat(this.exports).isZero();
		assertThat(this.cluster.slots.get(Slots.of(id)).execute(new SlotCommand.ReadAll()).records()).singleElement()
			.extracting(ProcessRecord::handover)
			.isNull();
	}

	/**
	 * Start two nodes.
	 * @return an id that belongs on the second
	 */
	private String join() {
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
		return this.cluster.idOn(this.second);
	}

	private String startAndCall(String id, Object message) {
		this.cluster.await(this.first.hub.start(ProcessSpec.of(id, TestCluster.TYPE, "custom"))).orThrow();
		call(id, message);
		return id;
	}

	/**
	 * Call a number of processes.
	 * @return the ids of those on the second node
	 */
	private List<String> fill(int count) {
		this.cluster.await(CompletableFuture.allOf(IntStream.range(0, count)
			.mapToObj((i) -> this.first.hub.call("p" + i, "add").toCompletableFuture())
			.toArray(CompletableFuture[]::new)));
		return this.cluster.directory()
			.values()
			.stream()
			.filter((record) -> record.node().equals(this.second.hub.localNode().id()))
			.map(ProcessRecord::id)
			.toList();
	}

	private void lose(Loss loss) {
		this.loaded.clear();
		switch (loss) {
			case KILL -> this.cluster.kill(this.second);
			case LEAVE -> this.cluster.leave(this.second);
			case DRAIN -> this.cluster.await(this.second.hub.drain());
			case KILL_ALL -> {
				this.first.dead = true;
				this.cluster.kill(this.second);
				this.cluster.kill(this.first);
				restart();
			}
			case STOP_ALL -> {
				this.cluster.leave(this.first);
				this.cluster.leave(this.second);
				restart();
			}
		}
		this.cluster.advance(WHILE);
	}

	private void restart() {
		this.cluster.slots.clear();
		this.first = this.cluster.join("m3");
	}

	private Object call(String id, Object message) {
		return this.cluster.<Object>await(this.first.hub.call(id, message));
	}

	private Snapshot book(String id) {
		return SnapshotFormat.fromColumns(this.cluster.store.state("test", id));
	}

	private void assertPassivated(String id) {
		assertThat(this.cluster.directory()).doesNotContainKey(id);
		assertThat(this.cluster.store.asleep("test", List.of(id))).hasSize(1);
		assertThat(this.loaded).doesNotContain(id);
	}

	private void assertActive(String id) {
		assertThat(this.first.parts().hub().supervisor.instance(id)).isNotNull();
	}

	/**
	 * The ways in which the processes of the second node lose that node.
	 */
	enum Loss {

		KILL, LEAVE, DRAIN, KILL_ALL, STOP_ALL

	}

	private final class Room extends Counter {

		private @Nullable ProcessContext context;

		Room() {
			super(LostNodePassivationTests.this.cluster);
		}

		@Override
		public void started(ProcessContext context) {
			super.started(context);
			this.context = context;
			if ("ticking".equals(context.argument())) {
				context.scheduleAtFixedRate(SECOND, SECOND, "get");
			}
		}

		@Override
		Object handle(Object message) {
			ProcessContext context = Objects.requireNonNull(this.context);
			return switch (message.toString()) {
				case "argument" -> context.argument(String.class);
				case "timer" -> {
					context.scheduleOnce(Duration.ofMinutes(10), "add");
					yield true;
				}
				default -> super.handle(message);
			};
		}

		@Override
		public @Nullable Long handoverState() {
			LostNodePassivationTests.this.exports++;
			return LostNodePassivationTests.this.stateless ? null : super.handoverState();
		}

	}

}
