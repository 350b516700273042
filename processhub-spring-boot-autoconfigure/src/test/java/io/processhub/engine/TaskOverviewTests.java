/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.Test;

import io.processhub.diagnostics.ReportJson;
import io.processhub.diagnostics.TaskOverview;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.store.MessageStore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.BDDMockito.willThrow;

/**
 * Tests for the overview of the tasks of several nodes.
 */
class TaskOverviewTests extends AbstractTaskQueueTests {

	private final MessageStore store = this.cluster.spyOnMessages();

	private final Member first = join("first");

	@Test
	void attemptsOfAllNodesAreListedAndBecomeHung() {
		join("second");
		submit(this.first, "a", CONCURRENCY + 2);
		advance(5);
		assertThat(task("")).contains(entry("running", CONCURRENCY), entry("hung", 0),
				entry("waiting", CONCURRENCY + 2L));
		assertThat(list("export", "$..attempts[*].node")).hasSize(CONCURRENCY)
			.containsOnly("address of first", "address of second");
		assertThat(list("export", "$..queued[*].key")).containsExactly("a", "a");
		advance(60);
		assertThat(task("")).containsEntry("hung", CONCURRENCY);
		Object report = ReportJson
			.of(this.cluster.await(this.first.engine.diagnostics().report().toCompletableFuture()));
		assertThat(JsonPath.<String>read(report, "$.problems[0].text"))
			.contains("6 hung attempts have been running for up to 65 s.");
	}

	@Test
	void onlyTheOldestAttemptsOfManyKeysAreListed() {
		submit(this.first, "oldest", 1);
		IntStream.range(0, 59).forEach((key) -> this.first.hub.submit(key + "/0"));
		advance(1);
		assertThat(task("")).containsEntry("running", 60);
		assertThat(list("", "$..attempts[*].key")).hasSize(5).startsWith("oldest");
		assertThat(list("export", "$..attempts[*].key")).hasSize(50);
		assertThat(list("exp", "$.tasks")).isEmpty();
	}

	@Test
	void pauseOnAnotherNodeIsShownBeforeTheNextCount() {
		Member second = join("second");
		assertThat(task("")).containsEntry("paused", false);
		this.cluster.await(second.hub.tasks("export").pause());
		assertThat(task("")).containsEntry("paused", true);
	}

	@Test
	void unresponsiveNodeAndDatabaseLeaveAPartialOverviewWithinASecond() {
		join("second");
		submit(this.first, "a", CONCURRENCY);
		advance(1);
		this.cluster.lost.add(MessageKind.REPORT);
		willThrow(new IllegalStateException("Connection refused")).given(this.store).findPausedTasks(any(), any());
		CompletableFuture<TaskOverview> overview = this.first.engine.diagnostics().tasks("").toCompletableFuture();
		advance(1);
		assertThat(overview).isCompleted();
		Map<String, Object> json = overview.join().toJson();
		assertThat(JsonPath.<List<String>>read(json, "$..attempts[*].node")).containsOnly("address of first");
		assertThat(JsonPath.<List<String>>read(json, "$.warnings")).hasSize(2).first().asString().contains("second");
	}

	private Map<String, Object> task(String selected) {
		return JsonPath.read(overview(selected), "$.tasks[0]");
	}

	private List<Object> list(String selected, String path) {
		return JsonPath.read(overview(selected), path);
	}

	private Map<String, Object> overview(String selected) {
		return this.cluster.await(this.first.engine.diagnostics().tasks(selected).toCompletableFuture()).toJson();
	}

}
