/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;

import io.processhub.NonTransientProcessException;
import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.value.ValueRefusedException;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the calls that fail with a {@link NonTransientProcessException} because of
 * the state that they leave.
 */
@ProcessHubTest
@Import({ NonTransientFailureTests.Stored.class, NonTransientFailureTests.Replicated.class })
class NonTransientFailureTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@ParameterizedTest
	@ValueSource(strings = { "text-stored", "text-replicated" })
	void callThatMakesTheStateTooLargeFailsAndTheProcessKeepsItsState(String id) {
		this.hub.call(id, 3).join();
		assertThatThrownBy(() -> this.hub.call(id, 17 << 20).join()).cause()
			.isInstanceOf(NonTransientProcessException.class)
			.hasMessageContaining("limit");
		assertThat(this.hub.call(id, 1, Integer.class).join()).isEqualTo(4);
	}

	@Test
	void refusedValueFailsTheCallInTheSameWayOnEachNode() {
		for (ProcessHubOperations node : List.of(this.hub, this.tester.startNode("second").operations())) {
			assertThatThrownBy(() -> node.call("text-stored", "thread").join()).cause()
				.isInstanceOf(NonTransientProcessException.class)
				.satisfies((ex) -> assertThat(ValueRefusedException.find(ex)).isNotNull());
		}
	}

	static class Text {

		@ProcessState
		String text = "";

		@ProcessState
		@Nullable Object attachment;

		@OnMessage
		int append(Integer length) {
			this.text += "x".repeat(length);
			return this.text.length();
		}

		@OnMessage
		void attach(String name) {
			this.attachment = new Thread(name);
		}

	}

	@HubProcess(value = "text-stored", onDemand = "text-stored", durable = Durability.STORE)
	static class Stored extends Text {

	}

	@HubProcess(value = "text-replicated", onDemand = "text-replicated", durable = Durability.CLUSTER)
	static class Replicated extends Text {

	}

}
