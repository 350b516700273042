/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestOptions;
import io.processhub.state.JsonStateSerializer;
import io.processhub.store.MessagePolicy;
import io.processhub.store.MessageStore;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willAnswer;

/**
 * Tests requests with options against a failing store, and a store without support for
 * them.
 */
class RequestAdmissionTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final TestCluster cluster = new TestCluster();

	private final List<Object> handled = new ArrayList<>();

	private MessageStore store;

	private Member member;

	@BeforeEach
	void start() {
		JacksonStoreCodec codec = new JacksonStoreCodec();
		this.cluster.messages = new MessagePolicy(codec, 1, SECOND, 1, SECOND, SECOND);
		this.cluster.types = (name) -> name.equals("older") ? List.of() : List.of("clerk");
		this.cluster.typeChange = (type) -> new ProcessType("clerk", type.restart(), null, null, Object::new,
				MessageHandlers.forAll((instance, message, context) -> handle(message, context)))
			.withDurability(Durability.STORE)
			.withJsonSerializer(new JsonStateSerializer(codec, Object.class, Object.class))
			.withOnDemand(new OnDemand("clerk*", Duration.ofMinutes(5)));
		this.store = this.cluster.spyOnMessages();
		this.member = this.cluster.join("m1");
	}

	@Test
	void lostReplyToAnAdmissionKeepsTheOrderAndUsesNoAttempt() {
		willAnswer((invocation) -> {
			invocation.callRealMethod();
			throw new IllegalStateException("The connection was lost");
		}).willCallRealMethod().given(this.store).beginRequests(any(), any());
		request();
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(this.handled).containsExactly("named", "plain");
	}

	private void request() {
		this.cluster.await(this.member.hub.call("clerk-1", "request"));
	}

	private boolean handle(Object message, ProcessContext context) {
		if (!"request".equals(message)) {
			return this.handled.add(message);
		}
		context.request("clerk-2", "named", RequestOptions.named("step"));
		context.request("clerk-2", "plain");
		return true;
	}

}
