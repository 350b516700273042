/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.List;

import javax.sql.DataSource;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Finds the data sources on which the calling thread has a JDBC or JPA transaction.
 */
final class TransactionalDataSources {

	private TransactionalDataSources() {
	}

	static List<DataSource> current() {
		return TransactionSynchronizationManager.getResourceMap()
			.keySet()
			.stream()
			.filter(DataSource.class::isInstance)
			.map(DataSource.class::cast)
			.filter((each) -> new Inspector(each).hasTransaction())
			.toList();
	}

	/**
	 * Checks whether a data source has a transaction of its own on this thread. A bound
	 * connection does not prove that, because Spring also keeps a connection bound until
	 * a transaction on another database has ended. This class extends a transaction
	 * manager only to reach the protected methods that the check needs.
	 */
	private static final class Inspector extends DataSourceTransactionManager {

		Inspector(DataSource dataSource) {
			super(dataSource);
		}

		boolean hasTransaction() {
			// isExistingTransaction() misses a JPA transaction, because its
			// ConnectionHolder is not marked as active. Recognize JPA by a holder that is
			// bound to the thread but not marked as synchronized with a transaction
			return isExistingTransaction(doGetTransaction()) || (TransactionSynchronizationManager
				.getResource(obtainDataSource()) instanceof ConnectionHolder holder
					&& !holder.isSynchronizedWithTransaction());
		}

	}

}
