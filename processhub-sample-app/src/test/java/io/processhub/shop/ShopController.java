/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.shop;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.annotation.Import;
import org.springframework.web.bind.annotation.DeleteMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;

/**
 * Adds carts and orders to the sample application, whose payment provider can hang.
 */
@RestController
@RequestMapping("/shop")
@Import({ ShopController.CartProcess.class, ShopController.OrderProcess.class, ShopController.MailProcess.class })
public class ShopController implements DisposableBean {

	private static volatile CompletableFuture<Void> provider = CompletableFuture.completedFuture(null);

	private static volatile boolean mailServerDown = true;

	private final ScheduledExecutorService customers = Executors.newSingleThreadScheduledExecutor();

	private final AtomicInteger visits = new AtomicInteger();

	private final ProcessHubOperations hub;

	ShopController(ProcessHubOperations hub) {
		this.hub = hub;
	}

	@PostMapping("/customers")
	void open() {
		this.customers.scheduleAtFixedRate(() -> {
			int visit = this.visits.incrementAndGet();
			this.hub.client(Cart.class, "cart-" + visit % 20).add("book");
			if (visit % 5 == 0) {
				this.hub.client(Order.class, "purchase-" + visit / 5 % 100).pay();
			}
		}, 0, 25, TimeUnit.MILLISECONDS);
	}

	@PostMapping("/carts")
	void fillCarts() {
		IntStream.range(0, 20).forEach((index) -> this.hub.client(Cart.class, "cart-" + index).add("pen").join());
	}

	@PostMapping("/orders")
	void payOrders() {
		IntStream.range(0, 100).forEach((index) -> this.hub.client(Order.class, "purchase-" + index).pay());
	}

	@PostMapping("/receipts")
	void sendReceipts() {
		IntStream.range(0, 12)
			.forEach((index) -> this.hub.sender(Mail.class, "mail-" + index, SendOptions.durable()).sendReceipt());
	}

	@PostMapping("/outage")
	void hang() {
		provider = new CompletableFuture<>();
	}

	@DeleteMapping("/outage")
	void recover() {
		provider.complete(null);
		mailServerDown = false;
	}

	@Override
	public void destroy() {
		this.customers.shutdownNow();
		recover();
	}

	interface Cart {

		CompletableFuture<Integer> add(String item);

	}

	interface Order {

		CompletableFuture<Void> pay();

	}

	interface Mail {

		void sendReceipt();

	}

	@HubProcess(value = "cart", onDemand = "cart-*")
	static class CartProcess implements Cart {

		@ProcessState
		private int items;

		@Override
		public CompletableFuture<Integer> add(String item) {
			return CompletableFuture.completedFuture(++this.items);
		}

	}

	@HubProcess(value = "purchase", onDemand = "purchase-*")
	static class OrderProcess implements Order {

		@Override
		public CompletableFuture<Void> pay() {
			chargeCard();
			return CompletableFuture.completedFuture(null);
		}

		private void chargeCard() {
			LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(40));
			provider.join();
		}

	}

	@HubProcess(value = "mail", onDemand = "mail-*", onError = ErrorPolicy.CONTINUE)
	static class MailProcess implements Mail {

		@Override
		public void sendReceipt() {
			if (mailServerDown) {
				throw new IllegalStateException("The mail server refuses the connection");
			}
		}

	}

}
