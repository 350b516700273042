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
 * Tells what the database will never do from what it may do when it is asked again.
 * Spring's exceptions do not: one that is "transient" may be about a statement that is
 * too large, and a connection that has failed is a "non-transient" resource.
 */
final class StoreTemplate extends JdbcTemplate {

	/**
	 * Exceptions that triggers throw: those of SQL's {@code SIGNAL}, and of PostgreSQL.
	 */
	private static final Set<String> OF_TRIGGERS = Set.of("45000", "P0001");

	/**
	 * Errors of MySQL that have no other state than {@code HY000}: a character that the
	 * column cannot have, and a check constraint.
	 */
	private static final Set<Integer> OF_ROWS = Set.of(1366, 3819);

	/**
	 * The error of MySQL and MariaDB when a user has used up a quota for the hour.
	 */
	private static final int QUOTA = 1226;

	/**
	 * The state of PostgreSQL when a prepared statement is there already, because a proxy
	 * gives the connection to several clients.
	 */
	private static final String PREPARED = "42P05";

	/**
	 * Rows up to this size fit into any packet.
	 */
	private static final int SMALL = 512 * 1024;

	StoreTemplate(DataSource dataSource) {
		super(dataSource);
	}

	/**
	 * Let PostgreSQL give up a statement shortly before its connection is given up, of
	 * which it learns only when the statement is done. While a row is locked, it would
	 * otherwise get more and more statements that wait for it.
	 */
	@Override
	protected void applyStatementSettings(Statement statement) throws SQLException {
		super.applyStatementSettings(statement);
		Connection connection = statement.getConnection();
		if ("PostgreSQL".equals(connection.getMetaData().getDatabaseProductName())) {
			int silence = connection.getNetworkTimeout() / 1000;
			if (silence > 1 && statement.getQueryTimeout() == 0) {
				statement.setQueryTimeout(silence - 1);
			}
		}
	}

	@Override
	protected DataAccessException translateException(String task, @Nullable String sql, SQLException ex) {
		DataAccessException translated = super.translateException(task, sql, ex);
		String text = ErrorText.message(ex);
		if (isAboutRow(translated, ex)) {
			throw new EntryRefusedException(text, translated);
		}
		if (translated instanceof BadSqlGrammarException && ex.getErrorCode() != QUOTA
				&& !PREPARED.equals(ex.getSQLState())) {
			throw new StoreRefusedException(text, translated);
		}
		return translated;
	}

	private static boolean isAboutRow(DataAccessException translated, SQLException ex) {
		// Another node may just have inserted the same row
		boolean violation = translated instanceof DataIntegrityViolationException
				&& !(translated instanceof DuplicateKeyException);
		return violation || OF_TRIGGERS.contains(Objects.requireNonNullElse(ex.getSQLState(), ""))
				|| ("HY000".equals(ex.getSQLState()) && OF_ROWS.contains(ex.getErrorCode()));
	}

	/**
	 * Change rows. MySQL and MariaDB close the connection on a statement that is too
	 * large for them, and the drivers do not always know why.
	 */
	@Override
	public int[] batchUpdate(String sql, List<? extends Object[]> rows) {
		long size = rows.stream().mapToLong(StoreTemplate::size).sum();
		long limit = (size > SMALL) ? packetLimit() : Long.MAX_VALUE;
		try {
			return super.batchUpdate(sql, rows);
		}
		catch (DataAccessException ex) {
			if (size + SMALL / 64 < limit) {
				throw ex;
			}
			throw new EntryRefusedException(
					"%,d bytes are too many for the 'max_allowed_packet' of the database, which is %,d".formatted(size,
							limit),
					ex);
		}
	}

	static String product(JdbcTemplate jdbc) {
		return String
			.valueOf(jdbc.execute((Connection connection) -> connection.getMetaData().getDatabaseProductName()));
	}

	private long packetLimit() {
		String product = product(this);
		boolean limited = "MySQL".equals(product) || "MariaDB".equals(product);
		Long limit = limited ? queryForObject("SELECT @@max_allowed_packet", Long.class) : null;
		return (limit != null) ? limit : Long.MAX_VALUE;
	}

	/**
	 * Return how long the binary values of a row are as literals.
	 */
	private static long size(@Nullable Object[] row) {
		long size = 0;
		for (Object value : row) {
			if (value instanceof byte[] bytes) {
				size += bytes.length;
				for (byte each : bytes) {
					size += (each == '"' || each == '\'' || each == '\\' || each == 0) ? 1 : 0;
				}
			}
		}
		return size;
	}

}
