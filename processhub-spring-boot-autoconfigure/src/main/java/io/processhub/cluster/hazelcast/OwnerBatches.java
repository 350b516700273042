/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Submits the operations for each owning member in batches. While a batch is in flight,
 * further operations for the same member wait, and are then submitted together. Hazelcast
 * still runs and backs up each operation on its own partition, but the operations of a
 * batch share network writes and thread wake-ups on all members.
 * <p>
 * An operation on a migrating partition may take seconds. A batch that is still
 * incomplete after two ticks of a timer is therefore dissolved: its operations complete
 * individually, and the next batch starts.
 */
final class OwnerBatches {

	private final Executor executor;

	private final Executor timer;

	/**
	 * The batch in flight for each owner.
	 */
	private final Map<Object, InFlight> batches = new HashMap<>();

	private boolean ticking;

	/**
	 * Create an instance.
	 * @param executor runs the callbacks, and must accept every task
	 * @param timer runs a task after one tick
	 */
	OwnerBatches(Executor executor, Executor timer) {
		this.executor = executor;
		this.timer = timer;
	}

	/**
	 * Submit an operation, immediately unless a batch is in flight to its owner.
	 * @param operation starts the operation, without throwing an exception, and later
	 * passes its callback to the given executor
	 */
	void submit(Object owner, Consumer<Executor> operation) {
		InFlight batch;
		boolean startsTimer;
		synchronized (this) {
			InFlight current = this.batches.get(owner);
			if (current != null) {
				current.waiting.add(operation);
				return;
			}
			batch = new InFlight(owner, 1);
			this.batches.put(owner, batch);
			startsTimer = !this.ticking;
			this.ticking = true;
		}
		operation.accept(batch);
		if (startsTimer) {
			this.timer.execute(this::tick);
		}
	}

	private void tick() {
		List<InFlight> current;
		synchronized (this) {
			current = List.copyOf(this.batches.values());
			this.ticking = !current.isEmpty();
		}
		if (!current.isEmpty()) {
			current.forEach(InFlight::tick);
			this.timer.execute(this::tick);
		}
	}

	private void submitNext(InFlight previous) {
		InFlight next;
		synchronized (this) {
			if (previous.waiting.isEmpty()) {
				this.batches.remove(previous.owner);
				return;
			}
			next = new InFlight(previous.owner, previous.waiting.size());
			this.batches.put(previous.owner, next);
		}
		previous.waiting.forEach((operation) -> operation.accept(next));
	}

	/**
	 * Collects the callbacks of a batch, and runs them as one task.
	 */
	private final class InFlight implements Executor {

		private final Object owner;

		private final int size;

		private final List<Runnable> callbacks = new ArrayList<>();

		/**
		 * The operations of the next batch. Guarded by the monitor of the
		 * {@link OwnerBatches}.
		 */
		private final List<Consumer<Executor>> waiting = new ArrayList<>();

		private int ticks;

		private boolean ended;

		InFlight(Object owner, int size) {
			this.owner = owner;
			this.size = size;
		}

		@Override
		public void execute(Runnable callback) {
			Runnable task = callback;
			synchronized (this) {
				if (!this.ended) {
					this.callbacks.add(callback);
					if (this.callbacks.size() < this.size) {
						return;
					}
					this.ended = true;
					task = this::finish;
				}
			}
			OwnerBatches.this.executor.execute(task);
		}

		void tick() {
			synchronized (this) {
				if (this.ended || ++this.ticks < 2) {
					return;
				}
				this.ended = true;
			}
			OwnerBatches.this.executor.execute(this::finish);
		}

		private void finish() {
			submitNext(this);
			this.callbacks.forEach(Runnable::run);
		}

	}

}
