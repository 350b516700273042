/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.process.ProcessContext;
import io.processhub.process.When;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the early passivation of processes that only reminders and durable messages
 * have activated.
 */
class WokenProcessTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration SOON = Duration.ofSeconds(25);

	private static final Duration LONGER_THAN_IDLE = Duration.ofMinutes(16);

	private static final String ID = "room-1";

	private final TestCluster cluster = new TestCluster();

	private final CompletableFuture<String> cleaned = new CompletableFuture<>();

	@BeforeEach
	void declareTypes() {
		TaskType cleaning = new TaskType("clean", String.class, HandlerMethod.NONE, (task, context) -> this.cleaned, 1,
				Duration.ZERO, (task) -> "");
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = OnDemand.withDefaultIdle("room-*", null);
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.cluster.types = (member) -> List.of(TestCluster.TYPE, cleaning.typeName());
		this.cluster.typeChange = (type) -> type.name().equals(TestCluster.TYPE) ? type : cleaning.queueType(null);
		this.cluster.instances = (member) -> Room::new;
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void processIsPassivatedSoonAfterTheReminderThatWokeIt(boolean idleTimeStated) {
		if (idleTimeStated) {
			this.cluster.onDemand = new OnDemand("room-*", Duration.ofMinutes(15));
		}
		Member member = this.cluster.join("m1");
		call(member, Map.of("invoice", LONGER_THAN_IDLE));
		this.cluster.advance(LONGER_THAN_IDLE.plusSeconds(5));
		assertThat(this.cluster.directory()).containsKey(ID);
		this.cluster.advance(SOON);
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(call(member, "get")).isEqualTo(1L);
	}

	@Test
	void processStaysActiveBetweenDurableMessagesAndIsPassivatedSoonAfterTheLast() {
		Member member = this.cluster.join("m1");
		for (int i = 0; i < 10; i++) {
			send(member, "add");
			this.cluster.advance(Duration.ofSeconds(9));
		}
		assertThat(this.cluster.made).isOne();
		this.cluster.advance(SOON);
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(call(member, "get")).isEqualTo(10L);
	}

	@Test
	void wokenProcessThatIsCalledHasTheOrdinaryIdleTime() {
		Member member = this.cluster.join("m1");
		send(member, "add");
		call(member, "get");
		send(member, "add");
		assertOrdinaryIdleTime();
	}

	@Test
	void processThatWasStartedExplicitlyHasTheOrdinaryIdleTime() {
		Member member = this.cluster.join("m1");
		this.cluster.await(member.hub.start(ProcessSpec.of(ID, TestCluster.TYPE))).orThrow();
		send(member, "add");
		assertOrdinaryIdleTime();
	}

	@Test
	void wokenProcessThatSetsATimerHasTheOrdinaryIdleTime() {
		this.cluster.onDemand = new OnDemand("room-*", Duration.ofMinutes(15));
		send(this.cluster.join("m1"), "timer");
		assertOrdinaryIdleTime();
	}

	@Test
	void wokenProcessStaysActiveBetweenFrequentReminders() {
		Member member = this.cluster.join("m1");
		send(member, "poll");
		this.cluster.advance(Duration.ofSeconds(301));
		assertThat(this.cluster.made).isOne();
		assertThat(call(member, "get")).isEqualTo(5L);
	}

	@Test
	void wokenProcessWaitsAMinuteForTheOutcomeOfItsRequest() {
		send(this.cluster.join("m1"), "request");
		this.cluster.advance(Duration.ofSeconds(55));
		assertThat(this.cluster.directory()).containsKey(ID);
		this.cluster.advance(SOON);
		assertThat(this.cluster.directory()).doesNotContainKey(ID);
		this.cleaned.complete("clean");
		this.cluster.advance(SECOND);
		assertThat(this.cluster.directory()).containsKey(ID);
		this.cluster.advance(SOON);
		assertThat(this.cluster.directory()).doesNotContainKey(ID);
	}

	private void assertOrdinaryIdleTime() {
		this.cluster.advance(Duration.ofMinutes(14));
		assertThat(this.cluster.directory()).containsKey(ID);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.cluster.directory()).isEmpty();
	}

	private Object call(Member member, Object message) {
		return this.cluster.<Object>await(member.hub.call(ID, message));
	}

	private void send(Member member, String message) {
		this.cluster.await(member.hub.send(ID, message, SendOptions.durable()));
	}

	private final class Room extends Counter {

		private @Nullable ProcessContext context;

		Room() {
			super(WokenProcessTests.this.cluster);
		}

		@Override
		public void started(ProcessContext context) {
			super.started(context);
			this.context = context;
		}

		@Override
		Object handle(Object message) {
			ProcessContext context = Objects.requireNonNull(this.context);
			return switch (message.toString()) {
				case "timer" -> context.scheduleOnce(Duration.ofMinutes(1), "add");
				case "poll" -> super.handle(Map.of("poll", When.every(Duration.ofMinutes(1))));
				case "request" -> {
					context.request("floor");
					yield true;
				}
				default -> super.handle(message);
			};
		}

	}

}
