/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import io.processhub.testing.DatabaseServer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Clients repeat calls with idempotency keys on random nodes, while nodes are killed and
 * the whole cluster is restarted.
 */
@Tag("database")
@Tag("slow")
@Tag("extended")
class CheckoutTests {

	private static final int CHECKOUTS = 10_000;

	private static final int CLIENTS = 128;

	private static final Executor BACKOFF = CompletableFuture.delayedExecutor(200, TimeUnit.MILLISECONDS);

	private final Set<String> replies = ConcurrentHashMap.newKeySet();

	private final Map<String, Integer> failures = new ConcurrentHashMap<>();

	private final Semaphore clients = new Semaphore(CLIENTS);

	private volatile boolean ended;

	@Test
	@Timeout(900)
	void eachCheckoutIsAppliedOnceAndAlwaysGetsTheSameReply() throws Exception {
		Path directory = Files.createDirectories(Path.of("target", "kill", "checkouts"));
		SharedClasses classes = new SharedClasses(CheckoutNode.class, directory);
		try (DatabaseServer server = DatabaseServer.postgresql();
				Nodes nodes = new Nodes(classes, server.url(), directory, (node) -> {
				})) {
			for (int number = 0; number < CHECKOUTS; number++) {
				if (number % 2000 == 0) {
					awaitNodes(nodes);
				}
				checkOut(nodes, number);
				checkOut(nodes, number);
				if (number == CHECKOUTS - 1000) {
					nodes.killAll(false);
				}
				else if (number % 2000 == 1000) {
					nodes.kill(number / 2000 % Nodes.COUNT);
					nodes.relaunch();
				}
			}
			awaitNodes(nodes);
			for (int number = 0; number < CHECKOUTS; number++) {
				checkOut(nodes, number);
			}
			this.clients.acquire(CLIENTS);
			List<String> applied = IntStream.range(0, CheckoutNode.CUSTOMERS)
				.mapToObj((customer) -> ask(nodes, "read " + customer).join())
				.flatMap((receipts) -> Stream.of(receipts.split(",")))
				.sorted()
				.toList();
			System.out.printf("%d checkouts applied, %d distinct replies, retries after %s%n", applied.size(),
					this.replies.size(), this.failures);
			assertThat(applied).hasSize(CHECKOUTS).isEqualTo(this.replies.stream().sorted().toList());
			assertThat(this.failures).doesNotContainKey("IdempotencyKeyMismatchException");
		}
		finally {
			this.ended = true;
		}
	}

	private void checkOut(Nodes nodes, int number) throws InterruptedException {
		this.clients.acquire();
		ask(nodes, "checkout " + number).thenAccept(this.replies::add).thenRun(this.clients::release);
	}

	private CompletableFuture<String> ask(Nodes nodes, String request) {
		return nodes.any().ask(request).exceptionallyComposeAsync((failure) -> {
			this.failures.merge(String.valueOf(failure.getMessage()), 1, Integer::sum);
			return this.ended ? CompletableFuture.failedFuture(failure) : ask(nodes, request);
		}, BACKOFF);
	}

	private static void awaitNodes(Nodes nodes) {
		Awaitility.await().atMost(Duration.ofMinutes(3)).until(() -> {
			nodes.relaunch();
			return nodes.areReady();
		});
	}

}
