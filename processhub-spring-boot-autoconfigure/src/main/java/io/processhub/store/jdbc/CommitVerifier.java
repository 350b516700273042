/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;
import org.springframework.util.CollectionUtils;

/**
 * Checks for a silent rollback after all application code of a transaction has run. A
 * synchronization cannot do that, because Spring calls execution listeners later, and the
 * commit of a JPA transaction runs entity listeners later still. This listener must be
 * the last one of its transaction manager. Transactions without writes of the store are
 * not checked.
 * <p>
 * For internal use by the auto-configuration.
 *
 * @since 0.1.0
 */
public final class CommitVerifier implements TransactionExecutionListener {

	/**
	 * Prepares each transaction for the check. Must be the first listener of the manager,
	 * because the others may use the store.
	 */
	public static final TransactionExecutionListener FIRST = new TransactionExecutionListener() {

		@Override
		public void beforeRollback(TransactionExecution transaction) {
			if (JDBC_PRESENT && transaction instanceof DefaultTransactionStatus status) {
				ConnectionSynchronizations.beforeRollback(status);
			}
		}

		@Override
		public void afterRollback(TransactionExecution transaction, @Nullable Throwable rollbackFailure) {
			if (JDBC_PRESENT && transaction instanceof DefaultTransactionStatus status) {
				ConnectionSynchronizations.afterRollback(status);
			}
		}

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
			if (JDBC_PRESENT && transaction instanceof DefaultTransactionStatus status) {
				ConnectionSynchronizations.afterBegin(status);
			}
			if (beginFailure == null && transaction instanceof DefaultTransactionStatus status
					&& status.isNewSynchronization() && !status.isReadOnly()) {
				TransactionSynchronizationManager.registerSynchronization(new Checks(status));
				if (JDBC_PRESENT) {
					ConnectionSynchronizations.track(status);
				}
			}
		}

	};

	private static final boolean JDBC_PRESENT = ClassUtils
		.isPresent("org.springframework.jdbc.datasource.ConnectionHolder", CommitVerifier.class.getClassLoader());

	private final TransactionManager manager;

	public CommitVerifier(TransactionManager manager) {
		this.manager = manager;
	}

	/**
	 * Run a check directly before the current transaction commits.
	 * @param check returns the reason why the transaction must not commit, if any
	 * @return {@code false} if the manager has no verifier, or the checks have already
	 * run
	 */
	static boolean register(Supplier<@Nullable Exception> check) {
		Checks checks = Checks.current();
		return checks != null && !checks.finished && checks.registered.add(check);
	}

	@Override
	public void beforeCommit(TransactionExecution transaction) {
		Checks checks = Checks.current();
		if (checks == null || checks.status != transaction) {
			return;
		}
		// Hibernate rolls a rollback-only transaction back without a flush or an
		// exception
		if (!checks.status.isGlobalRollbackOnly()) {
			Object resource = (this.manager instanceof ResourceTransactionManager resources)
					? TransactionSynchronizationManager.getResource(resources.getResourceFactory()) : null;
			if (JpaTransactions.runAfterLastFlush(resource, checks::run)) {
				return;
			}
			if (JpaTransactions.isEntityManager(resource) && checks.isNeeded()) {
				checks.status.flush();
			}
		}
		checks.run();
	}

	@Override
	public void afterCommit(TransactionExecution transaction, @Nullable Throwable commitFailure) {
		throwIfRejected(transaction);
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable rollbackFailure) {
		throwIfRejected(transaction);
	}

	/**
	 * Report a failed check as Spring reports other unexpected rollbacks. The check
	 * cannot throw this exception itself, because the manager would skip the rollback and
	 * Hibernate would wrap the exception.
	 */
	private static void throwIfRejected(TransactionExecution transaction) {
		if (TransactionSynchronizationManager.unbindResourceIfPossible(transaction) instanceof Exception cause) {
			throw new UnexpectedRollbackException("The database has rolled the transaction back: " + cause.getMessage(),
					cause);
		}
	}

	/**
	 * The checks of one transaction. As a synchronization, this object is suspended and
	 * resumed with the transaction.
	 */
	private static final class Checks implements TransactionSynchronization {

		private final List<Supplier<@Nullable Exception>> registered = new ArrayList<>(0);

		private final DefaultTransactionStatus status;

		private boolean finished;

		Checks(DefaultTransactionStatus status) {
			this.status = status;
		}

		static @Nullable Checks current() {
			return TransactionSynchronizationManager.isSynchronizationActive() ? CollectionUtils
				.findValueOfType(TransactionSynchronizationManager.getSynchronizations(), Checks.class) : null;
		}

		/**
		 * Return whether a store depends on the outcome. The store of the test kit does
		 * so without registering a check.
		 */
		boolean isNeeded() {
			return !this.registered.isEmpty() || TransactionSynchronizationManager.getSynchronizations()
				.stream()
				.anyMatch(TransactionEnd.class::isInstance);
		}

		void run() {
			this.finished = true;
			if (this.status.isGlobalRollbackOnly() && isNeeded()) {
				reject(new IllegalStateException(
						"The transaction is marked as rollback-only, usually after an exception that the application has caught"));
			}
			for (Supplier<@Nullable Exception> check : this.registered) {
				Exception cause = check.get();
				if (cause != null) {
					reject(cause);
				}
			}
		}

		private void reject(Exception cause) {
			TransactionSynchronizationManager.bindResource(this.status, cause);
			throw new IllegalStateException("The transaction cannot commit", cause);
		}

	}

}
