/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.annotation.Durability;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for requests in a hub that has a node of an earlier release.
 */
class HeldRequestTests {

	@Test
	void requestsWaitWithoutAttemptsUntilTheOlderNodeHasLeft() {
		TestCluster cluster = new TestCluster();
		Duration second = Duration.ofSeconds(1);
		List<Object> handled = new ArrayList<>();
		MessageHandlers handlers = MessageHandlers.forAll((instance, message, context) -> {
			if (message.equals("ask")) {
				Stream.of("first", "second").forEach((request) -> context.request("p2", request));
			}
			return handled.add(message);
		});
		cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, second, 1, second, second);
		cluster.durability = Durability.STORE;
		cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), handlers)
					.withPersistence(type.states())
					.withOnDemand(new OnDemand("p*", null));
		Member current = cluster.join("m1");
		// The older node runs the current code, which must not forward the requests
		// itself
		cluster.messages = null;
		Member older = cluster.begin("m2");
		older.previousProtocol = true;
		cluster.await(older.engine.start(false));
		cluster.await(current.hub.call("p1", "ask"));
		cluster.advance(Duration.ofSeconds(10));
		assertThat(handled).containsExactly("ask");
		MessageQuery waiting = MessageQuery.of(MessageStatus.WAITING);
		assertThat(cluster.await(current.hub.messages(waiting)).items()).extracting(MessageInfo::attempts)
			.containsExactly(0, 0);
		cluster.leave(older);
		cluster.advance(Duration.ofSeconds(3));
		assertThat(handled).containsExactly("ask", "first", "second");
		assertThat(cluster.await(current.hub.messages(waiting)).items()).isEmpty();
	}

}
