/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the clients of workloads, each on a thread of its own, until it is closed.
 */
final class Load implements AutoCloseable {

	private final ExecutorService threads = Executors.newCachedThreadPool();

	private final CountDownLatch closed = new CountDownLatch(1);

	private final List<CompletableFuture<Void>> clients = new ArrayList<>();

	/**
	 * Start the clients. Their total rate is the same for any number of nodes.
	 */
	void start(List<Workload> workloads, List<Node> nodes) {
		for (Workload workload : workloads) {
			nodes.stream().flatMap((node) -> workload.clients(node).stream()).forEach((client) -> {
				long longestPause = 2 * client.meanPause().toMillis() * nodes.size() / 3;
				this.clients.add(CompletableFuture.runAsync(() -> run(client.request(), longestPause), this.threads));
			});
		}
	}

	private void run(Consumer<Random> request, long longestPause) {
		Random random = ThreadLocalRandom.current();
		try {
			while (!this.closed.await(random.nextLong(longestPause), TimeUnit.MILLISECONDS)) {
				request.accept(random);
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Wait until every client has recorded its last request.
	 */
	@Override
	public void close() {
		this.closed.countDown();
		this.threads.shutdown();
		this.clients.forEach(CompletableFuture::join);
	}

}
