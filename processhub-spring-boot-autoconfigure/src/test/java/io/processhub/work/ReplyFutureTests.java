/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.work;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import io.processhub.testing.QueueingExecutor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link ReplyFuture}.
 */
@Timeout(60)
class ReplyFutureTests {

	private static final CompletableFuture<String> DONE = CompletableFuture.completedFuture("done");

	private final QueueingExecutor queue = new QueueingExecutor();

	private final ExecutorService pool = Executors.newCachedThreadPool();

	@AfterEach
	void stop() {
		this.pool.shutdownNow();
	}

	private static ReplyFuture<String> requested(Executor workers) {
		ReplyFuture<String> future = new ReplyFuture<>(workers);
		future.submitted();
		return future;
	}

	/**
	 * All ways to have something run once there is an answer.
	 */
	static Stream<Map.Entry<String, BiConsumer<CompletableFuture<String>, Runnable>>> ways() {
		Map<String, BiConsumer<CompletableFuture<String>, Runnable>> ways = new LinkedHashMap<>();
		ways.put("thenApply", (call, code) -> call.thenApply((value) -> run(code)));
		ways.put("thenAccept", (call, code) -> call.thenAccept((value) -> code.run()));
		ways.put("thenRun", CompletableFuture::thenRun);
		ways.put("thenCombine", (call, code) -> call.thenCombine(DONE, (a, b) -> run(code)));
		ways.put("thenAcceptBoth", (call, code) -> call.thenAcceptBoth(DONE, (a, b) -> code.run()));
		ways.put("runAfterBoth", (call, code) -> call.runAfterBoth(DONE, code));
		ways.put("applyToEither", (call, code) -> call.applyToEither(never(), (value) -> run(code)));
		ways.put("acceptEither", (call, code) -> call.acceptEither(never(), (value) -> code.run()));
		ways.put("runAfterEither", (call, code) -> call.runAfterEither(never(), code));
		ways.put("thenCompose",
				(call, code) -> call.thenCompose((value) -> CompletableFuture.completedStage(run(code))));
		ways.put("handle", (call, code) -> call.handle((value, failure) -> run(code)));
		ways.put("whenComplete", (call, code) -> call.whenComplete((value, failure) -> code.run()));
		ways.put("thenCombine of another", (call, code) -> DONE.thenCombine(call, (a, b) -> run(code)));
		ways.put("thenAcceptBoth of another", (call, code) -> DONE.thenAcceptBoth(call, (a, b) -> code.run()));
		ways.put("runAfterBoth of another", (call, code) -> DONE.runAfterBoth(call, code));
		ways.put("applyToEither of another", (call, code) -> never().applyToEither(call, (value) -> run(code)));
		ways.put("acceptEither of another", (call, code) -> never().acceptEither(call, (value) -> code.run()));
		ways.put("runAfterEither of another", (call, code) -> never().runAfterEither(call, code));
		ways.put("thenCompose of another", (call, code) -> DONE.thenCompose((value) -> call).thenRun(code));
		ways.put("allOf", (call, code) -> CompletableFuture.allOf(DONE, call).thenRun(code));
		ways.put("anyOf", (call, code) -> CompletableFuture.anyOf(never(), call).thenRun(code));
		ways.put("copy", (call, code) -> call.copy().thenRun(code));
		ways.put("minimalCompletionStage", (call, code) -> call.minimalCompletionStage().thenRun(code));
		ways.put("orTimeout", (call, code) -> call.orTimeout(1, TimeUnit.HOURS).thenRun(code));
		ways.put("a chain", (call, code) -> call.thenApply(String::trim).thenApply(String::trim).thenRun(code));
		return ways.entrySet().stream();
	}

	private static CompletableFuture<String> never() {
		return new CompletableFuture<>();
	}

	private static String run(Runnable code) {
		code.run();
		return "run";
	}

	@ParameterizedTest
	@MethodSource("ways")
	void whatDependsOnItRunsOnAWorker(Map.Entry<String, BiConsumer<CompletableFuture<String>, Runnable>> way) {
		ReplyFuture<String> call = requested(this.queue);
		AtomicInteger runs = new AtomicInteger();
		way.getValue().accept(call, runs::incrementAndGet);
		call.deliverReply("answer");
		assertThat(runs).hasValue(0);
		this.queue.runAll();
		assertThat(runs).hasValue(1);
	}

	@ParameterizedTest
	@MethodSource("ways")
	void whatDependsOnItRunsAtOnceIfItIsComplete(
			Map.Entry<String, BiConsumer<CompletableFuture<String>, Runnable>> way) {
		ReplyFuture<String> call = requested(this.queue);
		call.complete("answer");
		AtomicInteger runs = new AtomicInteger();
		way.getValue().accept(call, runs::incrementAndGet);
		assertThat(runs).hasValue(1);
	}

	@Test
	void whatDependsOnAFailureRunsOnAWorker() {
		ReplyFuture<String> call = requested(this.queue);
		CompletableFuture<String> mended = call.exceptionally(Throwable::getMessage);
		CompletableFuture<String> composed = call.exceptionallyCompose((failure) -> DONE);
		call.deliverFailure(new IllegalStateException("expected"));
		assertThat(mended).isNotDone();
		assertThat(composed).isNotDone();
		this.queue.runAll();
		assertThat(mended).isCompletedWithValue("expected");
		assertThat(composed).isCompletedWithValue("done");
	}

	@Test
	void whatBlocksHoldsUpNothingElse() {
		ReplyFuture<String> call = requested(this.pool);
		CountDownLatch blocked = new CountDownLatch(1);
		CompletableFuture<String> next = call.thenCompose((value) -> CompletableFuture.supplyAsync(() -> value));
		call.thenRun(() -> await(blocked));
		next.thenRun(() -> await(blocked));
		CompletionStage<Integer> direct = call.thenApply(String::length);
		CompletionStage<Integer> later = next.thenApply(String::length);
		call.deliverReply("answer");
		assertThat(direct).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(6);
		assertThat(later).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(6);
		assertThat(call.join()).isEqualTo("answer");
		blocked.countDown();
	}

	private static void await(CountDownLatch latch) {
		try {
			latch.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	@Test
	void makerOfTheRequestCompletesItAtOnce() {
		ReplyFuture<String> call = new ReplyFuture<>(this.queue);
		call.deliverReply("answer");
		assertThat(call).isCompletedWithValue("answer");
		assertThat(call.submitted()).isSameAs(call);
	}

	@Test
	void onlyTheFirstAnswerCounts() {
		ReplyFuture<String> call = requested(this.queue);
		call.deliverReply("first");
		call.deliverFailure(new IllegalStateException("too late"));
		this.queue.runAll();
		assertThat(call).isCompletedWithValue("first");
	}

	@RepeatedTest(20)
	void allWhoWaitGetTheAnswer() {
		ReplyFuture<String> call = requested(this.pool);
		CompletableFuture<?>[] waiting = Stream.generate(() -> CompletableFuture.runAsync(() -> {
			assertThat(call.join()).isEqualTo("answer");
			assertThat(call).isCompletedWithValue("answer");
		}, this.pool)).limit(4).toArray(CompletableFuture[]::new);
		call.deliverReply("answer");
		assertThat(CompletableFuture.allOf(waiting)).succeedsWithin(Duration.ofSeconds(10));
	}

	@RepeatedTest(5)
	void answerComesToTheOneWhoWaitsThoughNoWorkerIsFree() throws Exception {
		ReplyFuture<String> call = requested(this.queue);
		AtomicReference<String> answer = new AtomicReference<>();
		Thread waiting = new Thread(() -> answer.set(call.join()));
		waiting.start();
		Awaitility.await().until(() -> waiting.getState() == Thread.State.TIMED_WAITING);
		call.deliverReply("answer");
		waiting.join();
		assertThat(answer).hasValue("answer");
	}

	@Test
	void failureIsThrownAsByAnyFuture() {
		ReplyFuture<String> call = requested(this.pool);
		CompletableFuture<String> waiting = CompletableFuture.supplyAsync(call::join, this.pool);
		call.deliverFailure(new IllegalStateException("expected"));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(call::join)
			.withCauseInstanceOf(IllegalStateException.class);
		assertThatExceptionOfType(CompletionException.class).isThrownBy(waiting::join);
	}

	@Test
	void waitingEndsWithTheTimeTheInterruptAndTheCancellation() {
		ReplyFuture<String> call = requested(this.queue);
		assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> call.get(1, TimeUnit.MILLISECONDS));
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(InterruptedException.class).isThrownBy(call::get);
		CompletableFuture<String> waiting = CompletableFuture.supplyAsync(call::join, this.pool);
		call.cancel(true);
		assertThat(waiting).failsWithin(Duration.ofSeconds(10));
		call.deliverReply("too late");
		assertThat(call).isCancelled();
	}

	@Test
	void answerIsNotLostWhenNoThreadCanBeHad() {
		ReplyFuture<String> call = requested(this.queue);
		this.queue.failWith(new OutOfMemoryError("expected"));
		call.deliverReply("answer");
		assertThat(call).isCompletedWithValue("answer");
	}

	@Test
	void hubThatHasStoppedCompletesIt() {
		this.pool.shutdownNow();
		ReplyFuture<String> call = requested(this.pool);
		call.deliverReply("answer");
		assertThat(call).isCompletedWithValue("answer");
	}

}
