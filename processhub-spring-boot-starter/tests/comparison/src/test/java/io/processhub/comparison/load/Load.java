/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.load;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import org.springframework.util.Assert;
import org.springframework.util.function.ThrowingSupplier;

/**
 * The work of one turn. Each caller is a thread that waits for its call to return before
 * it makes the next one.
 *
 * @param callers the number of callers
 * @param calls the total number of calls, or {@link #TIMED}
 * @param operationsPerCall the number of operations, such as tasks, that one call
 * completes
 * @param call the call
 * @param databaseDelay the time that is added to each round trip to the database
 * @param cleanup runs after the turn has been measured
 */
public record Load(int callers, int calls, int operationsPerCall, Call call, Duration databaseDelay, Runnable cleanup) {

	/**
	 * The number of calls of a load that lasts as long as the turn.
	 */
	private static final int TIMED = -1;

	private static final ExecutorService threads = Executors.newCachedThreadPool();

	private Load(int callers, int calls, int operationsPerCall, Call call) {
		this(callers, calls, operationsPerCall, call, Duration.ZERO, () -> {
		});
	}

	static Load timed(int callers, Call call) {
		return new Load(callers, TIMED, 1, call);
	}

	public static Load counted(int calls, Call call) {
		return new Load(1, calls, 1, call);
	}

	static Load once(int operations, Call call) {
		return new Load(1, 1, operations, call);
	}

	/**
	 * Make a number of calls concurrently, and wait until all have returned.
	 */
	static void repeat(int callers, int calls, Call call) {
		new Load(callers, calls, 1, call).callConcurrently(Duration.ZERO);
	}

	public Load withDatabaseDelay(Duration delay) {
		return new Load(this.callers, this.calls, this.operationsPerCall, this.call, delay, this.cleanup);
	}

	Load withCleanup(Runnable cleanup) {
		return new Load(this.callers, this.calls, this.operationsPerCall, this.call, this.databaseDelay, cleanup);
	}

	public Timing run(Duration turn) {
		MeteredSocketFactory.setDelay(this.databaseDelay);
		long start = System.nanoTime();
		long[] times = callConcurrently(turn);
		long nanos = System.nanoTime() - start;
		MeteredSocketFactory.setDelay(Duration.ZERO);
		Assert.state(times.length > 0, "The turn ended before the first call");
		Arrays.sort(times);
		return new Timing((long) times.length * this.operationsPerCall, nanos, times[times.length / 2]);
	}

	private long[] callConcurrently(Duration turn) {
		long end = System.nanoTime() + turn.toNanos();
		AtomicInteger remaining = new AtomicInteger(this.calls);
		BooleanSupplier more = (this.calls == TIMED) ? () -> System.nanoTime() - end < 0
				: () -> remaining.getAndDecrement() > 0;
		ThrowingSupplier<LongStream> caller = () -> callWhile(more);
		List<CompletableFuture<LongStream>> results = Stream
			.generate(() -> CompletableFuture.supplyAsync(caller, threads))
			.limit(this.callers)
			.toList();
		return results.stream().flatMapToLong(CompletableFuture::join).toArray();
	}

	private LongStream callWhile(BooleanSupplier more) throws Exception {
		LongStream.Builder times = LongStream.builder();
		while (more.getAsBoolean()) {
			long start = System.nanoTime();
			this.call.run();
			times.add(System.nanoTime() - start);
		}
		return times.build();
	}

	@FunctionalInterface
	public interface Call {

		void run() throws Exception;

	}

}
