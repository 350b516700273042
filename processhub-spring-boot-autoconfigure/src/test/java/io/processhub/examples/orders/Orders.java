/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.orders;

import java.time.Duration;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.examples.orders.Warehouse.Order;
import io.processhub.examples.orders.Warehouse.Release;

/**
 * Takes orders.
 */
class Orders {

	private final JdbcTemplate jdbc;

	private final ProcessHubOperations hub;

	Orders(JdbcTemplate jdbc, ProcessHubOperations hub) {
		this.jdbc = jdbc;
		this.hub = hub;
	}

	@Transactional
	void place(Order order) {
		this.jdbc.update("INSERT INTO ORDERS (ID) VALUES (?)", order.id());
		this.hub.sender(Warehouse.class, "warehouse-1", SendOptions.durable()).reserve(order);
		this.hub.send("warehouse-1", new Release(order.id()),
				SendOptions.durable().after(Duration.ofHours(2)).key("release-" + order.id()));
	}

}
