/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.operating;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.ContextConfiguration;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestTime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link NodeMaintenance} and {@link PaymentProcess}.
 */
@ProcessHubTest(time = TestTime.SYSTEM,
		properties = { "processhub.node-name=node-1", "processhub.hubs.default.call-timeout=30s" })
@ContextConfiguration(classes = { NodeMaintenance.class, PaymentProcess.class, OperatingTests.BlockingGateway.class })
class OperatingTests {

	@Autowired
	private ProcessHubOperations hub;

	@Test
	void processLeavesADrainedNodeAndCanReturnAfterwards(@Autowired NodeMaintenance maintenance,
			@Autowired ProcessHubTester tester) {
		tester.startNode("node-2");
		// Without the tag, the drain would passivate the process instead of migrating it
		this.hub.start(ProcessSpec.of("payment-1", "payment").withTag("payments")).join();
		maintenance.relocate("payment-1", "node-2");
		awaitPaymentOn("node-2");
		maintenance.begin("node-2");
		awaitPaymentOn("node-1");
		maintenance.end("node-2");
		tester.awaitQuiet();
		maintenance.relocate("payment-1", "node-2");
		awaitPaymentOn("node-2");
	}

	@Test
	void eightPaymentsRunAtOnce(@Autowired BlockingGateway gateway) {
		List<CompletableFuture<String>> receipts = IntStream.range(0, 12)
			.mapToObj((number) -> this.hub.<String>call("payment-" + number, 250L))
			.toList();
		try {
			await().during(Duration.ofMillis(200)).until(() -> gateway.replies.getQueueLength() == 8);
		}
		finally {
			gateway.replies.release(receipts.size());
		}
		assertThat(receipts.stream().map(CompletableFuture::join)).containsOnly("charged 250");
	}

	private void awaitPaymentOn(String node) {
		await()
			.untilAsserted(() -> assertThat(this.hub.lookup("payment-1").orElseThrow().node().name()).isEqualTo(node));
	}

	static class BlockingGateway implements PaymentGateway {

		private final Semaphore replies = new Semaphore(0);

		@Override
		public String charge(long cents) {
			this.replies.acquireUninterruptibly();
			return "charged " + cents;
		}

	}

}
