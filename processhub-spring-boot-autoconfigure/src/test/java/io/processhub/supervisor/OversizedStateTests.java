/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import io.processhub.MailboxFullException;
import io.processhub.ProcessUnavailableException;
import io.processhub.RestartPolicy;
import io.processhub.annotation.Durability;
import io.processhub.annotation.OnMessage;
import io.processhub.directory.StoredSpec;
import io.processhub.memory.MemoryBudget;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.PersistenceSettings;
import io.processhub.state.StateAccess;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.Replica;
import io.processhub.supervisor.handler.OnMessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that large states cannot fill the heap of their node.
 */
class OversizedStateTests {

	private static final int MEGABYTE = 1 << 20;

	private final SupervisorFixture fixture = new SupervisorFixture(new MemoryBudget(120 * MEGABYTE));

	private final ProcessStates states = this.fixture.supervisor.states();

	private final List<String> deferred = new ArrayList<>();

	private final List<PeriodicSnapshot> late = new ArrayList<>();

	@Test
	void copiesBeyondTheSizeOfABatchAreDeferred() {
		for (String id : List.of("a", "b", "c", "d")) {
			start(id, Durability.PERIODIC);
			this.fixture.ask(id, 3);
		}
		assertThat(copy()).hasSize(2);
		assertThat(this.deferred).hasSize(2);
		assertThat(copy().keySet()).containsExactlyInAnyOrderElementsOf(this.deferred);
	}

	@Test
	void stateThatCannotBeCopiedIsReportedAndLaterKeptFromGrowing() {
		start("p", Durability.PERIODIC);
		this.fixture.ask("p", 20);
		assertThat(copy()).isEmpty();
		assertThat(this.states.unserializable().get("p")).contains("more than the limit of 16777216 bytes");
		assertThat(this.fixture.ask("p", 25)).isEqualTo(45);
		assertThat(this.fixture.ask("p", 1)).isEqualTo(46);
		copy();
		assertThatThrownBy(() -> this.fixture.ask("p", 1)).cause()
			.isInstanceOf(MailboxFullException.class)
			.hasMessageContaining("its state is too large");
		assertThat(this.fixture.ask("p", "size")).isEqualTo(46);
		assertThat(this.fixture.ask("p", 0L)).isEqualTo(46);
		assertThat(this.fixture.ask("p", 0L)).isEqualTo(46);
		assertThat(this.fixture.ask("p", 10L)).isEqualTo(36);
		assertThat(this.fixture.ask("p", 1)).isEqualTo(37);
	}

	@Test
	void growthIsRefusedEvenIfTheStateExceedsTheMemoryLimit() {
		start("p", Durability.PERIODIC);
		this.fixture.ask("p", 130);
		copy();
		this.fixture.ask("p", 1);
		assertThatThrownBy(() -> this.fixture.ask("p", 1)).hasCauseInstanceOf(MailboxFullException.class);
	}

	@Test
	void retriedCallOfARefusedMethodIsNotReportedAsUnhandled() {
		start("p", Durability.PERIODIC);
		this.fixture.ask("p", 130);
		copy();
		this.fixture.ask("p", 1);
		TestEnvelope retried = this.fixture.call("p", 1);
		retried.markRetried();
		this.fixture.run();
		assertThatThrownBy(retried.answer::join).cause().isExactlyInstanceOf(ProcessUnavailableException.class);
	}

	@Test
	void processRecoversWhenATimerShrinksItsState() {
		start("p", Durability.PERIODIC);
		this.fixture.ask("p", 45);
		copy();
		this.fixture.advance(Duration.ofMinutes(2));
		assertThat(this.states.unserializable()).isEmpty();
		assertThat(this.fixture.ask("p", 1)).isEqualTo(1);
	}

	@Test
	void jsonStateIsExportedForAHandoverUpToTwiceTheGrowthLimit() {
		start("fits", Durability.PERIODIC);
		start("excessive", Durability.PERIODIC);
		this.fixture.ask("fits", 20);
		this.fixture.ask("excessive", 81);
		Map<String, CapturedState> suspended = this.fixture
			.run(this.fixture.supervisor.suspendWithOversized(List.of("fits", "excessive"), BatchListener.none()));
		assertThat(suspended.get("fits").oversized().state().bytes().length).isGreaterThan(20 * MEGABYTE);
		assertThat(suspended.get("excessive").oversized()).isNull();
	}

	private void start(String id, Durability durability) {
		ProcessType type = this.fixture
			.type(Chunks::new, OnMessageHandlers.of(Chunks.class, (method) -> method, "hub", "type"))
			.withPersistence(new PersistenceSettings(durability, 1,
					new JsonStateSerializer(new JacksonStoreCodec(), String[].class, Object.class), new StateAccess() {

						@Override
						public HandoverAware<?> of(Object instance) {
							return (Chunks) instance;
						}

						@Override
						public void check(Object instance) {
						}

					}));
		this.fixture.run(this.fixture.supervisor.start(
				List.of(new Activation(new StoredSpec(id, "type", null, RestartPolicy.PERMANENT, 1000, null, Map.of()),
						type, 1, 7, null, Replica.FIRST, 0)),
				false));
	}

	private Map<String, PeriodicSnapshot> copy() {
		return this.fixture.run(this.states.takeSnapshots(this.states.takeChanged((size) -> true),
				Duration.ofSeconds(1), this.deferred::add, this.late::add));
	}

	static class Chunks implements HandoverAware<String[]>, ProcessLifecycle {

		private static final String CHUNK = "x".repeat(MEGABYTE);

		private final List<String> chunks = new ArrayList<>();

		@Override
		public void started(ProcessContext context) {
			context.scheduleOnce(Duration.ofMinutes(1), true);
		}

		@OnMessage
		int grow(Integer megabytes) {
			this.chunks.addAll(Collections.nCopies(megabytes, CHUNK));
			return this.chunks.size();
		}

		@OnMessage
		int shrink(Long megabytes) {
			this.chunks.subList(0, megabytes.intValue()).clear();
			return this.chunks.size();
		}

		@OnMessage
		void clear(Boolean tick) {
			this.chunks.clear();
		}

		@OnMessage(readOnly = true)
		int size(String query) {
			return this.chunks.size();
		}

		@Override
		public String[] handoverState() {
			return this.chunks.toArray(String[]::new);
		}

		@Override
		public void restoreState(String[] state) {
			this.chunks.addAll(List.of(state));
		}

	}

}
