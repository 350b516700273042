/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.annotation.Durability;
import io.processhub.engine.protocol.Protocol;
import io.processhub.state.OpenRequest;
import io.processhub.state.OpenRequests;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a fan-out is stored in the format of release {@code 841127b0} whenever a
 * node of that release may have to continue it.
 */
class FanOutRollbackTests {

	private static final int REQUESTS = OpenRequests.MAX_LISTED + 1;

	private final TestCluster cluster = new TestCluster();

	private Member member;

	@BeforeEach
	void start() {
		MessageHandlers requester = MessageHandlers.forAll((instance, message, context) -> {
			IntStream.range(0, REQUESTS).forEach((i) -> context.request("absent", message));
			return null;
		});
		Duration minute = Duration.ofMinutes(1);
		this.cluster.durability = Durability.STORE;
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, minute, 1, minute, minute);
		this.cluster.typeChange = (
				type) -> new ProcessType(type.name(), type.restart(), null, null, type.factory(), requester)
					.withPersistence(type.states());
		this.member = this.cluster.join("m1");
	}

	@Test
	void requestsAreListedWhileAnOlderNodeIsPresent() {
		joinOlderNode();
		assertThat(storedRequests(fanOut())).hasSize(REQUESTS);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void requestsAreListedWhenTheirNodeStops(boolean rolling) {
		String id = fanOut();
		assertThat(storedRequests(id)).hasSize(1);
		if (rolling) {
			joinOlderNode();
		}
		this.cluster.leave(this.member);
		assertThat(storedRequests(id)).hasSize(REQUESTS);
	}

	private void joinOlderNode() {
		Member older = this.cluster.begin("m2");
		older.protocol = Protocol.OLDEST;
		this.cluster.await(older.engine.start());
	}

	private String fanOut() {
		String id = this.cluster.startOn(this.member);
		this.cluster.await(this.member.hub.call(id, "pay"));
		return id;
	}

	private List<OpenRequest> storedRequests(String id) {
		return new OpenRequests(
				SnapshotFormat.fromColumns(this.cluster.store.state(this.member.hub.hubId(), id)).reminders())
			.summary();
	}

}
