/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Finds out whether the commit of a transaction is going to be a rollback. After a
 * statement has failed, PostgreSQL rolls back when it is told to commit, and neither it
 * nor its driver reports an error. So an application that catches the exception of such a
 * statement seems to commit.
 */
final class SilentRollback implements TransactionSynchronization {

	private final Key key;

	private final Connection connection;

	private boolean certain;

	private SilentRollback(Key key, Connection connection) {
		this.key = key;
		this.connection = connection;
	}

	/**
	 * Watch the transaction of the calling thread. It costs one statement, however often
	 * this is called.
	 * @param bound what the transaction has its connection bound to
	 * @return tells, once the transaction has ended, whether it could not commit
	 */
	static BooleanSupplier watch(DataSource bound) {
		if (!(TransactionSynchronizationManager.getResource(bound) instanceof ConnectionHolder holder)
				|| !"PostgreSQL".equals(StoreTemplate.product(new JdbcTemplate(bound)))) {
			return () -> false;
		}
		Key key = new Key(holder);
		SilentRollback watch = (TransactionSynchronizationManager.getResource(key) instanceof SilentRollback known)
				? known : begin(key);
		return () -> watch.certain;
	}

	private static SilentRollback begin(Key key) {
		SilentRollback watch = new SilentRollback(key, key.holder().getConnection());
		TransactionSynchronizationManager.registerSynchronization(watch);
		TransactionSynchronizationManager.bindResource(key, watch);
		return watch;
	}

	@Override
	public void beforeCompletion() {
		// What an afterCommit callback writes is another transaction for the database
		TransactionSynchronizationManager.unbindResourceIfPossible(this.key);
		try (Statement statement = this.connection.createStatement()) {
			statement.execute("SELECT 1");
		}
		catch (SQLException ex) {
			this.certain = true;
		}
	}

	@Override
	public void afterCompletion(int status) {
		TransactionSynchronizationManager.unbindResourceIfPossible(this.key);
	}

	/**
	 * Tells a transaction from one that it has suspended.
	 */
	private record Key(ConnectionHolder holder) {
	}

}
