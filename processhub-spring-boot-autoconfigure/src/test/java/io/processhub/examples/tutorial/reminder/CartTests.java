/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.reminder;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.ProcessHubOperations;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CartProcess}.
 */
@ProcessHubTest(verifySerialization = true)
class CartTests {

	@Test
	void eachProductPostponesTheReminder(@Autowired ProcessHubOperations hub, @Autowired ManualTime time) {
		Cart cart = hub.client(Cart.class, "cart-ann");
		cart.add("apple");
		time.advance(Duration.ofMinutes(20));
		assertThat(hub.lookup("cart-ann")).isEmpty();
		time.advance(Duration.ofDays(6));
		cart.add("pear");
		time.advance(Duration.ofDays(6));
		assertThat(cart.items()).containsExactly("apple", "pear");
		time.advance(Duration.ofDays(2));
		assertThat(cart.items()).isEmpty();
	}

}
