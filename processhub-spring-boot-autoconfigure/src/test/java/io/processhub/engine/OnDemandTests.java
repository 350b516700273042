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
import java.util.function.Consumer;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.InvalidProcessException;
import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.process.When;
import io.processhub.state.PersistenceSettings;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for processes that start when they are called, and sleep when they are idle.
 */
@Tag("integration")
class OnDemandTests {

	private static final Duration IDLE = Duration.ofMinutes(1);

	private final TestCluster cluster = new TestCluster();

	private Member first;

	private Member second;

	@BeforeEach
	void join() {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = new OnDemand("room-*", IDLE);
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
	}

	@Test
	void processIsPresentOnANodeThatHasNotHeardOfItsActivation() {
		String id = IntStream.range(0, 100).mapToObj((i) -> "room-" + i).filter((each) -> {
			this.cluster.await(this.first.hub.call(each, "add"));
			return this.first.hub.lookup(each).orElseThrow().node().equals(this.first.hub.localNode());
		}).findFirst().orElseThrow();
		this.cluster.advance(IDLE.multipliedBy(2));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.cluster.await(this.second.engine.isPresent(id))).isTrue();
		this.cluster.lost.add(MessageKind.CHANGES);
		this.cluster.await(this.first.hub.call(id, "add"));
		assertThat(this.second.hub.lookup(id)).isEmpty();
		assertThat(this.cluster.await(this.second.engine.isPresent(id))).isTrue();
		this.cluster.lost.clear();
		this.cluster.await(this.second.hub.stop(id));
		assertThat(this.cluster.await(this.second.engine.isPresent(id))).isFalse();
	}

	@Test
	void processIsPresentOnANodeThatHasNotHeardOfItsStart() {
		String id = this.cluster.idOn(this.first);
		assertThat(this.cluster.await(this.second.engine.isPresent(id))).isFalse();
		this.cluster.lost.add(MessageKind.CHANGES);
		this.cluster.await(this.first.hub.start(ProcessSpec.of(id, TestCluster.TYPE))).orThrow();
		assertThat(this.second.hub.lookup(id)).isEmpty();
		assertThat(this.cluster.await(this.second.engine.isPresent(id))).isTrue();
	}

	@Test
	void firstMessageStartsTheProcess() {
		List<CompletableFuture<Long>> answers = new ArrayList<>();
		for (int i = 0; i < 100; i++) {
			answers.add(((i % 2 == 0) ? this.first : this.second).hub.call("room-" + i % 5, "add"));
		}
		assertThat(answers.stream().map(this.cluster::await)).filteredOn((count) -> count == 20).hasSize(5);
		assertThat(this.cluster.made).isEqualTo(5);
		this.first.hub.send("room-sent", "add");
		assertThat(count(this.first, "room-sent")).isOne();
	}

	@Test
	void passivatedProcessesRemainAvailableAfterIdleIsRemovedFromTheirType() {
		this.cluster.await(this.first.hub.call("room-stopped", "add"));
		this.cluster.await(this.first.hub.call("room-reminded", Map.of("once", IDLE.multipliedBy(10))));
		this.cluster.await(this.first.hub.start(ProcessSpec.of("room-tagged", TestCluster.TYPE).withTag("vip")));
		this.cluster.await(this.first.hub.call("room-tagged", "add"));
		this.cluster.advance(IDLE.multipliedBy(2));
		assertThat(this.cluster.directory()).isEmpty();
		this.cluster.onDemand = new OnDemand("room-*", null);
		Member member = this.cluster.join("m3");
		this.cluster.leave(this.first);
		this.cluster.leave(this.second);
		assertThat(this.cluster.await(member.engine.isPresent("room-stopped"))).isTrue();
		assertThat(this.cluster.await(member.hub.stop("room-stopped")).stopped()).containsExactly("room-stopped");
		assertThat(count(member, "room-stopped")).isZero();
		assertThat(count(member, "room-tagged")).isOne();
		assertThat(member.hub.lookup("room-tagged").orElseThrow().tag()).isEqualTo("vip");
		this.cluster.advance(IDLE.multipliedBy(10));
		assertThat(this.cluster.directory()).containsKey("room-reminded");
		assertThat(count(member, "room-reminded")).isOne();
	}

	@Test
	void storeIsNotAskedForAnIdThatBelongsToATypeWithoutAStore() {
		TestCluster mixed = new TestCluster();
		mixed.durability = Durability.STORE;
		mixed.onDemand = new OnDemand("room-*", null);
		mixed.types = (name) -> List.of(TestCluster.TYPE, "lobby");
		mixed.typeChange = (type) -> type.name().equals("lobby")
				? type.withPersistence(PersistenceSettings.NONE).withOnDemand(new OnDemand("room-lobby-*", null))
				: type;
		Member member = mixed.join("m1");
		mixed.storeAway = true;
		assertThat(mixed.await(member.engine.isPresent("room-lobby-1"))).isFalse();
	}

	@Test
	void passivationThatIsHeldUpDoesNotDelayLaterBatches() {
		this.cluster.leave(this.second);
		IntStream.range(0, 1200).forEach((index) -> this.first.hub.send("room-" + index, "add"));
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.cluster.directory()).hasSize(1200);
		IntStream.range(0, 5).forEach((index) -> this.cluster.stalledSlots.add(Slots.of("room-" + index)));
		this.cluster.advance(IDLE.multipliedBy(2));
		assertThat(this.cluster.directory().keySet()).map(Slots::of).hasSameElementsAs(this.cluster.stalledSlots);
	}

	@Test
	void idleProcessSleepsAndWakesWithItsState() {
		this.cluster.<Object>await(
				this.first.hub.call(ProcessSpec.of("room-1", TestCluster.TYPE, "argument").withTag("tag"), "add"));
		add(this.first, "room-2");
		this.cluster.advance(IDLE.dividedBy(2));
		add(this.second, "room-2");
		this.cluster.advance(IDLE.dividedBy(2).plusSeconds(15));
		assertThat(this.first.hub.processes()).extracting(ProcessInfo::id).containsExactly("room-2");
		this.cluster.advance(IDLE);
		assertThat(this.first.hub.size()).isZero();
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.first.parts().supervisor().size() + this.second.parts().supervisor().size()).isZero();
		assertThat(this.cluster.<Object>await(this.second.hub.call("room-1", "why"))).isEqualTo("WOKEN with state");
		assertThat(count(this.first, "room-1")).isOne();
		assertThat(count(this.first, "room-2")).isEqualTo(2);
		assertThat(this.second.hub.lookup("room-1").orElseThrow().spec())
			.isEqualTo(ProcessSpec.of("room-1", TestCluster.TYPE, "argument").withTag("tag"));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1000, 1900 })
	void processIsNotPassivatedBeforeItsIdleTime(int millis) {
		Duration idle = Duration.ofMillis(millis);
		TestCluster quick = new TestCluster();
		quick.durability = Durability.STORE;
		quick.onDemand = new OnDemand("room-*", idle);
		Member member = quick.join("m1");
		// Each round begins at another fraction of a second
		for (int round = 0; round < 20; round++) {
			quick.<Object>await(member.hub.call("room-1", "add"));
			quick.advance(idle.minusMillis(1));
			assertThat(member.hub.size()).isOne();
			quick.advance(Duration.ofMillis(731));
			assertThat(member.hub.size()).isZero();
		}
	}

	@Test
	void processThatSleepsIsPresentAndSleepsOn() {
		add(this.first, "room-1");
		assertThat(this.cluster.await(this.second.engine.isPresent("room-1"))).isTrue();
		this.cluster.advance(IDLE.multipliedBy(2));
		assertThat(this.cluster.await(this.second.engine.isPresent("room-1"))).isTrue();
		assertThat(this.cluster.await(this.second.engine.isPresent("room-2"))).isFalse();
		assertThat(this.first.hub.size()).isZero();
	}

	@Test
	void sleepOutlivesAllNodes() {
		add(this.first, "room-1");
		this.cluster.advance(IDLE.multipliedBy(2));
		this.cluster.kill(this.first);
		this.cluster.kill(this.second);
		this.cluster.slots.clear();
		Member next = this.cluster.join("m3");
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(next.hub.size()).isZero();
		assertThat(count(next, "room-1")).isOne();
	}

	@Test
	void reminderWakesAProcess() {
		this.cluster.<Object>await(this.first.hub.call("room-1", Map.of("close", When.in(IDLE.multipliedBy(5)))));
		this.cluster.advance(IDLE.multipliedBy(3));
		assertThat(this.first.hub.size()).isZero();
		this.cluster.advance(IDLE.multipliedBy(2).plusSeconds(3));
		assertThat(this.first.hub.size()).isOne();
		assertThat(count(this.first, "room-1")).isOne();
		this.cluster.advance(IDLE.multipliedBy(3));
		assertThat(this.first.hub.size()).isZero();
		assertThat(count(this.second, "room-1")).isOne();
	}

	@Test
	void reminderDoesNotBringBackWhatWasJustStopped() {
		this.cluster.<Object>await(this.first.hub.call("room-1", Map.of("close", When.in(IDLE.multipliedBy(5)))));
		this.cluster.advance(IDLE.multipliedBy(3));
		int made = this.cluster.made;
		this.cluster.stoppedWhenDue = true;
		this.cluster.advance(IDLE.multipliedBy(5));
		assertThat(this.cluster.made).isEqualTo(made);
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(count(this.second, "room-1")).isZero();
	}

	/**
	 * Another node takes the process over, and finds the same as in the next test.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "m1", "m2" })
	void processThatWasStoppedDoesNotComeBackWhenTheNodeIsLostThatWakesIt(String lost) {
		String id = roomOn(lost);
		this.cluster.<Object>await(this.first.hub.call(id, Map.of("close", When.in(IDLE.multipliedBy(5)))));
		this.cluster.advance(IDLE.multipliedBy(3));
		int made = this.cluster.made;
		this.cluster.stoppedWhenDue = true;
		loseWhoClaims(id);
		this.cluster.advance(IDLE.multipliedBy(5));
		assertThat(this.cluster.members).doesNotContainKey(lost);
		assertThat(this.cluster.made).isEqualTo(made);
		assertThat(this.cluster.directory()).isEmpty();
	}

	@Test
	void processThatWasStoppedStartsAnewAlthoughItsNodeIsLost() {
		String id = roomOn("m2");
		add(this.first, id);
		this.cluster.advance(IDLE.multipliedBy(2));
		this.cluster.await(this.first.hub.stop(id));
		loseWhoClaims(id);
		this.cluster.await(this.first.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
		assertThat(this.cluster.members).containsOnlyKeys("m1");
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.first.hub.lookup(id)).isPresent();
		assertThat(this.first.parts().supervisor().contains(id)).isTrue();
	}

	@Test
	void processThatSleepsCanBeStopped() {
		add(this.first, "room-1");
		this.cluster.advance(IDLE.multipliedBy(2));
		assertThat(this.cluster.await(this.second.hub.stop("room-1", "room-2")).stopped()).containsExactly("room-1");
		assertThat(count(this.first, "room-1")).isZero();
	}

	@Test
	void processThatIsWokenWhileItIsStoppedEnds() {
		add(this.first, "room-1");
		this.cluster.advance(IDLE.multipliedBy(2));
		this.cluster.beforeRemoval = () -> {
			this.cluster.beforeRemoval = () -> {
			};
			add(this.first, "room-1");
		};
		assertThat(this.cluster.await(this.second.hub.stop("room-1")).stopped()).containsExactly("room-1");
		assertThat(count(this.first, "room-1")).isZero();
	}

	@Test
	void callsThatComeTooLateForAProcessThatEndsStartItAgain() {
		for (Member caller : List.of(this.first, this.second)) {
			ProcessSpec room = ProcessSpec.of("room-" + caller.name, TestCluster.TYPE)
				.withRestart(RestartPolicy.TRANSIENT);
			this.cluster.<Object>await(caller.hub.call(room, "add"));
			CompletableFuture<Object> end = caller.hub.call(room, "end");
			CompletableFuture<Object> late = caller.hub.call(room, "add");
			assertThat(this.cluster.<Object>await(end)).isEqualTo(2L);
			assertThat(this.cluster.<Object>await(late)).as(caller.name).isEqualTo(1L);
		}
	}

	@Test
	void callsWaitForTheStore() {
		add(this.first, "room-1");
		this.cluster.advance(IDLE.multipliedBy(2));
		this.cluster.storeAway = true;
		CompletableFuture<Object> early = this.first.hub.call("room-1", "add");
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(early).isCompletedExceptionally();
		CompletableFuture<Object> late = this.first.hub.call("room-1", "add");
		this.cluster.advance(Duration.ofSeconds(1));
		this.cluster.storeAway = false;
		assertThat(this.cluster.<Object>await(late)).isEqualTo(2L);
	}

	@Test
	void messagesThatComeWhileAProcessFallsAsleepAreNotLost() {
		for (int i = 0; i < 20; i++) {
			String id = "room-" + i;
			add(this.first, id);
		}
		long sent = 0;
		for (int i = 0; i < 3000; i++) {
			this.cluster.advance(Duration.ofMillis(50));
			if (i % 50 == 0) {
				for (int room = 0; room < 20; room++) {
					if ((i / 50 + room) % 25 == 0) {
						this.second.hub.send("room-" + room, "add");
						sent++;
					}
				}
			}
		}
		long counted = 0;
		for (int room = 0; room < 20; room++) {
			counted += count(this.first, "room-" + room);
		}
		assertThat(counted).isEqualTo(20 + sent);
	}

	@Test
	void processWithAnotherIdIsNotStarted() {
		CompletableFuture<Object> answer = this.first.hub.call("hall-1", "add");
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(answer).isCompletedExceptionally();
	}

	@ParameterizedTest
	@ValueSource(strings = { "room-a\0", "room-a\ud800" })
	void idThatNoStoreCanKeepIsRefusedBeforeTheStoreIsAsked(String id) {
		this.cluster.storeAway = true;
		CompletableFuture<Object> answer = this.first.hub.call(id, "add");
		this.cluster.advance(Duration.ofMillis(1));
		assertThat(answer).isCompletedExceptionally();
		assertThatThrownBy(answer::join).hasCauseInstanceOf(InvalidProcessException.class);
		assertThatThrownBy(() -> this.first.hub.start(ProcessSpec.of(id, TestCluster.TYPE)))
			.isInstanceOf(InvalidProcessException.class);
	}

	/**
	 * Return the id of a process that belongs on a member.
	 */
	private String roomOn(String member) {
		for (int i = 0;; i++) {
			String id = "room-" + i;
			add(this.first, id);
			boolean there = this.cluster.members.get(member).parts().supervisor().contains(id);
			this.cluster.await(this.first.hub.stop(id));
			if (there) {
				return id;
			}
		}
	}

	/**
	 * Lose the next node that gets a process, before it can run it.
	 */
	private void loseWhoClaims(String id) {
		whenClaimed(id, (node) -> {
			Member member = this.first.hub.localNode().id().equals(node) ? this.first : this.second;
			member.dead = true;
			this.cluster.executor.execute(() -> this.cluster.kill(member));
		});
	}

	/**
	 * Do something once when the directory is about to give a process to a node.
	 */
	private void whenClaimed(String id, Consumer<String> task) {
		this.cluster.commands = (command) -> {
			if (command instanceof SlotCommand.Change change) {
				for (SlotOperation operation : change.operations()) {
					if (operation instanceof SlotOperation.Claim claim && claim.id().equals(id)) {
						this.cluster.commands = (next) -> {
						};
						task.accept(claim.node());
					}
				}
			}
		};
	}

	private void add(Member caller, String id) {
		this.cluster.<Object>await(caller.hub.call(id, "add"));
	}

	private long count(Member caller, String id) {
		return ((Number) this.cluster.<Object>await(caller.hub.call(id, "get"))).longValue();
	}

}
