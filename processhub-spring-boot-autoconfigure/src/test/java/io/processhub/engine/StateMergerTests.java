/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.engine.heal.StateMerger;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.process.ProcessContext;
import io.processhub.state.CallDeduplicationTable;
import io.processhub.state.PersistenceSettings;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;
import io.processhub.strategy.distribution.Sticky;
import io.processhub.strategy.partition.StaticQuorum;
import io.processhub.strategy.redundancy.Replication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StateMerger}: what becomes of the states of instances that were
 * stopped because of what went on between two sides of the cluster.
 */
@ExtendWith(OutputCaptureExtension.class)
class StateMergerTests {

	private static final Duration MOMENT = Duration.ofSeconds(2);

	private final TestCluster cluster = new TestCluster();

	@Test
	void survivorIsGivenTheStateOfTheOtherInstance() {
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = startOn(second);
		add(second, id, 3);
		takeForDead(second);
		add(first, id, 2);
		add(second, id, 4);
		assertThat(count(second, id)).isEqualTo(7);
		assertThat(count(first, id)).isEqualTo(2);
		this.cluster.joinAgain(second, "m3");
		assertThat(running(id)).isOne();
		assertThat(count(first, id)).isEqualTo(9);
		assertThat(count(second, id)).isEqualTo(9);
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(count(first, id)).as("it is merged once").isEqualTo(9);
		assertThat(second.parts().supervisor().states().unmergedStates()).isEmpty();
		assertThat(second.parts().merger().isIdle()).isTrue();
	}

	@Test
	void manyStatesAreMerged() {
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		List<String> ids = IntStream.range(0, 500).mapToObj((i) -> "many-" + i).toList();
		this.cluster.await(first.hub.start(ids.stream().map((id) -> ProcessSpec.of(id, TestCluster.TYPE)).toList(),
				StartOptions.defaults()));
		List<String> onSecond = ids.stream().filter(second.parts().supervisor()::contains).toList();
		assertThat(onSecond).hasSizeGreaterThan(2 * 64);
		takeForDead(second);
		ids.forEach((id) -> first.hub.send(id, "add"));
		onSecond.forEach((id) -> second.hub.send(id, "add"));
		this.cluster.run();
		this.cluster.joinAgain(second, "m3");
		for (String id : ids) {
			assertThat(count(first, id)).isEqualTo(onSecond.contains(id) ? 2 : 1);
		}
	}

	@Test
	void survivorsThatHangDoNotDelayOtherMerges() {
		allowHanging();
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		this.cluster.await(first.hub.start(
				IntStream.range(0, 500).mapToObj((i) -> ProcessSpec.of("p" + i, TestCluster.TYPE)).toList(),
				StartOptions.defaults()));
		List<String> ids = List.copyOf(second.parts().supervisor().ids());
		List<String> healthy = ids.stream().filter((id) -> id.endsWith("7")).toList();
		takeForDead(second);
		ids.forEach((id) -> first.hub.send(id, healthy.contains(id) ? "add" : "hang"));
		ids.forEach((id) -> second.hub.send(id, "add"));
		this.cluster.run();
		this.cluster.joinAgain(second, "m3");
		assertThat(healthy).isNotEmpty().allMatch((id) -> count(first, id) == 2);
	}

	@Test
	void stateOfWhatWasStoppedOnTheSideThatStaysIsDropped() {
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = startOn(second);
		takeForDead(second);
		this.cluster.await(first.hub.stop(id));
		this.cluster.joinAgain(second, "m3");
		assertThat(running(id)).isZero();
		assertThat(second.parts().supervisor().states().unmergedStates()).isEmpty();
	}

	@Test
	void stateThatIsRefusedIsLostAndThatIsSaid(CapturedOutput output) {
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = startOn(second);
		takeForDead(second);
		add(first, id, 2);
		this.cluster.await(second.hub.call(id, "too much"));
		this.cluster.joinAgain(second, "m3");
		assertThat(count(first, id)).isEqualTo(2);
		assertThat(output).contains("could not be merged", "Told too much", id);
		assertThat(second.parts().merger().isIdle()).isTrue();
	}

	@Test
	void processThatWasStoppedForWantOfAQuorumGoesOnWithItsState() {
		this.cluster.partitionTolerance = new StaticQuorum(2, false);
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		Member third = this.cluster.join("m3");
		String id = startOn(second);
		add(second, id, 3);
		this.cluster.kill(third);
		this.cluster.kill(first);
		this.cluster.advance(MOMENT);
		assertThat(second.hub.isPartitioned()).isTrue();
		assertThat(running(second, id)).isZero();
		this.cluster.advance(Duration.ofMinutes(10));
		Member fourth = this.cluster.join("m4");
		this.cluster.advance(MOMENT);
		assertThat(running(second, id) + running(fourth, id)).isOne();
		assertThat(count(second, id)).isEqualTo(3);
		assertThat(second.parts().supervisor().states().unmergedStates()).isEmpty();
	}

	@Test
	void stateOfASideWithoutQuorumIsMergedIntoTheInstanceOfTheOther() {
		this.cluster.partitionTolerance = new StaticQuorum(2, false);
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		this.cluster.join("m3");
		String id = startOn(second);
		add(second, id, 3);
		this.cluster.cutOff(second);
		this.cluster.advance(MOMENT);
		assertThat(running(second, id)).isZero();
		add(first, id, 2);
		this.cluster.joinAgain(second, "m5");
		assertThat(count(first, id)).isEqualTo(5);
	}

	@Test
	void replicaIsMergedIntoItsSuccessorAndNotIntoTheOthers() {
		this.cluster.redundancy = new Replication(2, ReplicationModel.ACTIVE_ACTIVE, RedundancySignal.NONE);
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		this.cluster.join("m3");
		String id = startOn(first);
		this.cluster.advance(MOMENT);
		this.cluster.await(first.hub.call(id, "add"));
		ProcessRecord replica = this.cluster.directory().get(ReplicaId.of(id, 1));
		Member holder = this.cluster.members.values()
			.stream()
			.filter((member) -> member.hub.localNode().id().equals(replica.node()))
			.findFirst()
			.orElseThrow();
		assertThat(holder).isNotSameAs(first);
		add(holder, id, 5);
		takeForDead(holder);
		this.cluster.joinAgain(holder, "m4");
		List<Long> counts = this.cluster.members.values()
			.stream()
			.filter((member) -> running(member, id) == 1)
			.map((member) -> count(member, id))
			.toList();
		assertThat(counts).containsExactlyInAnyOrder(1L, 5L);
	}

	@ParameterizedTest
	@CsvSource({ "NONE, DELIVER", "NONE, REPLY", "CLUSTER, DELIVER", "CLUSTER, REPLY" })
	void stateIsMergedOnceIfTheOfferOrItsReplyIsLost(Durability durability, MessageKind kind, CapturedOutput output) {
		this.cluster.durability = durability;
		Conflict conflict = healWhileLosing(kind);
		add(conflict.survivor(), conflict.id(), 2 * CallDeduplicationTable.CAPACITY);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(count(conflict.survivor(), conflict.id()))
			.isEqualTo(conflict.sum() + 2 * CallDeduplicationTable.CAPACITY);
		assertThat(conflict.sender().parts().merger().isIdle()).isTrue();
		assertThat(output).doesNotContain("the state of its instance");
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "CLUSTER" })
	void stateIsMergedOnceIfTheSurvivorMigratesAfterALostReply(Durability durability) {
		this.cluster.durability = durability;
		Conflict conflict = healWhileLosing(MessageKind.REPLY);
		this.cluster.leave(conflict.survivor());
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(count(conflict.sender(), conflict.id())).isEqualTo(conflict.sum());
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "CLUSTER" })
	void stateIsMergedOnceIfTheSurvivorRestartsAfterALostReply(Durability durability) {
		this.cluster.durability = durability;
		Conflict conflict = healWhileLosing(MessageKind.REPLY);
		conflict.survivor().hub.send(conflict.id(), "crash");
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(count(conflict.survivor(), conflict.id())).isEqualTo(conflict.sum());
	}

	@Test
	void stateIsMergedAgainIfTheFirstMergeIsLostWithItsNode() {
		Conflict conflict = healWhileLosing(MessageKind.REPLY);
		this.cluster.kill(conflict.survivor());
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(count(conflict.sender(), conflict.id())).isEqualTo(3);
	}

	@Test
	void stateIsMergedAgainIfTheFirstMergeCannotBeSaved() {
		this.cluster.durability = Durability.CLUSTER;
		AtomicInteger merges = afterMerges(1, "break");
		Conflict conflict = healWhileLosing(MessageKind.REPLY);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(merges).hasValue(2);
		assertThat(count(conflict.survivor(), conflict.id())).isEqualTo(conflict.sum());
	}

	@Test
	void mergeThatCanNeverBeSavedIsAttemptedThreeTimes() {
		this.cluster.durability = Durability.CLUSTER;
		AtomicInteger merges = afterMerges(Integer.MAX_VALUE, "break");
		Conflict conflict = healWhileLosing(MessageKind.REPLY);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(merges).hasValue(3);
		assertThat(count(conflict.survivor(), conflict.id())).isEqualTo(conflict.sum() - 3);
	}

	@ParameterizedTest
	@CsvSource({ "NONE, false", "NONE, true", "CLUSTER, false", "CLUSTER, true" })
	void mergeThatThrowsIsRepeatedOnlyIfItWasRolledBack(Durability durability, boolean atomic, CapturedOutput output) {
		this.cluster.durability = durability;
		this.cluster.typeChange = (type) -> type
			.withPersistence(new PersistenceSettings(durability, 1, null, null, null, atomic));
		AtomicInteger merges = afterMerges(1, "crash");
		Conflict conflict = healWhileLosing(MessageKind.REPLY);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(merges).hasValue(atomic ? 2 : 1);
		assertThat(count(conflict.survivor(), conflict.id())).isEqualTo(conflict.sum());
		assertThat(output.getAll().contains("Told to crash")).as("the exception is logged").isEqualTo(!atomic);
	}

	@Test
	void stateIsMergedOnceIfTheSurvivorCrashesAfterACheckpointInTheMerge() {
		this.cluster.durability = Durability.CLUSTER;
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			private @Nullable ProcessContext context;

			@Override
			public void started(ProcessContext context) {
				this.context = context;
			}

			@Override
			public void mergeState(Long other) {
				super.mergeState(other);
				Objects.requireNonNull(this.context).checkpoint();
				handle("break");
			}

		};
		Conflict conflict = healWhileLosing(MessageKind.REPLY);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(count(conflict.survivor(), conflict.id())).isEqualTo(conflict.sum());
	}

	@Test
	void stateIsMergedOnceIfTheSavepointOfAHungHandlerIsHandedOver() {
		this.cluster.typeChange = (type) -> type
			.withPersistence(new PersistenceSettings(Durability.NONE, 1, null, null, null, true));
		allowHanging();
		Conflict conflict = healWhileLosing(MessageKind.REPLY);
		conflict.survivor().hub.send(conflict.id(), "hang");
		this.cluster.run();
		conflict.survivor().engine.stop(Duration.ofMinutes(1));
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(running(conflict.sender(), conflict.id())).isOne();
		assertThat(count(conflict.sender(), conflict.id())).isEqualTo(conflict.sum());
	}

	@Test
	void offerIsRetriedIfItsSenderLosesTheQuorumBriefly() {
		this.cluster.partitionTolerance = new StaticQuorum(2, false);
		this.cluster.distribution = () -> new Sticky(64);
		this.cluster.join("m0");
		Conflict conflict = healWhileLosing(MessageKind.DELIVER);
		this.cluster.cutOff(conflict.sender());
		this.cluster.advance(MOMENT);
		assertThat(conflict.sender().hub.isPartitioned()).isTrue();
		this.cluster.joinAgain(conflict.sender(), "m4");
		assertThat(count(conflict.survivor(), conflict.id())).isEqualTo(conflict.sum());
	}

	@Test
	void retriesEndWithAWarningIfNoReplyArrives(CapturedOutput output) {
		Conflict conflict = healWhileLosing(MessageKind.REPLY);
		this.cluster.lost.add(MessageKind.REPLY);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(conflict.sender().parts().merger().isIdle()).isTrue();
		assertThat(count(conflict.survivor(), conflict.id())).isEqualTo(conflict.sum());
		assertThat(output).contains("may not have been merged").doesNotContain("is lost");
	}

	/**
	 * Run a process on both sides of a partition, and lose one kind of message while the
	 * partition heals.
	 */
	private Conflict healWhileLosing(MessageKind kind) {
		this.cluster.distribution = () -> new Sticky(64);
		Member survivor = this.cluster.join("m1");
		Member sender = this.cluster.join("m2");
		String id = startOn(sender);
		add(sender, id, 3);
		this.cluster.dropped = (message) -> message.kind() == kind
				&& (message.from().equals(sender.name) || message.to().equals(sender.name));
		takeForDead(sender);
		add(survivor, id, 2);
		this.cluster.joinAgain(sender, "m3");
		this.cluster.dropped = (message) -> false;
		assertThat(sender.parts().merger().isIdle()).as("the offer has ended").isFalse();
		long backup = (this.cluster.durability == Durability.CLUSTER) ? 3 : 0;
		return new Conflict(id, survivor, sender, backup + 2 + 3);
	}

	/**
	 * Let the first merges end by handling a message.
	 * @return the number of all merges
	 */
	private AtomicInteger afterMerges(int first, String message) {
		AtomicInteger merges = new AtomicInteger();
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void mergeState(Long other) {
				super.mergeState(other);
				if (merges.incrementAndGet() <= first) {
					handle(message);
				}
			}

		};
		return merges;
	}

	private void allowHanging() {
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			Object handle(Object message) {
				return "hang".equals(message) ? new CompletableFuture<>() : super.handle(message);
			}

		};
	}

	private void takeForDead(Member member) {
		this.cluster.members.remove(member.name);
		this.cluster.members.values().forEach(Member::tell);
		this.cluster.advance(MOMENT);
	}

	private void add(Member member, String id, int times) {
		for (int i = 0; i < times; i++) {
			this.cluster.await(member.hub.call(id, "add"));
		}
	}

	private long count(Member member, String id) {
		return (Long) this.cluster.await(member.hub.call(id, "get"));
	}

	private long running(String id) {
		return this.cluster.members.values().stream().mapToLong((member) -> running(member, id)).sum();
	}

	private long running(Member member, String id) {
		return member.parts().supervisor().contains(id) ? 1 : 0;
	}

	private String startOn(Member member) {
		String id = this.cluster.idOn(member);
		this.cluster.await(member.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
		return id;
	}

	private record Conflict(String id, Member survivor, Member sender, long sum) {
	}

}
