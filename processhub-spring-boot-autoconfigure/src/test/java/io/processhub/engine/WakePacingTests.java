/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.MessagePolicy;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.StoredMessage;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyList;
import static org.mockito.BDDMockito.willAnswer;

/**
 * Tests for the pace at which reminders and durable messages wake many processes at once.
 */
class WakePacingTests {

	private static final long LIMIT = 1 << 20;

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final List<String> WAVE = ids("plan-", 150);

	private static final List<String> HOT = ids("plan-hot-", 8);

	private final TestCluster cluster = new TestCluster();

	private final List<String> invoiced = new ArrayList<>();

	private CompletableFuture<Boolean> printer = CompletableFuture.completedFuture(true);

	private int maxConcurrency;

	@BeforeEach
	void declareTypes() {
		MessageHandlers handlers = MessageHandlers.forAll((instance, message, context) -> handle(message, context));
		this.cluster.processMemoryLimit = LIMIT;
		this.cluster.durability = Durability.STORE;
		this.cluster.form = new JsonStateSerializer(new JacksonStoreCodec(), String.class, Object.class);
		// With a single attempt, a refusal that counted as one would leave a dead letter
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.cluster.types = (member) -> List.of("plan", "trial");
		this.cluster.instances = (member) -> Plan::new;
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), handlers)
					.withPersistence(type.states())
					.withOnDemand(new OnDemand(type.name() + "-*", Duration.ofMinutes(1)))
					.withMaxConcurrency(this.maxConcurrency);
	}

	@ParameterizedTest
	@EnumSource
	void waveStaysWithinTheBudgetAndDisplacesNoHotProcess(Cause cause) {
		Member member = this.cluster.join("m1");
		prepareWave(member, cause);
		int created = this.cluster.made;
		long peak = 0;
		for (int step = 0; step < 100; step++) {
			this.cluster.advance(Duration.ofMillis(100));
			peak = Math.max(peak, member.memory.processes().used());
			assertThat(this.cluster.directory().keySet()).containsAll(HOT);
		}
		assertThat(this.invoiced).containsExactlyInAnyOrderElementsOf(WAVE);
		assertThat(this.cluster.made - created).as("activations").isEqualTo(WAVE.size());
		assertThat(peak).isBetween(LIMIT / 2, LIMIT);
	}

	@ParameterizedTest
	@EnumSource
	void waveWhoseHandlersHangLeavesMemoryForCallsAndLosesNothing(Cause cause) {
		this.printer = new CompletableFuture<>();
		Member member = this.cluster.join("m1");
		prepareWave(member, cause);
		this.cluster.advance(Duration.ofSeconds(15));
		assertThat(this.invoiced).hasSizeBetween(5, WAVE.size() / 4);
		assertThat(call(member, "plan-new", "read")).isEqualTo(true);
		assertThat(this.cluster.directory().keySet()).containsAll(HOT);
		assertThat(this.cluster.await(member.hub.messages(MessageQuery.of(MessageStatus.STUCK))).items()).isEmpty();
		this.printer.complete(true);
		this.cluster.advance(Duration.ofSeconds(8));
		assertThat(this.invoiced).containsExactlyInAnyOrderElementsOf(WAVE);
	}

	@ParameterizedTest
	@EnumSource
	void callWaitsBehindFewHandlersOfAWave(Cause cause) {
		this.cluster.processMemoryLimit = 100 * LIMIT;
		this.maxConcurrency = 1;
		this.printer = new CompletableFuture<>();
		Member member = this.cluster.join("m1");
		prepareWave(member, cause);
		this.cluster.advance(Duration.ofSeconds(5));
		CompletableFuture<Object> call = member.hub.call(HOT.getFirst(), "count").toCompletableFuture();
		this.cluster.run();
		this.printer.complete(true);
		assertThat((Integer) this.cluster.await(call)).as("invoices before the call").isBetween(1, 20);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.invoiced).containsExactlyInAnyOrderElementsOf(WAVE);
	}

	@Test
	void backlogOfMoreThanOneBatchDoesNotBlockTheRemindersOfAnotherType() {
		this.cluster.processMemoryLimit = 100 * LIMIT;
		this.maxConcurrency = 1;
		this.printer = new CompletableFuture<>();
		Member member = this.cluster.join("m1");
		Instant due = now().plus(Duration.ofSeconds(100));
		ids("plan-", 700).forEach((id) -> member.hub.call(id, due));
		call(member, "trial-1", due.plusSeconds(1));
		this.cluster.advance(Duration.between(now(), due.plusSeconds(4)));
		assertThat(this.invoiced).hasSize(2).contains("trial-1");
	}

	@Test
	void recipientsOfLargeMessagesAreWokenTogether() {
		willAnswer((invocation) -> {
			// As the JDBC store does with large messages, return only the first few
			@SuppressWarnings("unchecked")
			Map<String, Slice<StoredMessage>> queues = new HashMap<>(
					(Map<String, Slice<StoredMessage>>) invocation.callRealMethod());
			List.copyOf(queues.keySet()).stream().skip(2).forEach((id) -> queues.put(id, new Slice<>(List.of(), true)));
			return queues;
		}).given(this.cluster.spyOnMessages()).read(any(), anyList(), anyInt());
		this.cluster.processMemoryLimit = 100 * LIMIT;
		Member member = this.cluster.join("m1");
		HOT.forEach((id) -> member.hub.send(id, "invoice", SendOptions.durable()));
		this.cluster.run();
		assertThat(this.invoiced).containsExactlyInAnyOrderElementsOf(HOT);
	}

	/**
	 * Schedule an invoice for each process of the wave, and let time pass until just
	 * before it is due. Only the hot processes are then active.
	 */
	private void prepareWave(Member member, Cause cause) {
		Instant due = now().plus(Duration.ofSeconds(100));
		for (String id : WAVE) {
			if (cause == Cause.REMINDER) {
				call(member, id, due);
			}
			else {
				call(member, id, "read");
				member.hub.send(id, "invoice", SendOptions.durable().after(Duration.between(now(), due)));
			}
		}
		this.cluster.advance(Duration.between(now(), due.minusSeconds(2)));
		HOT.forEach((id) -> call(member, id, "read"));
		assertThat(this.cluster.directory()).containsOnlyKeys(HOT);
	}

	private Object handle(Object message, ProcessContext context) {
		if (message instanceof Instant due) {
			context.remind("invoice", due, "invoice");
		}
		if (message.equals("invoice")) {
			this.invoiced.add(context.id());
			return this.printer;
		}
		return message.equals("count") ? this.invoiced.size() : true;
	}

	private Object call(Member member, String id, Object message) {
		return this.cluster.<Object>await(member.hub.call(id, message));
	}

	private Instant now() {
		return Instant.ofEpochMilli(this.cluster.scheduler.currentTimeMillis());
	}

	private static List<String> ids(String prefix, int count) {
		return IntStream.range(0, count).mapToObj((i) -> prefix + i).toList();
	}

	enum Cause {

		REMINDER, DURABLE_MESSAGE

	}

	private final class Plan implements HandoverAware<String> {

		private String history = "x".repeat(10_000);

		Plan() {
			WakePacingTests.this.cluster.made++;
		}

		@Override
		public String handoverState() {
			return this.history;
		}

		@Override
		public void restoreState(String state) {
			this.history = state;
		}

	}

}
