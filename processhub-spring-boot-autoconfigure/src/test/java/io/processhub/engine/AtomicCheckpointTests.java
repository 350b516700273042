/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.process.ProcessContext;
import io.processhub.state.PersistenceSettings;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a checkpoint beside a durable message in an atomic handler whose state is not
 * in the store.
 */
@ParameterizedClass
@EnumSource(names = { "PERIODIC", "CLUSTER" })
class AtomicCheckpointTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final TestCluster cluster = new TestCluster();

	private final Member member;

	AtomicCheckpointTests(Durability durability) {
		this.cluster.onDemand = new OnDemand("*", null);
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.cluster.typeChange = (type) -> type
			.withPersistence(new PersistenceSettings(durability, 1, null, null, null, true));
		this.cluster.instances = (node) -> () -> new ScriptedCounter(this.cluster, node);
		this.member = this.cluster.join("m1");
	}

	@Test
	void checkpointAfterADurableMessageIsRefusedAndTheHandlerIsRolledBack() {
		assertThat(run("add", "send", "checkpoint")).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.withMessageContaining("durable = STORE");
		assertThat(counts()).containsExactly(0L, 0L);
	}

	@Test
	void checkpointBeforeADurableMessageIsAccepted() {
		assertThat(run("add", "checkpoint", "send")).isCompleted();
		assertThat(counts()).containsExactly(1L, 1L);
	}

	private CompletableFuture<Object> run(String... steps) {
		CompletableFuture<Object> reply = this.member.hub.call("sender", List.of(steps));
		this.cluster.advance(SECOND.multipliedBy(3));
		return reply;
	}

	private List<Long> counts() {
		return List.of(this.cluster.await(this.member.hub.<Long>call("sender", "get")),
				this.cluster.await(this.member.hub.<Long>call("recipient", "get")));
	}

	private static final class ScriptedCounter extends Counter {

		private final Member node;

		private @Nullable ProcessContext context;

		ScriptedCounter(TestCluster cluster, Member node) {
			super(cluster);
			this.node = node;
		}

		@Override
		public void started(ProcessContext context) {
			this.context = context;
		}

		@Override
		Object handle(Object message) {
			if (!(message instanceof List<?> steps)) {
				return super.handle(message);
			}
			for (Object step : steps) {
				switch (step.toString()) {
					case "send" -> this.node.hub.send("recipient", "add", SendOptions.durable());
					case "checkpoint" -> Objects.requireNonNull(this.context).checkpoint();
					default -> super.handle(step);
				}
			}
			return "done";
		}

	}

}
