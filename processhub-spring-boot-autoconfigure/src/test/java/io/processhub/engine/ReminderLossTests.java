/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.util.Assert;

import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slot;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.process.ProcessContext;
import io.processhub.process.When;
import io.processhub.state.PersistenceSettings;
import io.processhub.strategy.partition.StaticQuorum;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;
import io.processhub.testing.DurabilitySource;
import io.processhub.time.Backoff;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for reminders that change or fire while their process moves, stops or is
 * passivated.
 */
@Tag("integration")
class ReminderLossTests {

	private static final Duration SOON = Duration.ofSeconds(20);

	private static final Duration MOMENT = Duration.ofSeconds(1);

	private final TestCluster cluster = new TestCluster();

	/**
	 * Completes with the message that the handler of "wait" continues with.
	 */
	private final CompletableFuture<Object> busy = new CompletableFuture<>();

	@Test
	void reminderFiresAgainIfItsHandlerHangsDuringAMoveAndTheNodeIsKilled() {
		PersistenceSettings atomic = new PersistenceSettings(Durability.NONE, 1, null, null, null, true);
		useType((states) -> atomic, hangOnFirstAdd(false));
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		call(first, id, Map.of("once", SOON));
		call(first, id, "increment");
		this.cluster.advance(SOON.plus(MOMENT));
		first.hub.move(id, first.hub.localNode());
		this.cluster.advance(Duration.ofSeconds(5));
		this.cluster.kill(second);
		assertThat(countLater(first, id)).isEqualTo(2L);
	}

	@Test
	void reminderIsRetriedIfItsHandlerFailsAfterACheckpointDuringAMove() {
		this.cluster.durability = Durability.STORE;
		useType(UnaryOperator.identity(), hangOnFirstAdd(true));
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		call(first, id, Map.of("once", SOON));
		this.cluster.advance(SOON.plus(MOMENT));
		CompletableFuture<Void> move = first.hub.move(id, first.hub.localNode());
		this.cluster.advance(MOMENT);
		this.busy.completeExceptionally(new IllegalStateException("Interrupted"));
		this.cluster.await(move);
		assertThat(countLater(first, id)).isEqualTo(1L);
	}

	@ParameterizedTest
	@CsvSource({ "PERIODIC, false", "CLUSTER, false", "STORE, false", "CLUSTER, true", "STORE, true" })
	void reminderIsRetriedIfItsHandlerFailsAfterACheckpointAndTheRestartFailsToo(Durability durability, boolean moves) {
		AtomicInteger starts = new AtomicInteger();
		this.cluster.durability = durability;
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void started(ProcessContext context) {
				Assert.state(starts.incrementAndGet() != 2 || member.name.equals("m1"), "Told not to restart");
				super.started(context);
			}

		};
		useType(UnaryOperator.identity(), hangOnFirstAdd(true));
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		call(first, id, Map.of("once", SOON));
		this.cluster.advance(SOON.plus(MOMENT));
		Member target = moves ? first : second;
		CompletableFuture<Void> move = first.hub.move(id, target.hub.localNode());
		this.cluster.advance(MOMENT);
		this.busy.completeExceptionally(new IllegalStateException("Interrupted"));
		assertThat(countLater(first, id)).isEqualTo(1L);
		assertThat(move).isCompleted();
		assertThat(first.hub.lookup(id).orElseThrow().node()).isEqualTo(target.hub.localNode());
	}

	@ParameterizedTest
	@EnumSource(names = { "CLUSTER", "STORE" })
	void retryAfterACheckpointSurvivesAShutdownWhileEveryRestartFails(Durability durability) {
		Member first = joinWithFailingRestarts(durability);
		Member second = this.cluster.join("m2");
		String id = failReminderAfterCheckpoint(first, second);
		CompletableFuture<?> stop = second.engine.stop(Duration.ofMinutes(5)).toCompletableFuture();
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(stop).isCompleted();
		this.cluster.kill(second);
		assertThat(countLater(first, id)).isEqualTo(1L);
	}

	@ParameterizedTest
	@EnumSource(names = { "CLUSTER", "STORE" })
	void retryAfterACheckpointSurvivesAFailoverWhileEveryRestartFails(Durability durability) {
		Member first = joinWithFailingRestarts(durability);
		Member second = this.cluster.join("m2");
		String id = failReminderAfterCheckpoint(first, second);
		this.cluster.kill(second);
		assertThat(countLater(first, id)).isEqualTo(1L);
	}

	@Test
	void processThatSetsAReminderAfterItWasFoundIdleIsNotPassivated() {
		Duration idle = Duration.ofMinutes(1);
		this.cluster.onDemand = new OnDemand("p*", idle);
		Member member = this.cluster.join("m1");
		// One more process than a batch of passivations has
		List<String> ids = IntStream.rangeClosed(0, 500).mapToObj((i) -> "p" + i).toList();
		ids.forEach((id) -> member.hub.send(id, "get"));
		this.cluster.advance(idle.minus(MOMENT));
		this.cluster.heldUp = true;
		List<String> running = ids;
		while (running.size() == ids.size()) {
			this.cluster.advance(MOMENT);
			running = ids.stream().filter((id) -> !member.parts().supervisor().isSuspended(id, 0)).toList();
		}
		assertThat(running).hasSize(1);
		call(member, running.get(0), Map.of("once", SOON));
		this.cluster.release();
		this.cluster.advance(SOON.plus(MOMENT));
		assertThat(call(member, running.get(0), "get")).isEqualTo(1L);
	}

	@Test
	void firstReminderOfAStatelessProcessIsBackedUpAfterAMove() {
		useStatelessType();
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		whileHandlerWaits(first, id, () -> first.hub.move(id, first.hub.localNode()), Map.of("once", SOON));
		this.cluster.advance(Duration.ofSeconds(5));
		this.cluster.kill(first);
		assertThat(countLater(second, id)).isEqualTo(1L);
	}

	@Test
	void lastReminderOfAStatelessProcessStaysCancelledAfterAChangeOfItsSpec() {
		useStatelessType();
		Member member = this.cluster.join("m1");
		ProcessSpec spec = ProcessSpec.of("p", TestCluster.TYPE);
		this.cluster.await(member.hub.ensure("set", List.of(spec)));
		call(member, "p", Map.of("once", SOON));
		whileHandlerWaits(member, "p",
				() -> member.hub.ensure("set", List.of(spec.withRestart(RestartPolicy.TRANSIENT)))
					.toCompletionStage()
					.toCompletableFuture(),
				Map.of("once", false));
		assertThat(countLater(member, "p")).isEqualTo(0L);
	}

	@Test
	void lastReminderOfAStatelessProcessStaysCancelledAfterAShutdownWithoutATarget() {
		useStatelessType();
		Member first = this.cluster.join("m1");
		String id = this.cluster.startOn(first);
		call(first, id, Map.of("once", SOON));
		whileHandlerWaits(first, id, () -> first.engine.stop(Duration.ofSeconds(30)).toCompletableFuture(),
				Map.of("once", false));
		this.cluster.kill(first);
		assertThat(countLater(this.cluster.join("m2"), id)).isEqualTo(0L);
	}

	@Test
	void unwrittenReminderOfAStatelessProcessSurvivesTheLossOfTheQuorum() {
		useStatelessType();
		this.cluster.partitionTolerance = new StaticQuorum(2, false);
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(first);
		this.cluster.heldUp = true;
		call(first, id, Map.of("once", SOON));
		this.cluster.kill(second);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(first.hub.isPartitioned()).isTrue();
		this.cluster.dropHeldUp();
		this.cluster.join("m3");
		assertThat(countLater(first, id)).isEqualTo(1L);
	}

	@Test
	void reminderOfAProcessThatSupportsPassivationSurvivesTheLossOfItsRecord() {
		this.cluster.onDemand = new OnDemand("p*", Duration.ofMinutes(5));
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(first);
		call(first, id, Map.of("once", SOON));
		ProcessRecord record = this.cluster.directory().get(id);
		// This slot lacks the record, and has a revision that hides the loss
		Slot slot = new Slot();
		slot.execute(new SlotCommand.Change(0,
				List.of(new SlotOperation.Restore(record), new SlotOperation.Abandon(id, record.epoch()))));
		this.cluster.slots.put(Slots.of(id), slot);
		this.cluster.kill(second);
		assertThat(countLater(first, id)).isEqualTo(1L);
	}

	@Test
	void remindersRevertWithTheStateIfAnUnserializableAutoProcessFailsOver() {
		this.cluster.durability = Durability.PERIODIC;
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		call(first, id, Map.of("old", SOON));
		call(first, id, "break");
		call(first, id, Map.of("old", false, "new", SOON, "newer", SOON));
		this.cluster.advance(Duration.ofSeconds(5));
		this.cluster.kill(second);
		assertThat(countLater(first, id)).isEqualTo(1L);
	}

	@ParameterizedTest
	@DurabilitySource
	void failingReminderThatEachInstanceSetsToAFixedTimeKeepsItsBackoff(Durability durability) {
		When when = When.at(this.cluster.scheduler.clock().instant().plus(SOON));
		this.cluster.durability = durability;
		this.cluster.otherAway = true;
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void started(ProcessContext context) {
				context.remind("once", when, "add if possible");
			}

		};
		Member member = this.cluster.join("m1");
		String id = this.cluster.startOn(member);
		// The attempts begin after 0, 1, 3, 7 and 15 seconds
		this.cluster.advance(SOON.plusSeconds(25));
		assertThat(member.hub.lookup(id).orElseThrow().instance().restarts()).isEqualTo(5);
	}

	/**
	 * Begin an operation that has to wait for a handler, and let that handler continue
	 * with the given message.
	 */
	private void whileHandlerWaits(Member caller, String id, Supplier<CompletableFuture<?>> operation, Object message) {
		caller.hub.send(id, "wait");
		this.cluster.run();
		CompletableFuture<?> done = operation.get();
		this.cluster.advance(MOMENT);
		assertThat(done).isNotDone();
		this.busy.complete(message);
		this.cluster.await(done);
	}

	/**
	 * Start the first member of a cluster whose other members can start a process only
	 * until {@link #busy} has completed.
	 */
	private Member joinWithFailingRestarts(Durability durability) {
		this.cluster.durability = durability;
		this.cluster.backoff = new Backoff(MOMENT, 1, MOMENT, 0);
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void started(ProcessContext context) {
				Assert.state(!ReminderLossTests.this.busy.isDone() || member.name.equals("m1"), "Told not to restart");
				super.started(context);
			}

		};
		useType(UnaryOperator.identity(), hangOnFirstAdd(true));
		return this.cluster.join("m1");
	}

	private String failReminderAfterCheckpoint(Member caller, Member host) {
		String id = this.cluster.startOn(host);
		call(caller, id, Map.of("once", SOON));
		this.cluster.advance(SOON.plus(MOMENT));
		this.busy.completeExceptionally(new IllegalStateException("Interrupted"));
		this.cluster.advance(MOMENT.multipliedBy(3));
		return id;
	}

	private MessageHandlers hangOnFirstAdd(boolean checkpoint) {
		AtomicBoolean first = new AtomicBoolean(true);
		return MessageHandlers.forAll((instance, message, context) -> {
			if (!message.equals("add") || !first.getAndSet(false)) {
				return ((Counter) instance).handle(message);
			}
			if (checkpoint) {
				context.checkpoint();
			}
			return this.busy;
		});
	}

	private void useStatelessType() {
		this.cluster.instances = (member) -> () -> new StatelessCounter(this.cluster);
		useType(UnaryOperator.identity(), MessageHandlers.forAll((instance, message, context) -> {
			Counter counter = (Counter) instance;
			return message.equals("wait") ? this.busy.thenApply(counter::handle) : counter.handle(message);
		}));
	}

	private void useType(UnaryOperator<PersistenceSettings> persistence, MessageHandlers handlers) {
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), handlers)
					.withPersistence(persistence.apply(type.states()));
	}

	private Object countLater(Member caller, String id) {
		this.cluster.advance(SOON.multipliedBy(3));
		return call(caller, id, "get");
	}

	private Object call(Member caller, String id, Object message) {
		return this.cluster.<Object>await(caller.hub.call(id, message));
	}

	private static final class StatelessCounter extends Counter {

		StatelessCounter(TestCluster cluster) {
			super(cluster);
		}

		@Override
		public @Nullable Long handoverState() {
			return null;
		}

	}

}
