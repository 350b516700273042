/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;

import io.processhub.ProcessHubOperations;
import io.processhub.process.StateProjection;
import io.processhub.process.TaskContext;
import io.processhub.sample.orders.OrderProcess.Basket;
import io.processhub.sample.orders.OrderProcess.Status;
import io.processhub.sample.orders.OutageProcess.SetDown;
import io.processhub.sample.orders.WarehouseProcess.GetStock;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the order saga, in manual time.
 */
@Tag("integration")
@ProcessHubTest(useDefaultFilters = false, verifySerialization = true)
@Import({ OrderProcess.class, WarehouseProcess.class, OutageProcess.class, Payments.class,
		OrderHubTests.ManualProvider.class, OrderHubTests.Statuses.class })
class OrderHubTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@Autowired
	private ManualProvider provider;

	@Autowired
	private Statuses statuses;

	@BeforeEach
	void clear() {
		this.provider.refunds.clear();
		this.statuses.byId.clear();
	}

	@ParameterizedTest
	@CsvSource({ "3, VALID, PAID, 3", "3, FLAKY, PAID, 3", "3, DECLINED, DECLINED, 0", "10001, VALID, SOLD_OUT, 0" })
	void orderIsPaidOrCompensatedDespiteRedeliveries(int items, Card card, Status status, int sold) {
		this.tester.deliverTwice();
		this.hub.call("order-1", new Basket(items, card)).join();
		this.time.advance(Duration.ofSeconds(40));
		assertOutcome(status, sold);
		assertThat(this.provider.refunds).isEmpty();
	}

	@Test
	void chargeThatSucceedsAfterItsTimeoutIsRefunded() {
		this.hub.call("order-1", new Basket(3, Card.HANGING)).join();
		await().until(() -> this.provider.endOfHang.getNumberOfDependents() > 0);
		assertOutcome(Status.CHARGING, 3);
		await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(10)).until(() -> {
			this.time.advanceWithoutWaiting(Duration.ofSeconds(1));
			return !this.provider.refunds.isEmpty();
		});
		this.provider.endOfHang.complete(null);
		this.time.advance(Duration.ofSeconds(10));
		assertOutcome(Status.CANCELLED, 0);
		assertThat(this.provider.refunds).containsExactly("order-1", "order-1");
	}

	@Test
	void orderWaitsDuringAnOutageAndIsPaidAfterTheRepair() {
		this.hub.call(OutageProcess.ID, new SetDown(true)).join();
		this.hub.call("order-1", new Basket(3, Card.VALID)).join();
		this.time.advance(Duration.ofMinutes(9));
		assertOutcome(Status.CHARGING, 3);
		this.hub.call(OutageProcess.ID, new SetDown(false)).join();
		this.time.advance(Duration.ofSeconds(20));
		assertOutcome(Status.PAID, 3);
		assertThat(this.hub.reference("order-1").result(Status.class, Duration.ofSeconds(1)))
			.succeedsWithin(Duration.ofSeconds(10))
			.isEqualTo(Status.PAID);
	}

	@Test
	void orderReleasesItsStockAfterAnOutageOfTenMinutes() {
		this.hub.call(OutageProcess.ID, new SetDown(true)).join();
		this.hub.call("order-1", new Basket(3, Card.VALID)).join();
		this.time.advance(Duration.ofSeconds(605));
		assertOutcome(Status.CANCELLED, 0);
	}

	private void assertOutcome(Status status, int sold) {
		assertThat(this.statuses.byId).containsEntry("order-1", status);
		assertThat(this.hub.<Integer>call(WarehouseProcess.ID, new GetStock()).join())
			.isEqualTo(WarehouseProcess.INITIAL_STOCK - sold);
	}

	static class ManualProvider extends PaymentProvider {

		final List<String> refunds = new CopyOnWriteArrayList<>();

		final CompletableFuture<Void> endOfHang = new CompletableFuture<>();

		ManualProvider(ProcessHubOperations hub) {
			super(hub);
		}

		@Override
		void refund(String order, TaskContext task) throws IOException, InterruptedException {
			super.refund(order, task);
			this.refunds.add(order);
		}

		@Override
		void awaitResponse(Duration delay, TaskContext task) {
			if (delay.equals(HANG)) {
				this.endOfHang.join();
			}
		}

	}

	static class Statuses implements StateProjection<OrderProcess> {

		final Map<String, Status> byId = new ConcurrentHashMap<>();

		@Override
		public void update(String id, OrderProcess order) {
			this.byId.put(id, order.status());
		}

		@Override
		public void remove(String id) {
			this.byId.remove(id);
		}

	}

}
