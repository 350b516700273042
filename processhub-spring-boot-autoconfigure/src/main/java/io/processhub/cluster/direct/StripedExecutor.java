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
final class StripedExecutor {

	private static final int COUNT = 16;

	private static final int CAPACITY = 10_000;

	private final Executor executor;

	private final Stripe[] stripes;

	StripedExecutor(Executor executor) {
		this.executor = executor;
		this.stripes = IntStream.range(0, COUNT).mapToObj((index) -> new Stripe()).toArray(Stripe[]::new);
	}

	/**
	 * Run a task after all earlier tasks with the same key.
	 * @return {@code false} if the queue is full, or the executor has rejected the task
	 */
	boolean execute(int key, Runnable task) {
		Stripe stripe = this.stripes[Math.floorMod(key, COUNT)];
		synchronized (stripe) {
			if (stripe.waiting.size() >= CAPACITY) {
				return false;
			}
			stripe.waiting.add(task);
			if (stripe.running) {
				return true;
			}
			stripe.running = true;
		}
		try {
			this.executor.execute(stripe);
			return true;
		}
		catch (RejectedExecutionException ex) {
			synchronized (stripe) {
				stripe.running = false;
				stripe.waiting.clear();
			}
			return false;
		}
	}

	/**
	 * A serial queue for the tasks whose keys map to the same index.
	 */
	private static final class Stripe implements Runnable {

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
