/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.retry.Notebook.Add;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for {@code cancelMessage} in atomic handlers.
 */
@ProcessHubTest(properties = "processhub.messages.keep-keys=5m")
@ParameterizedClass
@ValueSource(strings = { "stored", "replicated", "copied" })
class AtomicCancellationTests {

	@Parameter
	private String id = "";

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ManualTime time;

	@Autowired
	private NotebookApplication application;

	@Test
	void failureUndoesTheCancellation() {
		sendDelayed("old").join();
		assertThatException().isThrownBy(handle("a", (context) -> cancel() ? NotebookApplication.decline() : "")::join)
			.withMessageContaining("Declined");
		assertThat(delivered()).containsExactly("old");
	}

	@Test
	void cancellationsAndMessagesKeepTheirOrder() {
		sendDelayed("old").join();
		assertThat(handle("a", (context) -> {
			List<Boolean> found = new ArrayList<>(List.of(cancel(), cancel()));
			sendDelayed("draft");
			found.add(cancel());
			sendDelayed("new");
			return found;
		}).join()).isEqualTo(List.of(true, false, true));
		assertThat(delivered()).containsExactly("new");
	}

	@Test
	void nextHandlerCanReuseTheKey() {
		sendDelayed("old").join();
		handle("a", (context) -> cancel());
		handle("b", (context) -> sendDelayed("new").isDone()).join();
		assertThat(delivered()).containsExactly("new");
	}

	private CompletableFuture<Object> handle(String entry, NotebookApplication.Action action) {
		this.application.once(entry, action);
		return this.hub.call(this.id, new Add(entry));
	}

	private boolean cancel() {
		return this.hub.cancelMessage("key").join();
	}

	private CompletableFuture<Void> sendDelayed(String entry) {
		return this.hub.send("plain", new Add(entry), SendOptions.durable().key("key").after(Duration.ofSeconds(2)));
	}

	private List<String> delivered() {
		this.time.advance(Duration.ofSeconds(4));
		return this.hub.client(Notebook.class, "plain").view().entries();
	}

}
