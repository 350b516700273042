/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.tutorial.memory;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.ProcessHubOperations;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link CartProcess}.
 */
@ProcessHubTest(verifySerialization = true)
class CartTests {

	@Test
	void cartKeepsItsItemsOnAnotherNode(@Autowired ProcessHubOperations hub, @Autowired ProcessHubTester tester) {
		Cart cart = hub.client(Cart.class, "cart-ann");
		assertThat(cart.add("apple")).containsExactly("apple");
		tester.startNode("second");
		hub.move("cart-ann", "second").join();
		assertThat(cart.add("pear")).containsExactly("apple", "pear");
	}

}
