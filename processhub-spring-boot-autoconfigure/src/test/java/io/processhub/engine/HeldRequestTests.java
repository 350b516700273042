/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.StopOptions;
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

	private final TestCluster cluster = new TestCluster();

	private final List<Object> handled = new ArrayList<>();

	private Member current;

	private Member older;

	@BeforeEach
	void startMixedCluster() {
		Duration second = Duration.ofSeconds(1);
		MessageHandlers handlers = MessageHandlers.forAll((instance, message, context) -> {
			if (message.equals("ask")) {
				Stream.of("first", "second").forEach((request) -> context.request("p2", request));
			}
			return this.handled.add(message);
		});
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, second, 1, second, second);
		this.cluster.durability = Durability.STORE;
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), handlers)
					.withPersistence(type.states())
					.withOnDemand(new OnDemand("p*", second, Duration.ofMinutes(1)));
		this.current = this.cluster.join("m1");
		// The older node runs the current code, which must not forward the requests
		// itself
		this.cluster.messages = null;
		this.older = this.cluster.begin("m2");
		this.older.previousProtocol = true;
		this.cluster.await(this.older.engine.start(false));
	}

	@Test
	void requestsWaitWithoutAttemptsUntilTheOlderNodeHasLeft() {
		this.cluster.await(this.current.hub.call("p1", "ask"));
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.handled).containsExactly("ask");
		MessageQuery waiting = MessageQuery.of(MessageStatus.WAITING);
		assertThat(this.cluster.await(this.current.hub.messages(waiting)).items()).extracting(MessageInfo::attempts)
			.containsExactly(0, 0);
		this.cluster.leave(this.older);
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(this.handled).containsExactly("ask", "first", "second");
		assertThat(this.cluster.await(this.current.hub.messages(waiting)).items()).isEmpty();
	}

	@Test
	void erasureDeletesOnlyTheHeldRequestsOfItsProcess() {
		this.cluster.await(this.current.hub.call("p1", "ask"));
		erase("p3");
		assertThat(waitingMessages()).containsExactly("String", "String");
		erase("p2");
		this.cluster.leave(this.older);
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(this.handled).containsExactly("ask");
		assertThat(isStored("p2")).isFalse();
		assertThat(waitingMessages()).isEmpty();
	}

	@Test
	void recipientOfAHeldRequestDoesNotExpire() {
		this.cluster.await(this.current.hub.call("p2", "create"));
		this.cluster.await(this.current.hub.call("p1", "ask"));
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(isStored("p2")).isTrue();
		this.cluster.leave(this.older);
		this.cluster.advance(Duration.ofMinutes(2));
		assertThat(this.handled).endsWith("first", "second");
		assertThat(isStored("p2")).isFalse();
	}

	private void erase(String id) {
		this.cluster
			.await(this.current.hub.stop(List.of(id), StopOptions.defaults().withErase(true)).toCompletionStage());
	}

	private boolean isStored(String id) {
		return this.cluster.store.contains(this.current.hub.hubId(), id);
	}

	private List<String> waitingMessages() {
		return this.cluster.await(this.current.hub.messages(MessageQuery.of(MessageStatus.WAITING)))
			.items()
			.stream()
			.map(MessageInfo::name)
			.toList();
	}

}
