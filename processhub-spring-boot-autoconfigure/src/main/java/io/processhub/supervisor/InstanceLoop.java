/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.logging.EscapingLog;
import io.processhub.process.HubRunnable;
import io.processhub.propagation.Propagation;
import io.processhub.work.GroupedTask;

/**
 * Runs the loop of a background process ({@link HubRunnable}) on a dedicated thread.
 * Guarded by the monitor of the cell.
 */
final class InstanceLoop implements Runnable {

	private final Instance instance;

	private final HubRunnable runnable;

	private @Nullable Thread thread;

	InstanceLoop(Instance instance, HubRunnable runnable) {
		this.instance = instance;
		this.runnable = runnable;
	}

	/**
	 * Start the loop. Called by the thread that has the turn.
	 */
	void start() {
		Cell cell = this.instance.cell();
		Thread created = cell.context.userThreads.newThread(GroupedTask.of(cell.type().name(), this));
		Assert.state(created != null, "The thread factory for loops returned null");
		created.setName("processhub-%s-%s".formatted(this.instance.hub(), EscapingLog.escape(cell.id)));
		synchronized (cell) {
			if (this.instance.isClosed()) {
				return;
			}
			this.thread = created;
		}
		try {
			created.start();
		}
		catch (Throwable ex) {
			synchronized (cell) {
				this.thread = null;
			}
			throw ex;
		}
		synchronized (cell) {
			if (this.instance.isClosed()) {
				created.interrupt();
			}
		}
	}

	@Override
	public void run() {
		Throwable error = null;
		Propagation.Scope label = this.instance.cell().context.propagation.label(this.instance.hub(),
				this.instance.id());
		try (label) {
			this.runnable.run(this.instance);
		}
		catch (Throwable ex) {
			error = ex;
		}
		ended(error, false);
	}

	/**
	 * Return the thread, or {@code null} if the loop is not running.
	 */
	@Nullable Thread thread() {
		return this.thread;
	}

	void interrupt() {
		if (this.thread != null) {
			this.thread.interrupt();
		}
	}

	/**
	 * Start the timeout after which the interrupted loop is abandoned if it has not
	 * returned.
	 */
	void startTimeout() {
		Cell cell = this.instance.cell();
		Duration timeout = Duration.ofMillis(cell.shutdownMillis()).plus(StopBatch.INTERRUPT_GRACE_PERIOD);
		cell.context.scheduler.schedule(timeout, () -> {
			Thread stuck;
			synchronized (cell) {
				stuck = this.thread;
			}
			if (stuck != null) {
				SupervisorContext.logger.error(
						cell.context.describe(cell.id,
								"its loop did not return when it was interrupted, and was abandoned; it may still run"),
						StopBatch.stackOf(cell.id, stuck));
				ended(null, true);
			}
		});
	}

	private void ended(@Nullable Throwable error, boolean abandoned) {
		Cell cell = this.instance.cell();
		cell.change(() -> {
			this.thread = null;
			if (cell.instance() != this.instance) {
				return false;
			}
			this.instance.loopEnded(error, abandoned);
			return true;
		});
	}

}
