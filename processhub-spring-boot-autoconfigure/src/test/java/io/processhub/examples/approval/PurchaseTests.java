/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.approval;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.util.Assert;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubTask;
import io.processhub.examples.approval.Purchase.Command;
import io.processhub.examples.approval.Purchase.Status;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;

@ProcessHubTest(verifySerialization = true)
class PurchaseTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ManualTime time;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private Carrier carrier;

	@BeforeEach
	void submit() {
		this.carrier.calls.clear();
		this.carrier.available = true;
		send(Command.SUBMIT);
	}

	@Test
	void deliveredPurchaseIsNotCancelled() {
		send(Command.APPROVE);
		send(Command.CANCEL);
		assertOutcome(Status.DELIVERED, "deliver");
	}

	@Test
	void approvalAfterTheDeadlineIsIgnored() {
		this.time.advance(Duration.ofDays(4));
		send(Command.APPROVE);
		assertOutcome(Status.CANCELLED);
	}

	@Test
	void cancelledParcelIsNotDeliveredWhenTheCarrierReturns() {
		this.carrier.available = false;
		send(Command.APPROVE);
		send(Command.CANCEL);
		this.carrier.available = true;
		this.time.advance(Duration.ofHours(1));
		assertOutcome(Status.CANCELLED, "recall");
	}

	@Test
	void deliveryThatDoesNotBeginInTimeNeedsNoRecall() {
		this.hub.tasks("Purchase.Deliver").pause().join();
		send(Command.APPROVE);
		this.time.advance(Duration.ofHours(3));
		this.hub.tasks("Purchase.Deliver").resume().join();
		assertOutcome(Status.CANCELLED);
	}

	private Status send(Command command) {
		Status status = this.hub.<Status>call("purchase-1", command).join();
		this.tester.awaitQuiet();
		return status;
	}

	private void assertOutcome(Status status, String... calls) {
		assertThat(send(Command.SUBMIT)).isEqualTo(status);
		assertThat(this.carrier.calls).containsExactly(calls);
	}

	static class Carrier {

		final List<String> calls = new CopyOnWriteArrayList<>();

		volatile boolean available;

		@HubTask
		void deliver(Purchase.Deliver request) {
			Assert.state(this.available, "The carrier does not respond");
			this.calls.add("deliver");
		}

		@HubTask
		void recall(Purchase.Recall request) {
			this.calls.add("recall");
		}

	}

	@SpringBootConfiguration
	@Import({ Purchase.class, Carrier.class })
	static class Application {

	}

}
