/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.retry;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.context.annotation.Scope;
import org.springframework.core.env.Environment;
import org.springframework.stereotype.Component;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.util.Assert;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.test.ProcessHubTest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests that a rollback leaves no reference to the objects of the discarded state.
 */
@ProcessHubTest
@ContextConfiguration(classes = { RollbackReferenceTests.LazyIndex.class, RollbackReferenceTests.FinalIndex.class,
		RollbackReferenceTests.PrototypeIndex.class, RollbackReferenceTests.Index.class,
		RollbackReferenceTests.NoIndex.class })
class RollbackReferenceTests {

	@Autowired
	private ProcessHubOperations hub;

	@ParameterizedTest
	@ValueSource(strings = { "lazy-1", "final-1", "prototype-1", "plain-1" })
	void changesAfterARollbackReachTheState(String id) {
		Shelf shelf = this.hub.client(Shelf.class, id);
		shelf.take(1);
		assertThatIllegalStateException().isThrownBy(() -> shelf.take(500));
		for (int i = 0; i < 10; i++) {
			shelf.take(1);
		}
		assertThat(shelf.stock()).isEqualTo(89);
	}

	@Test
	void instanceWithOnlyValuesAndSingletonsBesideItsStateIsKept() {
		Shelf shelf = this.hub.client(Shelf.class, "plain-2");
		shelf.take(1);
		assertThatIllegalStateException().isThrownBy(() -> shelf.take(500));
		assertThat(this.hub.client(Attempts.class, "plain-2").attempts()).isEqualTo(2);
	}

	interface Shelf {

		void take(int count);

		int stock();

	}

	interface Attempts {

		int attempts();

	}

	static class Item {

		int stock = 100;

	}

	abstract static class AbstractShelf implements Shelf {

		@ProcessState
		final List<Item> items = new ArrayList<>(List.of(new Item()));

		abstract Item item();

		@Override
		public void take(int count) {
			Item item = item();
			item.stock -= count;
			Assert.state(item.stock >= 0, "Sold out");
		}

		@Override
		public int stock() {
			return this.items.getFirst().stock;
		}

	}

	@HubProcess(value = "lazy", onDemand = "lazy-*", durable = Durability.STORE, atomic = true)
	static class LazyIndex extends AbstractShelf {

		private transient @Nullable Item first;

		@Override
		Item item() {
			this.first = Objects.requireNonNullElseGet(this.first, this.items::getFirst);
			return this.first;
		}

	}

	@HubProcess(value = "final", onDemand = "final-*", durable = Durability.STORE, atomic = true)
	static class FinalIndex extends AbstractShelf {

		private final Map<Integer, Item> byPosition = new HashMap<>();

		@Override
		Item item() {
			return this.byPosition.computeIfAbsent(0, this.items::get);
		}

	}

	@Component
	@Scope(BeanDefinition.SCOPE_PROTOTYPE)
	static class Index {

		final Map<Integer, Item> byPosition = new HashMap<>();

	}

	@HubProcess(value = "prototype", onDemand = "prototype-*", durable = Durability.STORE, atomic = true)
	static class PrototypeIndex extends AbstractShelf {

		private final Index index;

		PrototypeIndex(Index index) {
			this.index = index;
		}

		@Override
		Item item() {
			return this.index.byPosition.computeIfAbsent(0, this.items::get);
		}

	}

	@HubProcess(value = "plain", onDemand = "plain-*", durable = Durability.STORE, atomic = true)
	static class NoIndex extends AbstractShelf implements Attempts {

		private final Environment environment;

		private transient int attempts;

		NoIndex(Environment environment) {
			this.environment = environment;
		}

		@Override
		Item item() {
			this.attempts++;
			return this.items.get(this.environment.getProperty("shelf.position", Integer.class, 0));
		}

		@Override
		public int attempts() {
			return this.attempts;
		}

	}

}
