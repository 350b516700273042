/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.processhub.cluster.Lane;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Inbox}.
 */
class InboxTests {

	private final Inbox inbox = new Inbox((member) -> true);

	@Test
	void answerHasTheRepliesOfOtherThreadsAndIsNotOpenForLaterOnes() {
		this.inbox.receive((member, lane, message, replying) -> {
			Objects.requireNonNull(replying).run();
			// Two, lest the first be all that is waited for
			Objects.requireNonNull(replying).run();
			assertThat(CompletableFuture.supplyAsync(() -> this.inbox.offerReply("m2", message)).join()).isFalse();
			assertThat(CompletableFuture.supplyAsync(() -> this.inbox.offerReply("m1", message)).join()).isTrue();
		});
		byte[] answer = this.inbox.receiveBatch(new Batch("orders", "m1", 1, Lane.MESSAGE, List.of(new byte[] { 5 })));
		assertThat(Batch.messagesFromBytes(Objects.requireNonNull(answer))).containsExactly(new byte[] { 5 });
		assertThat(this.inbox.offerReply("m1", new byte[1])).isFalse();
	}

}
