/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample.orders;

import java.util.List;

import org.springframework.context.annotation.Profile;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

import io.processhub.process.StateProjection;
import io.processhub.sample.orders.OrderProcess.Status;

/**
 * Keeps a row for each order, so that listing the orders does not activate them.
 */
@Component
@Profile("!memory")
class OrderRows implements StateProjection<OrderProcess> {

	private final JdbcClient jdbc;

	OrderRows(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Override
	public void update(String id, OrderProcess order) {
		String status = order.status().name();
		if (this.jdbc.sql("UPDATE SAMPLE_ORDER SET STATUS = ? WHERE ID = ?").params(status, id).update() == 0) {
			this.jdbc.sql("INSERT INTO SAMPLE_ORDER (ID, ITEMS, CARD, STATUS) VALUES (?, ?, ?, ?)")
				.params(id, order.basket().items(), order.basket().card().name(), status)
				.update();
		}
	}

	@Override
	public void remove(String id) {
		this.jdbc.sql("DELETE FROM SAMPLE_ORDER WHERE ID = ?").param(id).update();
	}

	long nextNumber() {
		return this.jdbc.sql("SELECT NEXTVAL('SAMPLE_ORDER_NUMBER')").query(Long.class).single();
	}

	List<Row> latest() {
		return this.jdbc.sql("SELECT ID, ITEMS, CARD, STATUS FROM SAMPLE_ORDER ORDER BY SEQ DESC LIMIT 50")
			.query(Row.class)
			.list();
	}

	List<Total> totals() {
		return this.jdbc.sql("SELECT STATUS, COUNT(*) AS ORDERS FROM SAMPLE_ORDER GROUP BY STATUS ORDER BY STATUS")
			.query(Total.class)
			.list();
	}

	record Row(String id, int items, Card card, Status status) {
	}

	record Total(Status status, long orders) {
	}

}
