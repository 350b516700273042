/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.persistence;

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
 *
 * @since 0.1.0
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
		written.thenRun(() -> this.monitor.saved(Duration.ofNanos(this.context.now() - start)));
		return written;
	}

	@Override
	public CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment) {
		return this.delegate.confirm(id, assignment);
	}

	@Override
	public @Nullable StateTransaction transaction() {
		return this.delegate.transaction();
	}

}
