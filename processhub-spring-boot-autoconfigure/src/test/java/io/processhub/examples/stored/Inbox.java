/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.stored;

import java.io.Serializable;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;

@HubProcess(value = "inbox", durable = Durability.STORE)
class Inbox implements HandoverAware<Long> {

	private final JdbcTemplate jdbc;

	private long orders;

	Inbox(JdbcTemplate jdbc) {
		this.jdbc = jdbc;
	}

	@OnMessage
	@Transactional
	long order(Order order) {
		this.orders++;
		this.jdbc.update("INSERT INTO ORDERS (ITEM) VALUES (?)", order.item());
		return this.orders;
	}

	@Override
	public Long handoverState() {
		return this.orders;
	}

	@Override
	public void restoreState(Long state) {
		this.orders = state;
	}

	record Order(@Nullable String item) implements Serializable {
	}

}
