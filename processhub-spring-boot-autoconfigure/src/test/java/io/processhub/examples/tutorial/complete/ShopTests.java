/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.complete;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.ProcessHubOperations;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doThrow;

@ProcessHubTest(verifySerialization = true)
class ShopTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@MockitoBean
	private PaymentProvider provider;

	@Test
	void abandonedCartIsEmptied() {
		Cart cart = this.hub.client(Cart.class, "cart-ann");
		cart.add("apple");

		this.time.advance(Duration.ofDays(6));
		// The cart is passivated, and lookup finds only active processes
		assertThat(this.hub.lookup("cart-ann")).isEmpty();
		assertThat(cart.items()).containsExactly("apple");

		this.time.advance(Duration.ofDays(2));
		assertThat(cart.items()).isEmpty();
	}

	@Test
	void declinedCardReleasesTheStock() {
		doThrow(new PaymentProvider.CardDeclinedException()).when(this.provider).charge(any(), anyLong(), any());

		Order order = this.hub.client(Order.class, orderOneApple());

		assertThat(order.status()).isEqualTo(Order.Status.PAYMENT_FAILED);
		assertThat(applesInStock()).isEqualTo(10);
	}

	@Test
	void orderSurvivesTheLossOfItsNode() {
		// The first charge fails, so the order has to wait for a retry
		doThrow(new IllegalStateException("Unavailable")).doNothing()
			.when(this.provider)
			.charge(any(), anyLong(), any());
		TestHubNode second = this.tester.startNode("second");
		String orderId = orderOneApple();
		Order order = this.hub.client(Order.class, orderId);
		this.hub.move(orderId, "second").join();
		this.hub.move("warehouse", "second").join();
		assertThat(order.status()).isEqualTo(Order.Status.CHARGING);

		second.kill();
		this.time.advance(Duration.ofSeconds(30));

		assertThat(order.status()).isEqualTo(Order.Status.PAID);
		assertThat(applesInStock()).isEqualTo(9);
	}

	private String orderOneApple() {
		Cart cart = this.hub.client(Cart.class, "cart-ann");
		cart.add("apple");
		String orderId = cart.checkout("card-of-ann");
		this.time.advance(Duration.ofSeconds(1));
		return orderId;
	}

	private int applesInStock() {
		this.tester.awaitQuiet();
		return this.tester.process("warehouse", WarehouseProcess.class).available("apple");
	}

}
