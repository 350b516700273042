/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.util.Assert;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.process.StateProjection;
import io.processhub.retry.Notebook.Add;
import io.processhub.retry.NotebookProcess.Projected;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests for idempotency keys and atomic handlers in a process with a projection.
 */
@ProcessHubTest
@Import({ Projected.class, ProjectedRetryTests.Rows.class })
class ProjectedRetryTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private NotebookApplication application;

	@Autowired
	private Rows rows;

	@ParameterizedTest
	@ValueSource(strings = { "handler", "projection", "commit" })
	void callThatIsRetriedAfterAFailureIsProjectedOnce(String failing) throws IOException {
		this.rows.updates.clear();
		this.rows.failing.set(failing.equals("projection"));
		if (failing.equals("commit")) {
			this.tester.killBeforeCommit("projected");
		}
		this.application.once("a", (context) -> {
			this.hub.send("plain", new Add("sent"));
			this.hub.send("plain", new Add("sent durably"), SendOptions.durable());
			return failing.equals("handler") ? NotebookApplication.decline() : "";
		});
		Notebook notebook = this.hub.reference("projected").withIdempotencyKey("key").as(Notebook.class);
		assertThatException().isThrownBy(() -> notebook.add("a"));
		this.tester.awaitQuiet();
		assertThat(this.rows.updates).isEmpty();
		assertThat(notebook.add("a")).containsExactly("a").isEqualTo(notebook.add("a"));
		this.tester.awaitQuiet();
		assertThat(this.rows.updates).containsExactly(List.of("a"));
		assertThat(this.hub.client(Notebook.class, "plain").view().entries()).isEmpty();
	}

	@Test
	void projectionHasTheCheckpointToWhichAFailureReturns() {
		this.application.once("saved", (context) -> {
			context.checkpoint().join();
			return NotebookApplication.decline();
		});
		Notebook notebook = this.hub.reference("projected").withIdempotencyKey("key").as(Notebook.class);
		assertThatIOException().isThrownBy(() -> notebook.add("saved"));
		assertThatIOException().isThrownBy(() -> notebook.add("saved"));
		assertThat(this.rows.updates).last().isEqualTo(List.of("saved"));
	}

	static class Rows implements StateProjection<Projected> {

		final List<List<String>> updates = new CopyOnWriteArrayList<>();

		final AtomicBoolean failing = new AtomicBoolean();

		@Override
		public void update(String id, Projected process) {
			Assert.state(!this.failing.getAndSet(false), "Declined");
			this.updates.add(List.copyOf(process.entries()));
		}

		@Override
		public void remove(String id) {
		}

	}

}
