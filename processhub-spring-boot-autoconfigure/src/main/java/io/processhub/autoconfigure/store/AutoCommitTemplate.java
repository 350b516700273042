/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import io.processhub.store.jdbc.ReplicationWaits;

/**
 * A {@link JdbcTemplate} on one connection in auto-commit mode, whose statements fail if
 * a cancel has ended their {@linkplain ReplicationWaits wait for the standby}. Not
 * thread-safe.
 */
final class AutoCommitTemplate extends JdbcTemplate {

	private final Connection connection;

	private final ReplicationWaits waits;

	private ReplicationWaits.@Nullable Wait wait;

	private long started;

	AutoCommitTemplate(Connection connection, ReplicationWaits waits) {
		super(new SingleConnectionDataSource(connection, true));
		this.connection = connection;
		this.waits = waits;
	}

	@Override
	protected void applyStatementSettings(Statement statement) throws SQLException {
		super.applyStatementSettings(statement);
		this.wait = this.waits.begin(this.connection);
		this.started = System.nanoTime();
	}

	@Override
	protected void handleWarnings(Statement statement) throws SQLException {
		long elapsed = System.nanoTime() - this.started;
		ReplicationWaits.verify(statement);
		if (this.wait != null) {
			this.wait.verify();
		}
		if (getQueryTimeout() > 0 && elapsed >= TimeUnit.SECONDS.toNanos(getQueryTimeout())
				&& this.waits.suppressesWarning(this.connection)) {
			throw new SQLTimeoutException("The statement has ended only after its timeout, so its outcome is unknown");
		}
		super.handleWarnings(statement);
	}

}
