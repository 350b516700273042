/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.annotation.Durability;
import io.processhub.store.NewMessage;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ReplyLookup}.
 */
class ReplyLookupTests {

	private final TestCell cell = new TestCell(Durability.STORE);

	private final List<CompletableFuture<Optional<byte[]>>> reads = new ArrayList<>();

	@Test
	void processAcceptsNoMessageUntilTheReplyHasBeenRead() {
		assertThat(find(1, "key")).isNull();
		assertThat(this.cell.persistence.acceptsMessage(false)).isFalse();
		Optional<byte[]> reply = Optional.of(new byte[] { 1 });
		this.reads.get(0).complete(reply);
		assertThat(this.cell.persistence.acceptsMessage(false)).isTrue();
		assertThat(find(1, "key")).isCompletedWithValue(reply);
		assertThat(this.reads).hasSize(1);
	}

	@Test
	void failedReadIsNotTakenForAnUnusedKey() {
		find(1, "key");
		this.reads.get(0).completeExceptionally(new IllegalStateException("The database is down"));
		assertThat(find(1, "key")).isCompletedExceptionally();
	}

	@ParameterizedTest
	@CsvSource({ "2, key", "1, other" })
	void readIsNotReusedForAnotherCallOrKey(long callId, String key) {
		find(1, "key");
		this.reads.get(0).complete(Optional.empty());
		assertThat(find(callId, key)).isNull();
		assertThat(this.reads).hasSize(2);
	}

	@Test
	void readIsRepeatedAfterARestart() {
		find(1, "key");
		this.reads.get(0).complete(Optional.empty());
		this.cell.crash();
		this.cell.restart();
		assertThat(find(1, "key")).isNull();
		assertThat(this.reads).hasSize(2);
	}

	@Test
	void latestUncommittedReplyIsFoundWithoutARead() {
		byte[] latest = { 2 };
		include("key", new byte[] { 1 });
		include("key", latest);
		include("other", new byte[] { 3 });
		assertThat(find(1, "key")).isCompletedWithValue(Optional.of(latest));
		assertThat(this.reads).isEmpty();
	}

	private void include(String key, byte[] reply) {
		this.cell.commits().include(new NewMessage("p", key, "reply", reply, Instant.EPOCH, null));
	}

	private @Nullable CompletableFuture<Optional<byte[]>> find(long callId, String key) {
		return this.cell.commits().replies().find(callId, key, () -> {
			CompletableFuture<Optional<byte[]>> read = new CompletableFuture<>();
			this.reads.add(read);
			return read;
		});
	}

}
