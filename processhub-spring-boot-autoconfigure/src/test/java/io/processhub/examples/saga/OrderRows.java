/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.saga;

import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.stereotype.Component;

import io.processhub.process.StateProjection;

@Component
class OrderRows implements StateProjection<OrderProcess> {

	private final JdbcClient jdbc;

	OrderRows(JdbcClient jdbc) {
		this.jdbc = jdbc;
	}

	@Override
	public void update(String id, OrderProcess order) {
		String status = order.status.name();
		if (this.jdbc.sql("UPDATE ORDERS SET STATUS = ? WHERE ID = ?").params(status, id).update() == 0) {
			this.jdbc.sql("INSERT INTO ORDERS (STATUS, ID) VALUES (?, ?)").params(status, id).update();
		}
	}

	@Override
	public void remove(String id) {
		this.jdbc.sql("DELETE FROM ORDERS WHERE ID = ?").param(id).update();
	}

}
