/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.kill;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;

import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application of three nodes whose accounts move money, as the test sees it: through
 * its nodes and in its tables.
 */
final class Bank implements AutoCloseable {

	private static final int MAX_OPEN_ORDERS = 12;

	private final AtomicLong ordered = new AtomicLong();

	private final Semaphore openOrders = new Semaphore(MAX_OPEN_ORDERS);

	private final Set<Long> committed = ConcurrentHashMap.newKeySet();

	private final Set<Long> rolledBack = ConcurrentHashMap.newKeySet();

	private final String name;

	private final JdbcTemplate jdbc;

	private final Nodes nodes;

	/**
	 * Create the tables and start the nodes.
	 * @param name what its tables begin with
	 * @param url the address of the database
	 * @param setup selects the transaction manager of the nodes
	 * @param jdbc the test's own access to the database
	 * @param classes the classes of the nodes
	 * @param directory where logs go
	 */
	Bank(String name, String url, TransactionSetup setup, JdbcTemplate jdbc, SharedClasses classes, Path directory) {
		this.name = name;
		this.jdbc = jdbc;
		jdbc.execute(sql("CREATE TABLE %s_TRANSFER (ID BIGINT PRIMARY KEY)"));
		// No constraint keeps a leg from being there twice
		jdbc.execute(sql("CREATE TABLE %s_LEG (ID SERIAL PRIMARY KEY, TRANSFER BIGINT, STEP INTEGER)"));
		this.nodes = new Nodes(classes, url, directory, (node) -> {
		}, "--spring.application.name=" + name, "--processhub.store.jdbc.table-prefix=" + name + "_",
				"--processhub.messages.retry.initial-delay=100ms", "--processhub.messages.retry.max-delay=2s",
				"--logging.level.com.zaxxer=error", "--" + setup.managerProperty());
	}

	Nodes nodes() {
		return this.nodes;
	}

	/**
	 * Order a transfer at any node, unless that is down or too many have no answer yet.
	 */
	void order() {
		NodeJvm node = this.nodes.any();
		if (node.isReady() && this.openOrders.tryAcquire()) {
			long transfer = this.ordered.incrementAndGet();
			node.ask("order " + transfer)
				.thenAccept((answer) -> (Boolean.parseBoolean(answer) ? this.committed : this.rolledBack).add(transfer))
				.whenComplete((done, failure) -> this.openOrders.release());
		}
	}

	/**
	 * Return a number that grows while handlers commit.
	 */
	long progress() {
		return number("SELECT COALESCE(MAX(ID), 0) FROM %s_LEG");
	}

	/**
	 * Return how many messages are due and not handled yet.
	 */
	long waiting() {
		return number("SELECT COUNT(*) FROM %s_MESSAGE WHERE PHASE = 0");
	}

	/**
	 * Return whether all orders are answered, and nothing but keys is left of the
	 * messages.
	 */
	boolean isSettled() {
		return this.openOrders.availablePermits() == MAX_OPEN_ORDERS
				&& number("SELECT COUNT(*) FROM %s_MESSAGE WHERE PHASE IN (0, 1, 2)") == 0;
	}

	/**
	 * Compare the accounts and the rows of the handlers with the transfers that were
	 * committed.
	 * @param balances the balance of each account
	 */
	void audit(Map<String, Balance> balances) {
		Set<Long> transfers = Set
			.copyOf(this.jdbc.query(sql("SELECT ID FROM %s_TRANSFER"), (row, number) -> row.getLong(1)));
		assertThat(this.committed).as("lost orders of %s", this.name).allMatch(transfers::contains);
		assertThat(this.rolledBack).as("rolled back orders of %s", this.name).noneMatch(transfers::contains);
		List<Leg> legs = transfers.stream().sorted().flatMap(Leg::allOf).toList();
		Map<String, Balance> expected = new HashMap<>();
		Leg.ACCOUNTS.forEach((account) -> expected.put(account, Balance.EMPTY));
		legs.forEach((leg) -> expected.computeIfPresent(leg.account(), (account, balance) -> balance.with(leg)));
		assertThat(balances).as("accounts of %s", this.name).containsAllEntriesOf(expected);
		assertThat(balances.values().stream().mapToLong(Balance::money).sum()).as("sum of %s", this.name).isZero();
		Map<Leg, Integer> surplus = new HashMap<>();
		legs.stream().filter(Leg::needsRow).forEach((leg) -> surplus.put(leg, -1));
		this.jdbc
			.query(sql("SELECT TRANSFER, STEP FROM %s_LEG"), (row, number) -> new Leg(row.getLong(1), row.getInt(2)))
			.forEach((leg) -> surplus.merge(leg, 1, Integer::sum));
		surplus.values().removeIf((count) -> count == 0);
		assertThat(surplus).as("rows that %s has too many or too few", this.name).isEmpty();
		System.out.printf("  %s is right: %d transfers committed, %d of them unanswered; %d rolled back, %d failed%n",
				this.name, transfers.size(), transfers.size() - this.committed.size(), this.rolledBack.size(),
				this.ordered.get() - transfers.size() - this.rolledBack.size());
	}

	/**
	 * Ask all accounts, which fails while one does not answer.
	 */
	Map<String, Balance> balances() {
		Map<String, Balance> balances = new HashMap<>();
		Leg.ACCOUNTS
			.forEach((account) -> balances.put(account, Balance.parse(this.nodes.any().ask("read " + account).join())));
		return balances;
	}

	/**
	 * Describe the messages that are left, for a failure.
	 */
	String backlog() {
		return this.name + " has "
				+ this.jdbc.queryForList(
						sql("SELECT PROCESS_ID, PHASE, COUNT(*) AS MESSAGES, MAX(LAST_ERROR) AS ERROR FROM %s_MESSAGE "
								+ "WHERE PHASE IN (0, 1, 2) GROUP BY PROCESS_ID, PHASE"));
	}

	private long number(String query) {
		return this.jdbc.query(sql(query), (row, number) -> row.getLong(1)).get(0);
	}

	private String sql(String statement) {
		return statement.formatted(this.name);
	}

	@Override
	public void close() {
		this.nodes.close();
	}

}
