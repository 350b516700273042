/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Runs tasks concurrently, except that tasks with the same key run one at a time in
 * submission order.
 */
final class Strands {

	private static final int COUNT = 16;

	private static final int CAPACITY = 10_000;

	private final Executor executor;

	private final Strand[] strands;

	Strands(Executor executor) {
		this.executor = executor;
		this.strands = IntStream.range(0, COUNT).mapToObj((index) -> new Strand()).toArray(Strand[]::new);
	}

	/**
	 * Run a task after all earlier tasks with the same key.
	 * @return {@code false} if the queue is full, or the executor has rejected the task
	 */
	boolean execute(int key, Runnable task) {
		Strand strand = this.strands[Math.floorMod(key, COUNT)];
		synchronized (strand) {
			if (strand.waiting.size() >= CAPACITY) {
				return false;
			}
			strand.waiting.add(task);
			if (strand.running) {
				return true;
			}
			strand.running = true;
		}
		try {
			this.executor.execute(strand);
			return true;
		}
		catch (RejectedExecutionException ex) {
			synchronized (strand) {
				strand.running = false;
				strand.waiting.clear();
			}
			return false;
		}
	}

	/**
	 * A serial queue for the tasks whose keys map to the same index.
	 */
	private static final class Strand implements Runnable {

		private final Queue<Runnable> waiting = new ArrayDeque<>();

		private boolean running;

		private synchronized @Nullable Runnable next() {
			Runnable next = this.waiting.poll();
			this.running = next != null;
			return next;
		}

		@Override
		public void run() {
			for (Runnable next = next(); next != null; next = next()) {
				next.run();
			}
		}

	}

}
