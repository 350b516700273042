/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.processhub.process.RequestFailure;

/**
 * Notifies a caller in the same JVM that the last handler of its workflow has run.
 */
class Completions {

	private final Map<String, CompletableFuture<Void>> expected = new ConcurrentHashMap<>();

	CompletableFuture<Void> expect(String id) {
		return this.expected.computeIfAbsent(id, (key) -> new CompletableFuture<>());
	}

	void complete(String id) {
		this.expected.remove(id).complete(null);
	}

	void fail(String id, RequestFailure failure) {
		this.expected.remove(id).completeExceptionally(new IllegalStateException(id + " has failed: " + failure));
	}

	record GetResult() {

	}

}
