/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/**
 * Sends requests concurrently, so that their timeouts do not add up.
 */
final class Concurrently {

	private static final int THREADS = 24;

	private Concurrently() {
	}

	static <T, R> List<R> map(Collection<T> items, Function<T, R> function) {
		ExecutorService executor = Executors.newFixedThreadPool(THREADS);
		try {
			List<CompletableFuture<R>> results = items.stream()
				.map((item) -> CompletableFuture.supplyAsync(() -> function.apply(item), executor))
				.toList();
			return results.stream().map(CompletableFuture::join).toList();
		}
		finally {
			executor.shutdown();
		}
	}

}
