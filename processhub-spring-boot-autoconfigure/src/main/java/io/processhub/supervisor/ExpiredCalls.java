/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.processhub.CallTimeoutException;
import io.processhub.memory.MemoryBudget;

/**
 * Fails calls whose deadline has passed. A process drops such a call when it takes the
 * call from its mailbox. While mailbox capacity or memory is scarce, expired calls are
 * also purged from all mailboxes periodically, because a process that hangs would keep
 * them forever. Thread-safe.
 */
final class ExpiredCalls {

	private static final Duration INTERVAL = Duration.ofMillis(500);

	private final SupervisorContext context;

	private final AtomicBoolean scheduled = new AtomicBoolean();

	ExpiredCalls(SupervisorContext context) {
		this.context = context;
	}

	/**
	 * Record an expired call in the metrics, and create the exception for its caller.
	 */
	CallTimeoutException drop(Cell cell) {
		cell.monitor().expired();
		return new CallTimeoutException(this.context.hub, cell.id,
				"Process '%s' in hub '%s' did not answer in time: the call waited in its mailbox for too long"
					.formatted(cell.id, this.context.hub));
	}

	void purgeIfScarce() {
		MemoryBudget memory = this.context.memory;
		if (memory.used() > memory.limit() / 4) {
			purgeLater();
		}
	}

	void purgeLater() {
		if (!this.scheduled.get() && this.scheduled.compareAndSet(false, true)) {
			this.context.scheduler.schedule(INTERVAL, () -> this.context.execute(this::purge));
		}
	}

	private void purge() {
		this.scheduled.set(false);
		long now = this.context.scheduler.nanoTime();
		for (Cell cell : this.context.cells.values()) {
			List<Envelope> expired;
			synchronized (cell) {
				expired = cell.takeExpired(now);
				if (!cell.isEmpty()) {
					purgeIfScarce();
				}
			}
			for (Envelope call : expired) {
				Outcome.undeliverable(this.context, cell.id, call, drop(cell)).report(this.context, cell.id);
			}
		}
	}

}
