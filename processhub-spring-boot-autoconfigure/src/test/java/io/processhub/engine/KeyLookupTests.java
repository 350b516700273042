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

import io.processhub.ProcessUnavailableException;
import io.processhub.annotation.Durability;
import io.processhub.store.MessagePolicy;
import io.processhub.store.MessageStore;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.BDDMockito.willThrow;

/**
 * Tests for the lookup of the idempotency key of a call.
 */
class KeyLookupTests {

	private final TestCluster cluster = new TestCluster();

	private final MessageStore store = this.cluster.spyOnMessages();

	private final Member member;

	KeyLookupTests() {
		this.cluster.durability = Durability.STORE;
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 3, Duration.ofSeconds(1), 1,
				Duration.ofSeconds(1), Duration.ofDays(1));
		this.cluster.onDemand = new OnDemand("*", null);
		this.cluster.typeChange = (type) -> type.withMaxConcurrency(1);
		this.member = this.cluster.join("m1");
	}

	@Test
	void slowLookupHoldsUpOnlyItsOwnProcess() {
		List<CompletableFuture<Object>> later = new ArrayList<>();
		willAnswer((invocation) -> {
			later.add(this.member.hub.call("a", "add"));
			assertThat(add("b")).isEqualTo(1L);
			return invocation.callRealMethod();
		}).willCallRealMethod().given(this.store).findCallReplies(any(), any());
		assertThat(add("a")).isEqualTo(1L);
		assertThat(this.cluster.await(later.get(0))).isEqualTo(2L);
	}

	@Test
	void failedLookupDoesNotRunTheHandler() {
		add("a");
		willThrow(new IllegalStateException("No connection")).willCallRealMethod()
			.given(this.store)
			.findCallReplies(any(), any());
		assertThatException().isThrownBy(() -> add("a")).withCauseInstanceOf(ProcessUnavailableException.class);
		assertThat(add("a")).isEqualTo(1L);
	}

	private Object add(String id) {
		return this.cluster.await(this.member.hub.reference(id).withIdempotencyKey("key").call("add"));
	}

}
