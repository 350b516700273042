/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.store.MessagePolicy;
import io.processhub.store.MessageStore;
import io.processhub.store.NewMessage;
import io.processhub.store.RunRecord;
import io.processhub.store.RunUpdate;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.then;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.Mockito.atMost;
import static org.mockito.Mockito.never;

/**
 * Tests for durable messages to processes whose nodes crash.
 */
class LostMessageRunTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final TestCluster cluster = new TestCluster();

	/**
	 * The messages that the current node has begun to handle.
	 */
	private final List<Object> begun = new ArrayList<>();

	private Predicate<Object> hangs = (message) -> !message.equals("call");

	private Member node;

	private int starts;

	@BeforeEach
	void declareType() {
		MessageHandlers handlers = MessageHandlers.forAll((instance, message, context) -> {
			this.begun.add(message);
			return this.hangs.test(message) ? new CompletableFuture<>() : message;
		});
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 5, SECOND, 1, SECOND, SECOND);
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), handlers)
					.withPersistence(type.states())
					.withOnDemand(new OnDemand("p*", Duration.ofSeconds(10)));
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "STORE" })
	void messageThatKeepsCrashingNodesIsTheOnlyDeadLetter(Durability durability) {
		this.cluster.durability = durability;
		restart();
		send("p1", "before", "killer", "after", "last");
		send("p2", "neighbour");
		advance(1);
		this.hangs = List.of("killer", "neighbour")::contains;
		restart();
		this.hangs = "killer"::equals;
		for (int step = 0; step < 20 && !messages(MessageStatus.WAITING).isEmpty(); step++) {
			if (this.begun.contains("killer")) {
				restart();
			}
			advance(15);
		}
		assertThat(messages(MessageStatus.FAILED)).extracting(MessageInfo::key).containsExactly("killer");
		assertThat(messages(MessageStatus.WAITING)).isEmpty();
		assertThat(this.begun).containsExactly("after", "last");
		assertThat(this.starts).isEqualTo(6);
	}

	@Test
	void failoverOfManyProcessesSharesRoundTripsAndEndsSoon() {
		MessageStore store = this.cluster.spyOnMessages();
		restart();
		IntStream.range(0, 100).forEach((i) -> send("p" + i, "first" + i, "second" + i));
		advance(1);
		then(store).should(never()).findRuns(any(), any());
		restart();
		assertThat(this.begun).hasSize(100);
		then(store).should(atMost(10)).findRuns(any(), any());
		then(store).should(atMost(10)).updateRuns(any(), any());
		restart();
		restart();
		assertThat(this.begun).hasSizeLessThan(20);
		advance(45);
		assertThat(this.begun).hasSize(100);
	}

	@Test
	void isolatedRunThatHangsBlocksNeitherCallsNorOtherSuspects() {
		restart();
		send("p1", "p1");
		send("p2", "p2");
		for (int i = 0; i < 3; i++) {
			advance(15);
			restart();
		}
		advance(65);
		assertThat(this.begun).hasSize(1);
		String waiting = this.begun.contains("p1") ? "p2" : "p1";
		assertThat(this.cluster.await(this.node.hub.<String>call(waiting, "call"))).isEqualTo("call");
		advance(65);
		assertThat(this.begun).contains(waiting);
		assertThat(messages(MessageStatus.WAITING)).extracting(MessageInfo::starts).containsExactlyInAnyOrder(2, 3);
	}

	@Test
	void messageGetsItsLastRunIfAnotherNodeRevertsTheStartThatIsAboutToBeProbed() {
		MessageStore store = this.cluster.spyOnMessages();
		restart();
		send("p1", "innocent");
		advance(1);
		long id = messages(MessageStatus.WAITING).get(0).id();
		store.updateRuns("test", List.of(new RunUpdate(id, 0, new RunRecord(3, 0))));
		willAnswer((invocation) -> {
			Object records = invocation.callRealMethod();
			store.updateRuns("test", List.of(new RunUpdate(id, 0, new RunRecord(2, 0))));
			return records;
		}).willCallRealMethod().given(store).findRuns(any(), any());
		this.hangs = (message) -> false;
		restart();
		advance(90);
		assertThat(messages(MessageStatus.FAILED)).isEmpty();
		assertThat(this.begun).containsExactly("innocent");
	}

	@Test
	void startOfALostMessageIsNotRecordedForTheMessageThatGetsItsId() {
		MessageStore store = this.cluster.spyOnMessages();
		restart();
		Runnable restore = this.cluster.store.backUp("test");
		send("p1", "lost");
		advance(1);
		willAnswer((invocation) -> {
			restore.run();
			store.add("test", List.of(new NewMessage("absent", null, "Text", new byte[1], Instant.EPOCH, null)));
			throw new IllegalStateException("The connection is broken");
		}).willCallRealMethod().given(store).updateRuns(any(), any());
		restart();
		assertThat(messages(MessageStatus.WAITING)).extracting(MessageInfo::starts).containsExactly(0);
	}

	@Test
	void runIsNotCountedIfItsNodeIsKilledDuringAShutdown() {
		restart();
		send("p1", "slow");
		advance(1);
		restart();
		assertThat(messages(MessageStatus.WAITING).get(0).starts()).isEqualTo(1);
		this.node.engine.stop(Duration.ofSeconds(30));
		advance(1);
		assertThat(messages(MessageStatus.WAITING).get(0).starts()).isZero();
	}

	private void restart() {
		if (this.node != null) {
			this.cluster.kill(this.node);
		}
		this.begun.clear();
		this.node = this.cluster.join("m" + this.starts++);
		advance(2);
	}

	private void send(String id, String... messages) {
		for (String message : messages) {
			this.node.hub.send(id, message, SendOptions.durable().key(message));
		}
	}

	private void advance(int seconds) {
		this.cluster.advance(Duration.ofSeconds(seconds));
	}

	private List<MessageInfo> messages(MessageStatus status) {
		return this.cluster.store.messages().listAfter("test", status, "", 1000);
	}

}
