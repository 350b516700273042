/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Wraps an {@link AbstractRoutingDataSource} so that every connection comes from the
 * primary database, which is the target that the router chooses for read-write
 * transactions. Outside of a transaction the router may choose a replica, where the store
 * cannot write and may read stale data.
 */
final class PrimaryDataSource extends DelegatingDataSource {

	private PrimaryDataSource(DataSource router) {
		super(router);
	}

	/**
	 * Return a data source that always connects to the primary database. A data source
	 * that does not route is returned unchanged.
	 */
	static DataSource of(DataSource dataSource) {
		return routes(dataSource) ? new PrimaryDataSource(dataSource) : dataSource;
	}

	private static boolean routes(DataSource dataSource) {
		return DataSourceUnwrapper.unwrap(dataSource, AbstractRoutingDataSource.class) != null;
	}

	/**
	 * Perform a lookup while {@link TransactionSynchronizationManager} reports an active
	 * read-write transaction, so that a routing data source chooses the primary database.
	 * No transaction is actually started.
	 */
	static <T, E extends Exception> @Nullable T inReadWriteTransaction(Lookup<T, E> lookup) throws E {
		boolean active = TransactionSynchronizationManager.isActualTransactionActive();
		boolean readOnly = TransactionSynchronizationManager.isCurrentTransactionReadOnly();
		TransactionSynchronizationManager.setActualTransactionActive(true);
		TransactionSynchronizationManager.setCurrentTransactionReadOnly(false);
		try {
			return lookup.get();
		}
		finally {
			TransactionSynchronizationManager.setActualTransactionActive(active);
			TransactionSynchronizationManager.setCurrentTransactionReadOnly(readOnly);
		}
	}

	@Override
	public Connection getConnection() throws SQLException {
		return Objects.requireNonNull(inReadWriteTransaction(this::connect));
	}

	private Connection connect() throws SQLException {
		Connection connection = super.getConnection();
		try {
			// Make a lazy connection proxy fetch its target now. Otherwise it would be
			// routed at its first statement, outside the simulated read-write
			// transaction.
			DataSourceUtils.getTargetConnection(connection);
			return connection;
		}
		catch (RuntimeException ex) {
			JdbcUtils.closeConnection(connection);
			if (ex.getCause() instanceof SQLException cause) {
				throw cause;
			}
			throw ex;
		}
	}

	/**
	 * An operation on a routing data source, such as obtaining a connection, whose result
	 * depends on the target that is chosen.
	 *
	 * @param <T> the type of the result
	 * @param <E> the type of the exception
	 */
	@FunctionalInterface
	interface Lookup<T, E extends Exception> {

		@Nullable T get() throws E;

	}

}
