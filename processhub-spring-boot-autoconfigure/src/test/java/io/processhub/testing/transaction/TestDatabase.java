/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.testing.transaction;

import java.sql.Connection;
import java.sql.Savepoint;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * A database of one test class, with the table of the {@link Ledger}.
 */
public final class TestDatabase {

	private final TransactionSetup setup;

	private final String url;

	private final DataSource dataSource;

	private final JdbcTemplate jdbc;

	TestDatabase(TransactionSetup setup, String url) {
		this.setup = setup;
		this.url = url;
		this.dataSource = setup.isEmbedded() ? new DriverManagerDataSource(url, "sa", "")
				: new DriverManagerDataSource(url);
		this.jdbc = new JdbcTemplate(this.dataSource);
		this.jdbc.execute("CREATE TABLE LEDGER (ID VARCHAR(36) PRIMARY KEY, ACCOUNT VARCHAR(60), ENTRY VARCHAR(60), "
				+ "UNIQUE (ACCOUNT, ENTRY)" + (setup.isPostgresql() ? " DEFERRABLE INITIALLY DEFERRED)" : ")"));
		this.jdbc.execute("CREATE TABLE STOCK (ID INTEGER PRIMARY KEY, AMOUNT INTEGER)");
		this.jdbc.execute("CREATE TABLE STAGING (ID INTEGER PRIMARY KEY)");
		this.jdbc.batchUpdate("INSERT INTO STOCK VALUES (?, 0)",
				IntStream.range(0, 50).mapToObj((id) -> new Object[] { id }).toList());
	}

	public String url() {
		return this.url;
	}

	/**
	 * Return the properties for a {@link TransactionConfiguration} and a store on this
	 * database.
	 */
	public String[] properties() {
		return properties(this.url);
	}

	/**
	 * Return the same for another URL, such as that of a {@link DatabaseRelay}.
	 */
	public String[] properties(String url) {
		return new String[] { "spring.datasource.url=" + url, "spring.datasource.hikari.minimum-idle=1",
				this.setup.managerProperty(), "processhub.store.type=jdbc",
				"processhub.store.jdbc.initialize-schema=always" };
	}

	/**
	 * Return a runner for a single node that has its store in this database.
	 */
	public ApplicationContextRunner application() {
		return new LoopbackCluster(1).application(0)
			.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class))
			.withUserConfiguration(TransactionConfiguration.class)
			.withPropertyValues(properties())
			.withPropertyValues("processhub.hubs.default.call-timeout=30s");
	}

	/**
	 * Return a data source without a pool.
	 */
	public DataSource dataSource() {
		return this.dataSource;
	}

	/**
	 * Return a template that sees only committed data, whatever transaction is open.
	 */
	public JdbcTemplate jdbc() {
		return this.jdbc;
	}

	/**
	 * Return the committed entries of an account of the {@link Ledger}, sorted.
	 */
	public List<String> ledger(String account) {
		return this.jdbc.queryForList("SELECT ENTRY FROM LEDGER WHERE ACCOUNT = ? ORDER BY ENTRY", String.class,
				account);
	}

	/**
	 * Skip the test unless a {@link #rollBackSilently(JdbcTemplate) silent rollback} is
	 * detected in a transaction that the store has joined after its begin.
	 */
	public void assumeSilentRollbacks() {
		assumeFalse(this.setup.isEmbedded(), "H2 does not distinguish a deadlock from a rollback to a savepoint");
	}

	/**
	 * Skip the test unless {@link #commitImplicitly(JdbcTemplate)} is available.
	 */
	public void assumeImplicitCommits() {
		assumeFalse(this.setup.isPostgresql(), "DDL is transactional on PostgreSQL");
	}

	/**
	 * Run a statement before which H2, MySQL and MariaDB commit the current transaction.
	 * @param application the template that takes part in the transaction
	 */
	public void commitImplicitly(JdbcTemplate application) {
		application.execute("TRUNCATE TABLE STAGING");
	}

	/**
	 * Run some work, and undo it with a savepoint that Spring does not manage.
	 * @param application the template that takes part in the transaction
	 */
	public void undoWithSavepoint(JdbcTemplate application, Runnable work) {
		application.execute((Connection connection) -> {
			Savepoint savepoint = connection.setSavepoint();
			work.run();
			connection.rollback(savepoint);
			return savepoint;
		});
	}

	/**
	 * Make the database roll back the current transaction, and catch the exception: that
	 * of any failed statement on PostgreSQL, and that of a deadlock on MySQL and MariaDB.
	 * On H2, which sacrifices the younger transaction of a deadlock, the rollback is
	 * requested.
	 * @param application the template that takes part in the transaction
	 */
	public void rollBackSilently(JdbcTemplate application) {
		if (this.setup.isEmbedded()) {
			application.execute("ROLLBACK");
			return;
		}
		if (this.setup.isPostgresql()) {
			assertThatExceptionOfType(DataAccessException.class)
				.isThrownBy(() -> application.execute("DELETE FROM NO_SUCH_TABLE"));
			return;
		}
		application.update("UPDATE STOCK SET AMOUNT = AMOUNT + 1 WHERE ID = 0");
		CompletableFuture<Void> locked = new CompletableFuture<>();
		CompletableFuture<Void> rival = CompletableFuture
			.runAsync(() -> new TransactionTemplate(new JdbcTransactionManager(this.dataSource))
				.executeWithoutResult((status) -> {
					// InnoDB rolls back the transaction that has changed fewer rows
					this.jdbc.update("UPDATE STOCK SET AMOUNT = AMOUNT + 1 WHERE ID > 0");
					locked.complete(null);
					this.jdbc.update("UPDATE STOCK SET AMOUNT = AMOUNT + 1 WHERE ID = 0");
				}), (task) -> new Thread(task).start());
		CompletableFuture.anyOf(locked, rival).join();
		assertThatExceptionOfType(PessimisticLockingFailureException.class)
			.isThrownBy(() -> application.update("UPDATE STOCK SET AMOUNT = AMOUNT + 1 WHERE ID = 1"));
		rival.join();
	}

}
