/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.util.Assert;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessReference;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.testing.transaction.TransactionConfiguration;

/**
 * A node of {@link CheckoutTests}.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@ImportAutoConfiguration({ ConfigurationPropertiesAutoConfiguration.class, ProcessStoreAutoConfiguration.class,
		ProcessHubAutoConfiguration.class })
@Import({ TransactionConfiguration.class, CheckoutNode.Customer.class })
final class CheckoutNode {

	static final int CUSTOMERS = 200;

	private CheckoutNode() {
	}

	public static void main(String[] args) throws IOException {
		System.setProperty("hazelcast.partition.count", "23");
		NodeConsole.serve(CheckoutNode.class, args, (context, request) -> {
			int number = Integer.parseInt(request[2]);
			ProcessReference customer = context.getBean(ProcessHubOperations.class)
				.reference("customer-" + number % CUSTOMERS);
			// The iteration order of this set differs from JVM to JVM
			return request[1].equals("read") ? customer.call("receipts")
					: customer.withIdempotencyKey("checkout-" + number)
						.call(new Checkout(number, Set.of("tea", "milk", "sugar", "cups")));
		});
	}

	record Checkout(int number, Set<String> items) {

	}

	@HubProcess(onDemand = "customer-*", durable = Durability.STORE, atomic = true)
	static class Customer {

		@ProcessState
		private final List<String> receipts = new ArrayList<>();

		@OnMessage
		String on(Checkout checkout) {
			String receipt = checkout.number() + ":" + ThreadLocalRandom.current().nextInt();
			this.receipts.add(receipt);
			Assert.state(ThreadLocalRandom.current().nextInt(50) > 0, "The handler fails after its change");
			return receipt;
		}

		@OnMessage(readOnly = true)
		String on(String query) {
			return String.join(",", this.receipts);
		}

	}

}
