/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToLongFunction;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.logging.ErrorText;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.StoreRefusedException;

/**
 * A {@link JdbcTemplate} that distinguishes permanent failures from those that are worth
 * a retry. Spring's exception hierarchy is not suitable for that: a statement that is too
 * large may cause a "transient" exception, whereas a failed connection counts as a
 * "non-transient" resource failure.
 */
final class StoreTemplate extends VerifyingTemplate {

	/**
	 * The SQL states of errors that triggers raise, with the standard {@code SIGNAL} and
	 * with PostgreSQL's {@code RAISE}.
	 */
	private static final Set<String> TRIGGER_SQL_STATES = Set.of("45000", "P0001");

	/**
	 * The MySQL error codes that concern one row but have only the generic SQL state
	 * {@code HY000}: an invalid character for a column, and a violated check constraint.
	 */
	private static final Set<Integer> ROW_ERROR_CODES = Set.of(1366, 3819);

	/**
	 * The error code of MySQL and MariaDB for a user who has exceeded an hourly quota.
	 */
	private static final int QUOTA_EXCEEDED = 1226;

	/**
	 * The SQL state of PostgreSQL for a prepared statement that already exists, which
	 * happens when a proxy shares a connection among several clients.
	 */
	private static final String DUPLICATE_PREPARED_STATEMENT = "42P05";

	/**
	 * The size in bytes up to which a batch is assumed to fit into the
	 * {@code max_allowed_packet} of any MySQL or MariaDB server.
	 */
	private static final int SAFE_PACKET_SIZE = 512 * 1024;

	StoreTemplate(DataSource dataSource) {
		super(dataSource);
	}

	/**
	 * On PostgreSQL, set a query timeout just below the network timeout of the
	 * connection. The server notices a closed connection only after the statement has
	 * completed, so statements that wait for a locked row would otherwise pile up.
	 */
	@Override
	protected void applyStatementSettings(Statement statement) throws SQLException {
		super.applyStatementSettings(statement);
		Connection connection = statement.getConnection();
		if ("PostgreSQL".equals(connection.getMetaData().getDatabaseProductName())) {
			int timeout = timeoutSeconds(connection);
			if (timeout > 0 && statement.getQueryTimeout() == 0) {
				statement.setQueryTimeout(timeout);
			}
		}
	}

	static int timeoutSeconds(Connection connection) throws SQLException {
		return connection.getNetworkTimeout() / 1000 - 1;
	}

	@Override
	protected DataAccessException translateException(String task, @Nullable String sql, SQLException ex) {
		DataAccessException translated = super.translateException(task, sql, ex);
		String text = ErrorText.message(ex);
		if (isAboutRow(translated, ex)) {
			throw new EntryRefusedException(text, translated);
		}
		if (translated instanceof BadSqlGrammarException && ex.getErrorCode() != QUOTA_EXCEEDED
				&& !DUPLICATE_PREPARED_STATEMENT.equals(ex.getSQLState())) {
			throw new StoreRefusedException(text, translated);
		}
		return translated;
	}

	private static boolean isAboutRow(DataAccessException translated, SQLException ex) {
		// A duplicate key is worth a retry, because another node may just have inserted
		// the same row
		boolean violation = translated instanceof DataIntegrityViolationException
				&& !(translated instanceof DuplicateKeyException);
		return violation || TRIGGER_SQL_STATES.contains(Objects.requireNonNullElse(ex.getSQLState(), ""))
				|| ("HY000".equals(ex.getSQLState()) && ROW_ERROR_CODES.contains(ex.getErrorCode()));
	}

	/**
	 * Run a batch, and refuse it permanently if it has failed because of its size. MySQL
	 * and MariaDB close the connection when a statement is too large, and the drivers do
	 * not always report the reason.
	 */
	@Override
	public int[] batchUpdate(String sql, List<? extends Object[]> rows) {
		if (rows.size() > 1 && Dialect.of(this) instanceof H2Dialect) {
			// H2 continues a batch after an error, and would wait for each locked row
			return rows.stream().mapToInt((row) -> update(sql, row)).toArray();
		}
		// Escaping at most doubles the size
		long limit = (2 * size(rows, (bytes) -> bytes.length) > SAFE_PACKET_SIZE) ? Dialect.of(this).packetLimit(this)
				: Long.MAX_VALUE;
		try {
			return super.batchUpdate(sql, rows);
		}
		catch (DataAccessException ex) {
			// MySQL's driver can send each byte as two hexadecimal digits, but it reports
			// the reason
			boolean reported = String.valueOf(ex.getMostSpecificCause().getMessage()).contains("max_allowed_packet");
			long size = size(rows, StoreTemplate::escapedSize);
			if ((reported ? 2 * size : size) + SAFE_PACKET_SIZE / 64 < limit) {
				throw ex;
			}
			throw new EntryRefusedException(
					"%,d bytes, which the driver may double, are too many for the 'max_allowed_packet' of the database, which is %,d"
						.formatted(size, limit),
					ex);
		}
	}

	private static long size(List<? extends Object[]> rows, ToLongFunction<byte[]> sizeOfValue) {
		long size = 0;
		for (Object[] row : rows) {
			for (Object value : row) {
				size += (value instanceof byte[] bytes) ? sizeOfValue.applyAsLong(bytes) : 0;
			}
		}
		return size;
	}

	private static long escapedSize(byte[] bytes) {
		long size = bytes.length;
		for (byte each : bytes) {
			size += (each == '"' || each == '\'' || each == '\\' || each == 0) ? 1 : 0;
		}
		return size;
	}

}
