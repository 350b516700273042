/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.SQLException;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;

/**
 * The manager of the store's own transactions. A commit fails if its
 * {@linkplain ReplicationWaits wait for the standby} was cancelled.
 */
final class StoreTransactionManager extends JdbcTransactionManager {

	private static final long serialVersionUID = 1L;

	private final transient ReplicationWaits waits;

	private final transient ReplicationBarrier barrier;

	StoreTransactionManager(DataSource dataSource, ReplicationWaits waits, ReplicationBarrier barrier) {
		super(dataSource);
		this.waits = waits;
		this.barrier = barrier;
	}

	@Override
	protected void doCommit(DefaultTransactionStatus status) {
		JdbcTransactionObjectSupport transaction = (JdbcTransactionObjectSupport) status.getTransaction();
		boolean confirmed = false;
		try {
			ReplicationWaits.Wait wait = this.waits.begin(transaction.getConnectionHolder().getConnection());
			super.doCommit(status);
			wait.verify();
			confirmed = true;
		}
		catch (SQLException ex) {
			throw translateException("JDBC commit", ex);
		}
		finally {
			if (!confirmed) {
				this.barrier.require();
			}
		}
	}

}
