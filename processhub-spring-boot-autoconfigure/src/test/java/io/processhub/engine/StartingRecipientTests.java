/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a message to a process that is being started waits for neither a backoff nor
 * a poll.
 */
class StartingRecipientTests {

	private final TestCluster cluster = new TestCluster();

	private final Member host;

	private final Member sender;

	private final String id;

	StartingRecipientTests() {
		this.cluster.durability = Durability.STORE;
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, Duration.ofMinutes(1), 1,
				Duration.ofMinutes(1), Duration.ofHours(1));
		this.cluster.onDemand = new OnDemand("*", null);
		this.host = this.cluster.join("m1");
		this.sender = this.cluster.join("m2");
		this.id = this.cluster.idOn(this.host);
	}

	@Test
	void callThatArrivesWhileTheStateIsLoadedIsHandledAtOnce() {
		List<CompletableFuture<Object>> replies = new ArrayList<>();
		whileLoading(() -> replies.add(this.sender.hub.call(this.id, "add")));
		assertThat(replies.get(0)).isCompletedWithValue(1L);
	}

	@Test
	void durableMessageThatArrivesWhileTheStateIsLoadedIsHandledAtOnce() {
		whileLoading(() -> this.sender.hub.send(this.id, "add", SendOptions.durable()));
		CompletableFuture<Object> count = this.host.hub.call(this.id, "get");
		this.cluster.run();
		assertThat(count).isCompletedWithValue(1L);
	}

	private void whileLoading(Runnable send) {
		this.cluster.beforeTake = (taken) -> {
			send.run();
			this.cluster.run();
		};
		this.host.hub.start(ProcessSpec.of(this.id, TestCluster.TYPE));
		this.cluster.run();
	}

}
