/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

import org.springframework.util.Assert;

import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.state.PersistenceSettings;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willAnswer;

/**
 * Tests for a durable message from an atomic handler whose state is not in the store.
 */
@ParameterizedClass
@CsvSource({ "NONE, value", "PERIODIC, future", "CLUSTER, value", "CLUSTER, mono" })
class AtomicDurableSendTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final TestCluster cluster = new TestCluster();

	private final Member member;

	private final CompletableFuture<Long> reply;

	AtomicDurableSendTests(Durability durability, String result) {
		CompletableFuture<Object> end = new CompletableFuture<>();
		this.cluster.onDemand = new OnDemand("*", null);
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.cluster.typeChange = (type) -> type
			.withPersistence(new PersistenceSettings(durability, 1, null, null, null, true));
		this.cluster.instances = (node) -> () -> new Counter(this.cluster) {

			@Override
			Object handle(Object message) {
				if (!message.equals("forward")) {
					return super.handle(message);
				}
				node.hub.send("recipient", "add", SendOptions.durable());
				Object count = super.handle("add");
				return switch (result) {
					case "future" -> end;
					case "mono" -> Mono.fromFuture(end);
					default -> count;
				};
			}

		};
		willAnswer((call) -> {
			Assert.state(!this.cluster.storeAway, "The database is down");
			return call.callRealMethod();
		}).given(this.cluster.spyOnMessages()).add(any(), any());
		this.member = this.cluster.join("m1");
		count("sender");
		this.cluster.storeAway = true;
		this.reply = this.member.hub.call("sender", "forward", Long.class, Duration.ofMinutes(5));
		this.cluster.run();
		end.complete(1L);
	}

	@Test
	void replyWaitsForTheCommitOfTheMessage() {
		this.cluster.advance(Duration.ofSeconds(12));
		assertThat(this.reply).isNotDone();
		this.cluster.storeAway = false;
		assertThat(this.cluster.await(this.reply)).isOne();
		this.cluster.advance(SECOND);
		assertThat(count("sender")).isOne();
		assertThat(count("recipient")).isOne();
	}

	@Test
	void handlerIsRolledBackIfTheMessageCannotBeCommitted() {
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.reply).failsWithin(Duration.ZERO).withThrowableThat().withMessageContaining("durable messages");
		this.cluster.storeAway = false;
		assertThat(count("sender")).isZero();
	}

	private long count(String id) {
		return this.cluster.await(this.member.hub.<Long>call(id, "get"));
	}

}
