/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.database;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.processhub.HubNode;
import io.processhub.engine.support.HubContext;
import io.processhub.store.EntryLockedException;
import io.processhub.store.EntryRefusedException;
import io.processhub.test.ManualTime;
import io.processhub.testing.QueueingExecutor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link RequestCombiner}. Each letter of a request is an entry, and the entry
 * {@code x} has no result.
 */
class RequestCombinerTests {

	private final ManualTime time = new ManualTime();

	private final QueueingExecutor executor = new QueueingExecutor();

	private final HubContext context = new HubContext("hub", new HubNode("id", "name"), Map.of(), Duration.ZERO,
			this.time, Runnable::run, new Random(0));

	private final RequestCombiner<String, String> combiner = new RequestCombiner<>(this.context,
			new StoreAccess(this.context, mock(), this.executor), RequestKind.WRITE, 4, (id) -> id, (id) -> id);

	private final List<String> statements = new ArrayList<>();

	private final Map<String, Object> outcomes = new HashMap<>();

	private Consumer<String> duringStatement = (statement) -> {
	};

	@Test
	void consecutiveRequestsDoNotWait() {
		run("a");
		run("b");
		assertThat(this.statements).containsExactly("a", "b");
	}

	@Test
	void requestsDuringAStatementShareTheNextOneAndReceiveTheirOwnResults() {
		runAndMeanwhile("a", () -> List.of("bc", "x", "d").forEach(this::run));
		this.time.advance(RequestCombiner.MAX_WAIT);
		this.executor.runAll();
		assertThat(this.statements).containsExactly("a", "bcxd");
		assertThat(this.outcomes).isEqualTo(Map.of("a", "a", "bc", "bc", "x", "", "d", "d"));
	}

	@Test
	void waitingRequestsAreSentAsSoonAsTheStoreResponds() {
		runAndMeanwhile("a", () -> List.of("b", "c").forEach(this::run));
		assertThat(this.statements).containsExactly("a", "bc");
	}

	@Test
	void statementThatHangsDelaysOthersOnlyOnce() {
		runAndMeanwhile("a", () -> {
			run("b");
			assertThat(this.outcomes).isEmpty();
			this.time.advance(RequestCombiner.MAX_WAIT);
			this.executor.runAll();
			run("c");
			assertThat(this.outcomes).containsOnlyKeys("b", "c");
		});
	}

	@Test
	void fullBatchDoesNotWait() {
		runAndMeanwhile("a", () -> {
			run("bcde");
			assertThat(this.outcomes).containsOnlyKeys("bcde");
		});
	}

	@Test
	void statementHasNoDuplicateIdAndALimitedSize() {
		run("a", "b", "a", "cd", "ef");
		assertThat(this.statements).containsExactly("ab", "acd", "ef");
	}

	@ParameterizedTest
	@MethodSource("failures")
	void failureOfAnEntryDoesNotAffectOtherRequests(RuntimeException failure) {
		this.duringStatement = (statement) -> {
			if (statement.contains("b")) {
				throw failure;
			}
		};
		run("a", "b", "c");
		assertThat(this.outcomes).contains(entry("a", "a"), entry("c", "c"));
		assertThat(this.outcomes.get("b")).isEqualTo((failure instanceof EntryLockedException) ? null : failure);
	}

	static Stream<RuntimeException> failures() {
		return Stream.of(new EntryLockedException("locked", null), new EntryRefusedException("refused", null),
				new IllegalStateException("duplicate key"));
	}

	@Test
	void executorThatCannotCreateAThreadFailsOnlyTheCurrentBatch() {
		Error error = new OutOfMemoryError("unable to create native thread");
		this.executor.failWith(error);
		run("a");
		this.executor.failWith(null);
		run("b");
		assertThat(this.outcomes).isEqualTo(Map.of("a", error, "b", "b"));
	}

	private void runAndMeanwhile(String request, Runnable action) {
		this.duringStatement = (statement) -> {
			if (statement.equals(request)) {
				action.run();
			}
		};
		run(request);
		// A failed assertion of the action would be the outcome
		assertThat(this.outcomes).containsEntry(request, request);
	}

	private void run(String... requests) {
		for (String request : requests) {
			this.combiner.send(List.of(request.split("")), (store, ids) -> execute(ids), (part) -> this.outcomes
				.put(request, (part.failure() != null) ? part.failure() : String.join("", part.results())));
		}
		this.executor.runAll();
	}

	private List<String> execute(List<String> ids) {
		String statement = String.join("", ids);
		this.statements.add(statement);
		this.duringStatement.accept(statement);
		return ids.stream().filter((id) -> !id.equals("x")).toList();
	}

}
