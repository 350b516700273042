/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.HubFuture;
import io.processhub.SendOptions;
import io.processhub.StopOptions;
import io.processhub.StopResult;
import io.processhub.annotation.Durability;
import io.processhub.state.PersistenceSettings;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.testing.RowLocks;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for rows and idempotency keys that an open transaction has locked.
 */
@Tag("integration")
class LockedRowsTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration IDLE = Duration.ofMinutes(5);

	private static final Duration BEYOND_DEADLINES = Duration.ofMinutes(2);

	private static final List<String> ROOMS = IntStream.range(0, 20).mapToObj((i) -> "room-" + i).toList();

	private static final List<String> LOCKED = ROOMS.subList(0, 12);

	private static final List<String> FREE = ROOMS.subList(12, 20);

	private final TestCluster cluster = new TestCluster();

	private final RowLocks locks = this.cluster.locks;

	private final List<Object> handled = new ArrayList<>();

	private Member member;

	@BeforeEach
	void configure() {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = new OnDemand("room-*", IDLE, IDLE);
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, IDLE);
		this.cluster.instances = (node) -> () -> new Counter(this.cluster) {

			@Override
			Object handle(Object message) {
				LockedRowsTests.this.handled.add(message);
				if (message.equals("forward")) {
					send("room-last", "forwarded", "key");
				}
				if (message.equals("postpone")) {
					SendOptions delayed = SendOptions.durable().key("key").after(Duration.ofSeconds(10));
					node.hub.send("room-1", "draft", delayed);
					node.hub.cancelMessage("key");
					node.hub.send("room-2", "final", delayed);
				}
				return super.handle(message);
			}

		};
	}

	@Test
	void lockedRowsDelayOnlyTheirOwnSavesAndCauseNoLag() {
		startAndLock();
		LOCKED.forEach((id) -> this.member.hub.send(id, "add"));
		assertReplies(FREE, "add", 2);
		this.cluster.advance(BEYOND_DEADLINES);
		assertThat(this.member.engine.storeLag()).isZero();
		assertThat(this.locks.conflicts()).isBetween(LOCKED.size(), 200 * LOCKED.size());
		assertReplies(FREE, "get", 2);
		unlock();
		failOver();
		assertReplies(ROOMS, "get", 2);
	}

	@Test
	void lockedSaveIsRetriedAfterAnOutage() {
		startAndLock();
		CompletableFuture<Object> reply = this.member.hub.call("room-0", "add");
		this.cluster.run();
		this.cluster.storeAway = true;
		unlock();
		assertThat(reply).isNotDone();
		this.cluster.storeAway = false;
		assertThat(this.cluster.await(reply)).isEqualTo(2L);
	}

	@Test
	void lockedRowsDelayOnlyTheirOwnFailover() {
		startAndLock();
		failOver();
		assertReplies(FREE, "get", 1);
		this.cluster.advance(BEYOND_DEADLINES);
		unlock();
		assertReplies(ROOMS, "add", 2);
	}

	@Test
	void lockedRowsDelayOnlyTheirOwnPassivation() {
		startAndLock();
		for (int round = 2; round <= 3; round++) {
			this.cluster.advance(IDLE.plusMinutes(1));
			assertThat(this.cluster.directory()).containsOnlyKeys(LOCKED);
			assertReplies(FREE, "add", round);
		}
		unlock();
		assertReplies(LOCKED, "get", 1);
	}

	@Test
	void lockedRowsDelayOnlyTheirOwnRemoval() {
		startAndLock();
		this.member.hub.stop(ROOMS, StopOptions.defaults());
		this.cluster.advance(SECOND);
		assertThat(stored()).isEqualTo(LOCKED);
		assertReplies(FREE, "get", 0);
		unlock();
		assertThat(stored()).isEqualTo(FREE);
	}

	@Test
	void startDoesNotOvertakeTheRemovalOfALockedRow() {
		startAndLock();
		this.member.hub.stop("room-0");
		this.cluster.advance(BEYOND_DEADLINES);
		this.locks.unlockAll();
		CompletableFuture<Object> count = this.member.hub.call("room-0", "get");
		assertThat(this.cluster.await(count)).isEqualTo(0L);
	}

	@Test
	void lockedKeyDelaysOnlyItsOwnMessage() {
		join();
		this.locks.lockKey("key");
		CompletableFuture<Void> duplicate = send("room-0", "duplicate", "key");
		send("room-0", "same process", "second");
		send("room-1", "other process", "third");
		this.cluster.advance(SECOND);
		assertThat(this.handled).containsExactly("other process");
		assertThat(this.cluster.await(this.member.hub.cancelMessage("unrelated"))).isFalse();
		this.cluster.advance(BEYOND_DEADLINES);
		assertThat(duplicate).isNotDone();
		assertThat(this.member.engine.storeLag()).isZero();
		unlock();
		assertThat(duplicate).isCompleted();
		assertThat(this.handled).containsExactly("other process", "same process", "duplicate");
	}

	@Test
	void brieflyLockedKeyKeepsTheOrderOfMessages() {
		join();
		this.locks.lockKey("key");
		send("room-0", "first", "key");
		send("room-0", "second", "other");
		this.cluster.advance(Duration.ofMillis(300));
		unlock();
		assertThat(this.handled).containsExactly("first", "second");
	}

	@ParameterizedTest
	@ValueSource(strings = { "key", "earlier" })
	void cancellationOfAnAtomicHandlerKeepsItsPlaceAmongMessagesThatWaitForALock(String lockedKey) {
		this.cluster.typeChange = (type) -> type
			.withPersistence(new PersistenceSettings(Durability.NONE, 1, null, null, null, true));
		joinWithoutStoredState();
		this.locks.lockKey(lockedKey);
		send("room-1", "earlier", "earlier");
		this.member.hub.send("room-0", "postpone");
		this.cluster.advance(SECOND);
		unlock();
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.handled).contains("final").doesNotContain("draft");
	}

	@ParameterizedTest
	@ValueSource(strings = { "unrelated", "key", "earlier" })
	void messageDoesNotOvertakeAnUnjoinedCancellationOfItsKey(String lockedKey) {
		join();
		SendOptions delayed = SendOptions.durable().key("key").after(Duration.ofSeconds(10));
		this.locks.lockKey(lockedKey);
		send("room-1", "earlier", "earlier");
		this.member.hub.send("room-1", "first draft", delayed);
		CompletableFuture<Boolean> first = this.member.hub.cancelMessage("key");
		this.member.hub.send("room-1", "second draft", delayed);
		CompletableFuture<Boolean> second = this.member.hub.cancelMessage("key");
		CompletableFuture<Void> sent = this.member.hub.send("room-2", "final", delayed);
		this.cluster.advance(SECOND);
		unlock();
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(sent).isCompleted();
		assertThat(this.handled).containsExactly("earlier", "final");
		assertThat(first).isCompletedWithValue(true);
		assertThat(second).isCompletedWithValue(true);
	}

	@Test
	void lockedCancellationDelaysOnlyTheMessageWithItsKey() {
		join();
		this.cluster.await(this.member.hub.send("room-0", "old", SendOptions.durable().key("key").after(IDLE)));
		this.locks.lockKey("key");
		CompletableFuture<Boolean> cancelled = this.member.hub.cancelMessage("key");
		CompletableFuture<Void> sent = send("room-0", "new", "key");
		send("room-1", "other process", "other");
		CompletableFuture<Boolean> unrelated = this.member.hub.cancelMessage("unrelated");
		this.cluster.advance(SECOND);
		assertThat(this.handled).containsExactly("other process");
		assertThat(unrelated).isCompletedWithValue(false);
		assertThat(cancelled).isNotDone();
		assertThat(sent).isNotDone();
		unlock();
		assertThat(cancelled).isCompletedWithValue(true);
		assertThat(this.handled).containsExactly("other process", "new");
	}

	@Test
	void lockedCancellationDelaysLaterMessagesToTheRecipientOnlyBriefly() {
		join();
		this.locks.lockKey("key");
		CompletableFuture<Boolean> cancelled = this.member.hub.cancelMessage("key");
		send("room-0", "new", "key");
		send("room-0", "later", "other");
		this.cluster.advance(SECOND.multipliedBy(3));
		assertThat(this.handled).containsExactly("later");
		this.cluster.advance(BEYOND_DEADLINES);
		assertThat(cancelled).isCompletedExceptionally();
		send("room-0", "last", "last");
		this.cluster.advance(SECOND);
		assertThat(this.handled).containsExactly("later", "last");
	}

	@ParameterizedTest
	@ValueSource(ints = { 5_100, 10_250, 20_700 })
	void messageBehindACancellationKeepsItsPlaceAfterAnOutage(int outageMillis) {
		join();
		this.locks.setOutage(true);
		this.member.hub.cancelMessage("key");
		send("room-0", "new", "key");
		send("room-0", "later", "other");
		this.cluster.advance(Duration.ofMillis(outageMillis));
		this.locks.setOutage(false);
		this.cluster.advance(SECOND.multipliedBy(5));
		assertThat(this.handled).containsExactly("new", "later");
	}

	@Test
	void messageBehindACancellationTimesOutDuringAnOutage() {
		join();
		this.locks.lockKey("key");
		this.member.hub.cancelMessage("key");
		CompletableFuture<Void> sent = send("room-0", "new", "key");
		this.cluster.advance(SECOND);
		this.locks.setOutage(true);
		this.cluster.advance(BEYOND_DEADLINES);
		assertThat(sent).isCompletedExceptionally();
	}

	@Test
	void failedCancellationDoesNotHoldBackTheMessageWithItsKey() {
		join();
		this.locks.lockKey("key");
		CompletableFuture<Boolean> cancelled = this.member.hub.cancelMessage("key");
		send("room-0", "new", "key");
		this.cluster.advance(BEYOND_DEADLINES);
		assertThat(cancelled).isCompletedExceptionally();
		unlock();
		assertThat(this.handled).containsExactly("new");
	}

	@Test
	void onlyTheMessageWhoseHandlerSentALockedKeyStaysInTheStore() {
		joinWithoutStoredState();
		this.locks.lockKey("key");
		ROOMS.forEach((id) -> send(id, id.equals("room-0") ? "forward" : "add", id));
		this.cluster.advance(BEYOND_DEADLINES);
		assertThat(waiting()).containsExactly("room-0");
		unlock();
		assertThat(waiting()).isEmpty();
		assertThat(this.handled).containsOnlyOnce("forward", "forwarded");
	}

	@Test
	void lockedMessageDelaysOnlyItsOwnRemoval() {
		joinWithoutStoredState();
		this.locks.lockMessage(1);
		ROOMS.forEach((id) -> send(id, id, id));
		this.cluster.advance(SECOND);
		send("room-1", "later", "later");
		this.cluster.advance(SECOND);
		assertThat(waiting()).containsExactly("room-0");
		unlock();
		assertThat(waiting()).isEmpty();
		assertThat(this.handled).containsOnlyOnce("room-0", "later");
	}

	@Test
	void redriveOfALockedMessageWaitsForAMinute() {
		join();
		this.cluster.await(this.member.hub.send("room-0", "late", SendOptions.durable().after(Duration.ofDays(1))));
		this.locks.lockMessage(1);
		CompletableFuture<Boolean> first = this.member.hub.repeatMessage(1);
		this.cluster.advance(BEYOND_DEADLINES);
		assertThat(first).isCompletedExceptionally();
		CompletableFuture<Boolean> second = this.member.hub.repeatMessage(1);
		this.cluster.advance(SECOND);
		unlock();
		assertThat(second).isCompletedWithValue(true);
	}

	@Test
	void lockedRowsDelayOnlyTheirOwnExpiry() {
		join();
		assertReplies(ROOMS, "add", 1);
		this.cluster.advance(IDLE.plusMinutes(1));
		LOCKED.forEach(this.locks::lockProcess);
		this.cluster.advance(IDLE);
		assertThat(stored()).isEqualTo(LOCKED);
		unlock();
		this.cluster.advance(BEYOND_DEADLINES);
		assertThat(stored()).isEmpty();
	}

	@Test
	void lockedMessageDelaysOnlyTheErasureOfItsRecipient() {
		join();
		assertReplies(ROOMS, "add", 1);
		this.cluster.await(this.member.hub.send("room-0", "late", SendOptions.durable().after(IDLE)));
		this.locks.lockMessage(1);
		HubFuture<StopResult> erased = this.member.hub.stop(ROOMS, StopOptions.defaults().withErase(true));
		this.cluster.advance(SECOND);
		assertThat(stored()).containsExactly("room-0");
		unlock();
		assertThat(this.cluster.await(erased).stopped()).hasSameElementsAs(ROOMS);
		assertThat(stored()).isEmpty();
	}

	private void join() {
		this.member = this.cluster.join("m1");
	}

	private void joinWithoutStoredState() {
		this.cluster.durability = Durability.NONE;
		this.cluster.onDemand = new OnDemand("room-*", IDLE);
		join();
		assertReplies(ROOMS, "add", 1);
	}

	private void startAndLock() {
		join();
		assertReplies(ROOMS, "add", 1);
		LOCKED.forEach(this.locks::lockProcess);
	}

	private void failOver() {
		Member lost = this.member;
		this.member = this.cluster.begin("m2");
		this.cluster.await(this.member.engine.start());
		this.cluster.kill(lost);
		this.cluster.advance(SECOND);
	}

	private void unlock() {
		this.locks.unlockAll();
		this.cluster.advance(SECOND.multipliedBy(2));
	}

	private void assertReplies(List<String> ids, String message, long expected) {
		List<CompletableFuture<Object>> replies = ids.stream().map((id) -> this.member.hub.call(id, message)).toList();
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(replies).allSatisfy((reply) -> assertThat(reply).isCompletedWithValue(expected));
	}

	private CompletableFuture<Void> send(String id, String message, String key) {
		return this.member.hub.send(id, message, SendOptions.durable().key(key));
	}

	private List<String> stored() {
		return ROOMS.stream().filter((id) -> this.cluster.store.contains(this.member.hub.hubId(), id)).toList();
	}

	private List<String> waiting() {
		return this.cluster.store.messages().recipients(this.member.hub.hubId(), "", 100).items();
	}

}
