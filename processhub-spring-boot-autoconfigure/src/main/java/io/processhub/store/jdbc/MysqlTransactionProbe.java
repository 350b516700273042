/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionHolder;

/**
 * {@link TransactionProbe} for MySQL and MariaDB, at the cost of two statements per
 * commit. A deadlock rolls the whole transaction back, and the next statement begins
 * another one on the same connection. The probe detects this by the loss of a savepoint.
 * <p>
 * A savepoint is also lost when an earlier one is released. If the application has set
 * one before, the probe therefore looks for the first row that the store has written.
 */
final class MysqlTransactionProbe implements TransactionProbe {

	private static final String FIRST_SAVEPOINT = ConnectionHolder.SAVEPOINT_NAME_PREFIX + 1;

	private final Connection connection;

	private final boolean hasFirstSavepoint;

	private @Nullable BooleanSupplier firstRowExists;

	private boolean rowLost;

	MysqlTransactionProbe(ConnectionHolder holder) throws SQLException {
		this.connection = holder.getConnection();
		this.hasFirstSavepoint = !this.connection.getAutoCommit()
				&& FIRST_SAVEPOINT.equals(holder.createSavepoint().getSavepointName());
	}

	@Override
	public void write(Runnable write, Supplier<@Nullable BooleanSupplier> writeAndTrack) {
		if (this.hasFirstSavepoint) {
			write.run();
		}
		else if (this.firstRowExists == null) {
			this.firstRowExists = writeAndTrack.get();
		}
		else {
			// This write may replace the tracked row
			checkFirstRow();
			write.run();
		}
	}

	@Override
	public void writesUndone() {
		this.firstRowExists = null;
	}

	@Override
	public void verify() throws SQLException {
		if (this.hasFirstSavepoint) {
			// Some drivers ignore Connection.releaseSavepoint
			try (Statement statement = this.connection.createStatement()) {
				statement.execute("RELEASE SAVEPOINT " + FIRST_SAVEPOINT);
			}
		}
		checkFirstRow();
		if (this.rowLost) {
			throw new SQLTransactionRollbackException("A row that was written in the transaction no longer exists");
		}
	}

	private void checkFirstRow() {
		this.rowLost |= this.firstRowExists != null && !this.firstRowExists.getAsBoolean();
	}

	/**
	 * A driver with failover reconnects after it has lost the reply to {@code COMMIT}.
	 * The new session differs from the old one in that it has never set a savepoint.
	 */
	@Override
	public boolean confirmsRollback(TransactionOutcome reported) throws SQLException {
		if (reported != TransactionOutcome.ROLLED_BACK) {
			return false;
		}
		try (Statement statement = this.connection.createStatement();
				ResultSet result = statement.executeQuery("SHOW SESSION STATUS LIKE 'Com_savepoint'")) {
			return result.next() && result.getLong(2) > 0;
		}
	}

}
