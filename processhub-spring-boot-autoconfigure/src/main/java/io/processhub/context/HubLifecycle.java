/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * Serializes the lifecycle operations of one hub, so that concurrent requests to start or
 * stop it run one after the other.
 */
final class HubLifecycle {

	private final ManagedHub hub;

	private final AtomicReference<CompletableFuture<Void>> last = new AtomicReference<>(completed());

	private volatile boolean running;

	HubLifecycle(ManagedHub hub) {
		this.hub = hub;
	}

	ManagedHub hub() {
		return this.hub;
	}

	boolean isRunning() {
		return this.running;
	}

	CompletableFuture<Void> start() {
		return enqueue(() -> this.running ? completed() : this.hub.start().thenRun(() -> this.running = true));
	}

	CompletableFuture<Void> takeProcesses() {
		return enqueue(this.hub::takeProcesses);
	}

	CompletableFuture<Void> stepAside() {
		return enqueue(() -> this.running ? this.hub.stepAside() : completed());
	}

	CompletableFuture<Void> stop() {
		return enqueue(() -> this.running ? this.hub.stop().whenComplete((stopped, error) -> this.running = false)
				: completed());
	}

	private CompletableFuture<Void> enqueue(Supplier<CompletionStage<Void>> step) {
		CompletableFuture<Void> trigger = new CompletableFuture<>();
		CompletableFuture<Void> result = trigger.thenCompose((begin) -> step.get());
		this.last.getAndSet(result).whenComplete((done, error) -> trigger.complete(null));
		return result;
	}

	private static CompletableFuture<Void> completed() {
		return CompletableFuture.completedFuture(null);
	}

}
