/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

import io.processhub.ProcessReference;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;

/**
 * A reference that is only a name.
 */
record TestReference(String id) implements ProcessReference {

	@Override
	public String hub() {
		return "hub";
	}

	@Override
	public <R> CompletableFuture<R> call(Object message) {
		throw new UnsupportedOperationException();
	}

	@Override
	public <R> CompletableFuture<R> call(Object message, Class<R> answerType, Duration timeout) {
		throw new UnsupportedOperationException();
	}

	@Override
	public void send(Object message) {
		throw new UnsupportedOperationException();
	}

	@Override
	public <R> CompletableFuture<R> call(Object message, Class<R> replyType) {
		throw new UnsupportedOperationException();
	}

	@Override
	public <R> CompletableFuture<R> result(Class<R> type, Duration timeout) {
		throw new UnsupportedOperationException();
	}

	@Override
	public <T> T as(Class<T> type) {
		throw new UnsupportedOperationException();
	}

	@Override
	public ProcessReference withTimeout(Duration timeout) {
		throw new UnsupportedOperationException();
	}

	@Override
	public ProcessReference withSpec(ProcessSpec spec) {
		throw new UnsupportedOperationException();
	}

	@Override
	public ProcessReference withIdempotencyKey(String key) {
		throw new UnsupportedOperationException();
	}

	@Override
	public ProcessReference oneWay() {
		throw new UnsupportedOperationException();
	}

	@Override
	public ProcessReference durable(SendOptions options) {
		throw new UnsupportedOperationException();
	}

}
