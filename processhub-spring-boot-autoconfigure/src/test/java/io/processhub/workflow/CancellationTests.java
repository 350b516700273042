/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.time.Duration;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.processhub.ProcessUnavailableException;
import io.processhub.SendOptions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the cancellation of delayed messages.
 */
class CancellationTests extends AbstractWorkflowTests {

	private static final SendOptions LATER = DURABLE.after(Duration.ofSeconds(20)).key("k");

	@Test
	void cancelledMessageIsNotDeliveredAndFreesItsKey() {
		this.hub.send("stored-1", "first", LATER);
		assertThat(this.hub.cancelMessage("k").join()).isTrue();
		assertThat(this.hub.cancelMessage("k").join()).isFalse();
		this.hub.send("stored-1", "second", LATER).join();
		advance(22);
		assertThat(this.hub.cancelMessage("k").join()).isFalse();
		assertThat(log("stored-1")).containsExactly("second");
	}

	@Test
	void handlerReplacesStoredAndUncommittedMessages() {
		this.hub.send("stored-1", "first", LATER).join();
		ask(REQUESTER, (context) -> Stream.of("second", "third").forEach((next) -> {
			assertThat(this.hub.cancelMessage("k").join()).isTrue();
			this.hub.send("stored-1", next, LATER);
		}));
		advance(22);
		assertThat(log("stored-1")).containsExactly("third");
	}

	@Test
	void duplicateOfAnUncommittedMessageIsNotDeliveredAfterTheCancellation() {
		ask(REQUESTER, (context) -> {
			this.hub.send("stored-1", "first", LATER);
			this.hub.send("stored-1", "duplicate", DURABLE.key("k"));
			assertThat(this.hub.cancelMessage("k").join()).isTrue();
		});
		advance(22);
		assertThat(log("stored-1")).isEmpty();
	}

	@Test
	void cancellationIsLostWithTheStateOfItsHandler() {
		this.hub.send("stored-1", "first", LATER).join();
		this.tester.killBeforeCommit(REQUESTER);
		assertThatThrownBy(() -> ask(REQUESTER, (context) -> this.hub.cancelMessage("k")))
			.hasCauseInstanceOf(ProcessUnavailableException.class);
		advance(22);
		assertThat(log("stored-1")).containsExactly("first");
	}

}
