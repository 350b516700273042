/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.writer;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.observation.HubMonitor;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.supervisor.persistence.StateTransaction;
import io.processhub.supervisor.persistence.StateWriter;

/**
 * Decorates a writer to report the duration of its writes.
 */
public final class MonitoredStateWriter implements StateWriter {

	private final StateWriter delegate;

	private final HubContext context;

	private final HubMonitor monitor;

	public MonitoredStateWriter(StateWriter delegate, HubContext context, HubMonitor monitor) {
		this.delegate = delegate;
		this.context = context;
		this.monitor = monitor;
	}

	@Override
	public boolean isAvailable() {
		return this.delegate.isAvailable();
	}

	@Override
	public CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment, Snapshot snapshot) {
		long start = this.context.now();
		CompletionStage<Void> written = this.delegate.write(id, assignment, snapshot);
		written.thenRun(() -> report(start));
		return written;
	}

	@Override
	public CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment) {
		return this.delegate.confirm(id, assignment);
	}

	@Override
	public @Nullable StateTransaction transaction() {
		StateTransaction transaction = this.delegate.transaction();
		return (transaction != null) ? new MonitoredTransaction(transaction) : null;
	}

	@Override
	public boolean isInTransaction() {
		return this.delegate.isInTransaction();
	}

	@Override
	public boolean isTransactionSufficient() {
		return this.delegate.isTransactionSufficient();
	}

	private void report(long start) {
		this.monitor.saved(Duration.ofNanos(this.context.now() - start));
	}

	/**
	 * Reports the time from the last write in a transaction to its commit.
	 */
	private final class MonitoredTransaction implements StateTransaction {

		private final StateTransaction transaction;

		private @Nullable Long start;

		MonitoredTransaction(StateTransaction transaction) {
			this.transaction = transaction;
		}

		@Override
		public void begin() {
			this.transaction.begin();
		}

		@Override
		public void beforeLastWrite() {
			this.transaction.beforeLastWrite();
		}

		@Override
		public void write(String id, @Nullable Assignment assignment, Snapshot snapshot) {
			this.start = MonitoredStateWriter.this.context.now();
			this.transaction.write(id, assignment, snapshot);
		}

		@Override
		public CompletionStage<Boolean> end() {
			return this.transaction.end().whenComplete((committed, failure) -> {
				if (this.start != null && Boolean.TRUE.equals(committed)) {
					report(this.start);
				}
			});
		}

	}

}
