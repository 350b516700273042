/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.comparison.load.Cart;
import io.processhub.comparison.load.Carts;
import io.processhub.process.ProcessContext;

/**
 * A cart as a stored process.
 */
abstract class CartProcess implements CartOperations {

	@ProcessState
	private Cart cart = Cart.empty();

	@Override
	public long change(int lines) {
		this.cart = this.cart.change(lines);
		return this.cart.changes();
	}

	@HubProcess(value = "cart", onDemand = "cart-*", durable = Durability.STORE, idle = "1h", atomic = false,
			journal = "${comparison.journal}")
	static class Plain extends CartProcess {

	}

	@HubProcess(value = "atomic", onDemand = "atomic-*", durable = Durability.STORE, idle = "1h")
	static class Atomic extends CartProcess {

	}

	@HubProcess(value = "audited", onDemand = Carts.AUDITED + "*", durable = Durability.STORE, idle = "1h",
			atomic = false, journal = "${comparison.journal}")
	static class Audited extends CartProcess {

		private final JdbcTemplate jdbc;

		private final ProcessContext context;

		Audited(JdbcTemplate jdbc, ProcessContext context) {
			this.jdbc = jdbc;
			this.context = context;
		}

		@Override
		@Transactional
		public long change(int lines) {
			long changes = super.change(lines);
			this.jdbc.update(Carts.INSERT_AUDIT, this.context.id(), changes);
			return changes;
		}

	}

}
