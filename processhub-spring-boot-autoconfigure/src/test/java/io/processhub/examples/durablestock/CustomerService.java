/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.durablestock;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.ProcessHubOperations;

@Service
class CustomerService {

	private final JdbcTemplate jdbc;

	private final ProcessHubOperations hub;

	CustomerService(JdbcTemplate jdbc, ProcessHubOperations hub) {
		this.jdbc = jdbc;
		this.hub = hub;
	}

	@Transactional
	void register(long id) {
		this.jdbc.update("INSERT INTO CUSTOMERS (ID) VALUES (?)", id);
		this.hub.submit(new CustomerRegistered(id));
	}

}
