/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.support;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;

import io.processhub.logging.EscapingLog;

/**
 * Runs an asynchronous task on request, one run at a time. All requests that arrive
 * during a run are coalesced into a single further run.
 */
public final class CoalescingTask {

	private static final Log logger = EscapingLog.of(CoalescingTask.class);

	private final Executor executor;

	private final String name;

	private final Supplier<? extends CompletionStage<?>> job;

	private boolean running;

	private CompletableFuture<Void> next = new CompletableFuture<>();

	private boolean triggered;

	public CoalescingTask(Executor executor, String name, Supplier<? extends CompletionStage<?>> job) {
		this.executor = executor;
		this.name = name;
		this.job = job;
	}

	/**
	 * Request a run of the task.
	 * @return completes when a run that began after this call has ended
	 */
	public CompletableFuture<Void> trigger() {
		CompletableFuture<Void> done;
		synchronized (this) {
			done = this.next;
			this.triggered = true;
			if (this.running) {
				return done;
			}
			this.running = true;
		}
		this.executor.execute(this::run);
		return done;
	}

	public synchronized boolean isRunning() {
		return this.running;
	}

	private void run() {
		CompletableFuture<Void> current;
		synchronized (this) {
			current = this.next;
			this.next = new CompletableFuture<>();
			this.triggered = false;
		}
		CompletionStage<?> stage;
		try {
			stage = this.job.get();
		}
		catch (Throwable ex) {
			stage = CompletableFuture.failedStage(ex);
		}
		stage.whenComplete((result, failure) -> {
			if (failure != null) {
				logger.debug(this.name + " failed and will be tried again", failure);
			}
			boolean again;
			synchronized (this) {
				again = this.triggered;
				this.running = again;
			}
			current.complete(null);
			if (again) {
				this.executor.execute(this::run);
			}
		});
	}

}
