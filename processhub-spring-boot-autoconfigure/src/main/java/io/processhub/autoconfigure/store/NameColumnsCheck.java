/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSetMetaData;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.env.Environment;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.autoconfigure.HubProperties;
import io.processhub.autoconfigure.ProcessHubProperties;
import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.logging.ErrorText;

/**
 * Checks at startup that the hub ids and the node name fit into their columns of the
 * process table. Every row contains a hub id and a node name, so a name that does not fit
 * would prevent all processes of that hub or node from being stored.
 */
final class NameColumnsCheck {

	private static final String NODE_NAME = "processhub.node-name";

	private final JdbcTemplate jdbc;

	private final TransactionTemplate transaction;

	private final String table;

	NameColumnsCheck(DataSource dataSource, String tablePrefix) {
		this.jdbc = new JdbcTemplate(dataSource);
		this.transaction = new TransactionTemplate(new JdbcTransactionManager(dataSource));
		this.table = tablePrefix + "PROCESS";
	}

	/**
	 * Check the node name and the given hub ids.
	 * @param hubs the ids of the hubs that have stored process types
	 * @throws InvalidHubPropertyException if a name does not fit into its column
	 */
	void check(ProcessHubProperties properties, Set<String> hubs) {
		if (hubs.isEmpty()) {
			return;
		}
		int[] lengths = Objects
			.requireNonNull(this.jdbc.query("SELECT HUB_ID, NODE_NAME FROM " + this.table + " WHERE 1 = 0", (rows) -> {
				ResultSetMetaData columns = rows.getMetaData();
				return new int[] { columns.getPrecision(1), columns.getPrecision(2) };
			}));
		hubs.forEach((hub) -> checkLength("processhub.hubs", hub, "HUB_ID", lengths[0]));
		String node = properties.nodeName();
		if (node != null) {
			checkLength(NODE_NAME, node, "NODE_NAME", lengths[1]);
			checkCharacters(node);
		}
	}

	private void checkLength(String property, String name, String column, int length) {
		if (length > 0 && name.codePointCount(0, name.length()) > length) {
			throw new InvalidHubPropertyException(property, name,
					"Use %d characters at most, which is the length of the column %s of the table %s.".formatted(length,
							column, this.table));
		}
	}

	/**
	 * Test a non-ASCII node name by inserting it and rolling back, because the character
	 * set of the column is unknown.
	 */
	private void checkCharacters(String node) {
		if (StandardCharsets.US_ASCII.newEncoder().canEncode(node)) {
			return;
		}
		try {
			this.transaction.executeWithoutResult((status) -> {
				status.setRollbackOnly();
				// Use a unique key, so that nodes that start at the same time do not
				// block each other
				TableOwner.insert(this.jdbc, this.table, " node " + UUID.randomUUID(), node, new byte[0], 0);
			});
		}
		catch (DataAccessException ex) {
			throw new InvalidHubPropertyException(NODE_NAME,
					"The table %s cannot hold the name of this node, '%s': %s".formatted(this.table, node,
							ErrorText.rootMessage(ex)),
					"Use another name, or give the column NODE_NAME the character set of PROCESS_ID.", ex);
		}
	}

	/**
	 * Return the ids of the hubs that have at least one process type that may be stored.
	 */
	static Set<String> storedHubs(ProcessHubProperties properties, ListableBeanFactory beanFactory,
			Environment environment) {
		Map<String, HubProperties> hubs = properties.hubs();
		String primary = hubs.entrySet()
			.stream()
			.filter((hub) -> hubs.size() == 1 || hub.getValue().primary())
			.map(Map.Entry::getKey)
			.findFirst()
			.orElse("default");
		return Stream.of(beanFactory.getBeanDefinitionNames())
			.map((name) -> beanFactory.findAnnotationOnBean(name, HubProcess.class, false))
			.filter((type) -> type != null && (type.durable() == Durability.STORE || type.durable() == Durability.AUTO))
			.map((type) -> environment.resolvePlaceholders(type.hub()).strip())
			.map((hub) -> hub.isEmpty() ? primary : hub)
			.collect(Collectors.toSet());
	}

}
