/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.market;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.util.Assert;

import io.processhub.ProcessCallException;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests of {@link Account}: no deposit is lost with a node or to another instance.
 */
@ProcessHubTest
@Import(AccountTests.Table.class)
class AccountTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@Autowired
	private Accounts accounts;

	@Test
	void takesDepositsThatAreCalledAndSent(@Autowired ProcessHubOperations hub) {
		hub.start(ProcessSpec.of("anna", "account")).join().orThrow();
		long balance = hub.call("anna", new Account.Deposit(5), Long.class).join();
		hub.send("anna", new Account.Deposit(5));
		assertThat(balance).isEqualTo(5);
		assertThat(new AccountController(hub).deposit("anna", 1).join()).isEqualTo(11);
	}

	@Test
	void keepsItsBalanceWhenItsNodeIsKilled() {
		TestHubNode second = this.tester.startNode("second");
		for (int i = 0; i < 20; i++) {
			this.hub.start(ProcessSpec.of("account-" + i, "account")).join().orThrow();
		}
		String id = second.operations().localProcesses().iterator().next().id();
		this.hub.call(id, new Account.Deposit(5)).join();
		second.kill();
		assertThat(this.hub.<Long>call(id, new Account.Deposit(1)).join()).isEqualTo(6);
	}

	@Test
	void loadsItsRowAgainWhenAnotherInstanceHasTakenIt() {
		this.hub.start(ProcessSpec.of("bert", "account")).join().orThrow();
		this.hub.call("bert", new Account.Deposit(5)).join();
		this.accounts.load("bert", -1);
		CompletableFuture<Long> refused = this.hub.call("bert", new Account.Deposit(1));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(refused::join)
			.withCauseInstanceOf(ProcessCallException.class);
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.hub.<Long>call("bert", new Account.Deposit(1)).join()).isEqualTo(6);
	}

	/**
	 * Stands in for the database.
	 */
	static class Table implements Accounts {

		private final Map<String, Row> rows = new ConcurrentHashMap<>();

		@Override
		public long load(String id, long epoch) {
			Row row = this.rows.getOrDefault(id, new Row(epoch, 0));
			this.rows.put(id, new Row(epoch, row.balance()));
			return row.balance();
		}

		@Override
		public void save(String id, long epoch, long balance) {
			Assert.state(this.rows.get(id).epoch() == epoch, "Another instance has the account now");
			this.rows.put(id, new Row(epoch, balance));
		}

		record Row(long epoch, long balance) {

		}

	}

}
