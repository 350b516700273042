/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.comparison.contender;

import java.util.List;
import javax.sql.DataSource;

import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.comparison.load.Cart;
import io.processhub.comparison.load.CartLoads;
import io.processhub.comparison.load.Carts;
import io.processhub.comparison.load.LoadContext;

/**
 * Carts without a library: a transaction locks the row, parses it, and writes it back.
 */
@ImportAutoConfiguration(DataSourceAutoConfiguration.class)
@Import({ LoadContext.class, CartLoads.class })
class JdbcApplication implements Carts {

	private final JdbcTemplate jdbc;

	private final TransactionTemplate transaction;

	JdbcApplication(DataSource dataSource) {
		this.jdbc = new JdbcTemplate(dataSource);
		this.transaction = new TransactionTemplate(new JdbcTransactionManager(dataSource));
		this.jdbc.execute("CREATE TABLE cart (id TEXT PRIMARY KEY, state TEXT NOT NULL)");
	}

	@Override
	public long change(String id, int lines) {
		return this.transaction.execute((status) -> lockAndChange(id, lines));
	}

	private long lockAndChange(String id, int lines) {
		List<String> rows = this.jdbc.queryForList("SELECT state FROM cart WHERE id = ? FOR UPDATE", String.class, id);
		Cart cart = (rows.isEmpty() ? Cart.empty() : JsonMapper.shared().readValue(rows.get(0), Cart.class))
			.change(lines);
		String write = rows.isEmpty() ? "INSERT INTO cart (state, id) VALUES (?, ?) ON CONFLICT DO NOTHING"
				: "UPDATE cart SET state = ? WHERE id = ?";
		if (this.jdbc.update(write, JsonMapper.shared().writeValueAsString(cart), id) == 0) {
			// A concurrent transaction has inserted the row
			return lockAndChange(id, lines);
		}
		if (id.startsWith(AUDITED)) {
			this.jdbc.update(INSERT_AUDIT, id, cart.changes());
		}
		return cart.changes();
	}

	@Override
	public String cartsQuery() {
		return "SELECT id, state FROM cart";
	}

}
