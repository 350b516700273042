/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.process.ProcessContext;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for the passivation of stored on-demand processes whose type states no idle time.
 */
class DefaultPassivationTests {

	private static final Duration LONGER_THAN_IDLE = Duration.ofMinutes(16);

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final ProcessSpec ROOM = ProcessSpec.of("room-1", TestCluster.TYPE);

	private final TestCluster cluster = new TestCluster();

	private boolean stateless;

	@BeforeEach
	void useTheDefault() {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = OnDemand.withDefaultIdle("room-*", null);
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.cluster.instances = (member) -> Room::new;
	}

	@Test
	void processIsPassivatedAfterFifteenMinutes() {
		Member member = this.cluster.join("m1");
		call(member, "add");
		this.cluster.advance(Duration.ofMinutes(14));
		assertThat(this.cluster.directory()).containsKey("room-1");
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(call(member, "get")).isEqualTo(1L);
	}

	@ParameterizedTest
	@ValueSource(strings = { "complete", "fail" })
	void processIsPassivatedSoonAfterItsResult(String message) {
		Member member = this.cluster.join("m1");
		call(member, "add");
		call(member, message);
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(call(member, "get")).isEqualTo(1L);
	}

	@Test
	void processStaysActiveUntilItsTimerHasFired() {
		Member member = this.cluster.join("m1");
		call(member, "timer");
		call(member, "complete");
		this.cluster.advance(LONGER_THAN_IDLE);
		assertThat(this.cluster.directory()).containsKey("room-1");
		this.cluster.advance(Duration.ofMinutes(5));
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(call(member, "get")).isEqualTo(1L);
	}

	@Test
	void statedIdleTimeAppliesDespiteATimerAndATag() {
		this.cluster.onDemand = new OnDemand("room-*", Duration.ofMinutes(1));
		Member member = this.cluster.join("m1");
		this.cluster.await(member.hub.start(ROOM.withTag("vip"))).orThrow();
		call(member, "timer");
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.cluster.directory()).isEmpty();
	}

	@Test
	void staticAndDeclaredProcessesAndThoseWithMetadataStayActive() {
		this.cluster.configured = List.of(ProcessSpec.of("room-static", TestCluster.TYPE));
		Member member = this.cluster.join("m1");
		this.cluster.await(member.hub.ensure("rooms", List.of(ProcessSpec.of("room-declared", TestCluster.TYPE))))
			.orThrow();
		call(member, "add");
		this.cluster.await(member.hub.updateMetadata("room-1", Map.of("city", "Berlin")));
		this.cluster.advance(LONGER_THAN_IDLE);
		assertThat(this.cluster.directory()).containsOnlyKeys("room-static", "room-declared", "room-1");
	}

	@Test
	void startTreatsAPassivatedProcessAsExisting() {
		Member member = joinAndPassivateWithArgument();
		ProcessSpec again = ProcessSpec.of("room-1", TestCluster.TYPE, "second");
		assertThatException().isThrownBy(() -> this.cluster.await(member.hub.start(again)))
			.withMessageContaining("exists already, and is passivated");
		this.cluster.await(member.hub.start(List.of(again), StartOptions.defaults().withCheckExisting(false)))
			.orThrow();
		assertThat(call(member, "argument")).isEqualTo("first");
	}

	@Test
	void passivatedProcessKeepsItsArgumentWhenTheTypeOptsOut() {
		Member member = joinAndPassivateWithArgument();
		this.cluster.onDemand = new OnDemand("room-*", null);
		Member next = this.cluster.join("m2");
		this.cluster.leave(member);
		assertThat(call(next, "argument")).isEqualTo("first");
	}

	@Test
	void processWithoutStateKeepsARowOnlyIfItHasSomethingToRemember() {
		this.stateless = true;
		this.cluster.form = new JsonStateSerializer(new JacksonStoreCodec(), Object.class, Object.class);
		Member member = this.cluster.join("m1");
		call(member, "add");
		this.cluster.await(member.hub.call("room-reminder", Map.of("later", Duration.ofDays(1))));
		this.cluster.await(member.hub.call("room-result", "complete"));
		this.cluster.await(member.hub.start(ProcessSpec.of("room-argument", TestCluster.TYPE, "first"))).orThrow();
		this.cluster.advance(LONGER_THAN_IDLE);
		assertThat(this.cluster.directory()).isEmpty();
		assertThat(this.cluster.store.list("test", "", "", 10)).extracting((row) -> row.process().id())
			.containsExactly("room-argument", "room-reminder", "room-result");
		assertThat(call(member, "add")).isEqualTo(1L);
	}

	private Member joinAndPassivateWithArgument() {
		Member member = this.cluster.join("m1");
		this.cluster.await(member.hub.start(ProcessSpec.of("room-1", TestCluster.TYPE, "first"))).orThrow();
		this.cluster.advance(LONGER_THAN_IDLE);
		assertThat(this.cluster.directory()).isEmpty();
		return member;
	}

	private Object call(Member member, Object message) {
		return this.cluster.<Object>await(member.hub.call("room-1", message));
	}

	private final class Room extends Counter {

		private @Nullable ProcessContext context;

		Room() {
			super(DefaultPassivationTests.this.cluster);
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
				case "complete" -> context.complete("done");
				case "fail" -> context.completeExceptionally(new IllegalStateException("Declined"));
				case "argument" -> context.argument(String.class);
				case "timer" -> {
					context.scheduleOnce(Duration.ofMinutes(20), "add");
					yield true;
				}
				default -> super.handle(message);
			};
		}

		@Override
		public @Nullable Long handoverState() {
			return DefaultPassivationTests.this.stateless ? null : super.handoverState();
		}

	}

}
