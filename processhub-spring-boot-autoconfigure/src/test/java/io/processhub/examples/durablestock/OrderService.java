/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.durablestock;

import java.time.Duration;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;

@Service
class OrderService {

	private final JdbcTemplate jdbc;

	private final ProcessHubOperations hub;

	OrderService(JdbcTemplate jdbc, ProcessHubOperations hub) {
		this.jdbc = jdbc;
		this.hub = hub;
	}

	@Transactional
	void place(long orderId) {
		this.jdbc.update("INSERT INTO ORDERS (ID) VALUES (?)", orderId);
		this.hub.sender(Warehouse.class, "warehouse-1", SendOptions.durable()).reserve(orderId);
		this.hub.send("warehouse-1", new Warehouse.Release(orderId),
				SendOptions.durable().after(Duration.ofHours(2)).key("release-" + orderId));
	}

	@Transactional
	boolean keepReservation(long orderId) {
		return this.hub.cancelMessage("release-" + orderId).join();
	}

}
