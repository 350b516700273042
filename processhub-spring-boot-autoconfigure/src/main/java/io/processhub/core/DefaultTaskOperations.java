/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.core;

import java.util.concurrent.CompletableFuture;

import io.processhub.TaskOperations;
import io.processhub.engine.HubEngine;

/**
 * {@link TaskOperations} that delegate to the engine of a hub.
 */
record DefaultTaskOperations(HubEngine engine, String name) implements TaskOperations {

	@Override
	public CompletableFuture<Void> pause() {
		return this.engine.setTaskPaused(this.name, true);
	}

	@Override
	public CompletableFuture<Void> resume() {
		return this.engine.setTaskPaused(this.name, false);
	}

	@Override
	public CompletableFuture<Boolean> isPaused() {
		return this.engine.isTaskPaused(this.name);
	}
}
