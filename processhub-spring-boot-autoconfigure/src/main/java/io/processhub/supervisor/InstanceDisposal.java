/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.logging.SafeLog;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Invokes the last callbacks of an instance that has crashed, ended by itself or failed
 * to start. No {@link StopBatch} watches such an instance, so this class enforces the
 * shutdown timeout: it interrupts the callbacks, and then abandons their thread.
 */
final class InstanceDisposal {

	private final Cell cell;

	private final Runnable next;

	// The following fields are guarded by the monitor of the cell

	private boolean finished;

	private @Nullable Cancellable timeout;

	private InstanceDisposal(Cell cell, Runnable next) {
		this.cell = cell;
		this.next = next;
	}

	/**
	 * Dispose of an instance. Called by the thread that has the turn, as the last step of
	 * its work, because the thread may have lost the turn afterwards.
	 * @param reason the argument for {@code stopping}, or {@code null} to skip that
	 * callback
	 * @param next the remaining work, which runs in a new turn if the callbacks hang
	 */
	static void run(Instance instance, @Nullable StopReason reason, Runnable next) {
		Cell cell = instance.cell();
		InstanceDisposal disposal = new InstanceDisposal(cell, next);
		disposal.schedule(Duration.ofMillis(cell.shutdownMillis()), disposal::interrupt);
		if (reason != null) {
			InstanceCallbacks.stopping(instance, reason);
		}
		InstanceCallbacks.destroy(instance, cell.type());
		if (disposal.finish()) {
			next.run();
		}
	}

	private void schedule(Duration delay, Runnable task) {
		synchronized (this.cell) {
			this.timeout = this.cell.context.scheduler.schedule(delay, task);
		}
	}

	/**
	 * Claim the remaining work.
	 * @return {@code false} if another thread has claimed the work
	 */
	private boolean finish() {
		synchronized (this.cell) {
			if (this.timeout != null) {
				this.timeout.cancel();
			}
			boolean first = !this.finished;
			this.finished = true;
			return first;
		}
	}

	private void interrupt() {
		synchronized (this.cell) {
			Turn turn = this.cell.turn();
			if (this.finished || turn == null) {
				return;
			}
			turn.interrupt();
			schedule(StopBatch.INTERRUPT_GRACE_PERIOD, this::abandon);
		}
		SafeLog.warn(SupervisorContext.logger,
				this.cell.context.describe(this.cell.id, "took longer than its shutdown timeout, and was interrupted"),
				null);
	}

	private void abandon() {
		Thread stuck;
		Turn successor;
		synchronized (this.cell) {
			Turn turn = this.cell.turn();
			stuck = (turn != null) ? turn.thread() : null;
			if (turn == null || stuck == null || !finish()) {
				return;
			}
			successor = this.cell.replaceTurn(turn);
		}
		this.cell.context.startQueue.abandoned(this.cell);
		this.cell.context.waits.end(this.cell);
		SafeLog.error(SupervisorContext.logger, this.cell.context.describe(this.cell.id,
				"its instance did not end when it was interrupted, and was abandoned; it may still run and hold resources"),
				StopBatch.stackOf(this.cell.id, stuck));
		this.cell.context.execute(() -> successor.resume(() -> {
			this.next.run();
			successor.work();
		}));
	}

}
