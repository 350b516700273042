/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc.migration;

import java.time.Duration;
import java.util.Objects;
import java.util.UUID;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;

import io.processhub.logging.EscapingLog;

/**
 * Lets one node at a time migrate the tables. The lock is a lease in the row of the
 * schema table, because a migration has many transactions, and PgBouncer may run each in
 * another session.
 * <p>
 * The holder begins each transaction by changing its token, which also locks the row. A
 * waiting node replaces a token that has not changed for the duration of the lease. It
 * cannot do so during a transaction of the holder, and a holder that was only slow fails
 * to begin its next one.
 */
final class MigrationLock {

	private static final long POLL_MILLIS = 100;

	private static final Log logger = EscapingLog.of(MigrationLock.class);

	private final MigrationConnection connection;

	private final Duration lease;

	private final String update;

	private final String holder = UUID.randomUUID() + " ";

	private long renewals;

	MigrationLock(MigrationConnection connection, Duration lease) {
		this.connection = connection;
		this.lease = lease;
		this.update = "UPDATE " + connection.prefix() + "SCHEMA SET MIGRATION_LOCK = %s WHERE ID = 1 AND %s";
	}

	/**
	 * Wait for the lock.
	 * @return {@code false} if another node has completed the migration meanwhile
	 */
	boolean acquire() {
		String seen = null;
		long seenAt = System.nanoTime();
		while (true) {
			SchemaState state = SchemaState.read(this.connection.jdbc(), this.connection.prefix());
			if (state.dataVersion() >= Migration.latestVersion()) {
				return false;
			}
			if (!Objects.equals(state.lock(), seen)) {
				seen = state.lock();
				seenAt = System.nanoTime();
			}
			if ((seen == null || System.nanoTime() - seenAt >= this.lease.toNanos()) && tryReplace(seen)) {
				commit();
				return true;
			}
			this.connection.pause(POLL_MILLIS);
		}
	}

	private boolean tryReplace(@Nullable String token) {
		try {
			return this.connection.jdbc()
				.update(this.update.formatted("?", "COALESCE(MIGRATION_LOCK, '') = ? AND DATA_VERSION < ?"),
						nextToken(), Objects.requireNonNullElse(token, ""), Migration.latestVersion()) == 1;
		}
		catch (DataAccessException ex) {
			if (this.connection.isLockFailure(ex)) {
				return false;
			}
			throw ex;
		}
	}

	private String nextToken() {
		return this.holder + this.renewals++;
	}

	/**
	 * Commit the transaction, and begin the next one under the lock.
	 * @throws LostException if another node has taken over
	 */
	void commit() {
		this.connection.commit();
		renew();
	}

	/**
	 * Roll back the transaction, wait, and begin the next one under the lock.
	 * @throws LostException if another node has taken over
	 */
	void pause(long millis) {
		this.connection.pause(millis);
		renew();
		commit();
	}

	private void renew() {
		if (this.connection.jdbc()
			.update(this.update.formatted("?", "MIGRATION_LOCK LIKE ?"), nextToken(), this.holder + "%") != 1) {
			throw new LostException();
		}
	}

	/**
	 * Roll back the transaction, and release the lock if this node still holds it.
	 */
	void release() {
		try {
			this.connection.rollback();
			this.connection.jdbc().update(this.update.formatted("NULL", "MIGRATION_LOCK LIKE ?"), this.holder + "%");
			this.connection.commit();
		}
		catch (DataAccessException ex) {
			logger.debug("The migration lock cannot be released, and will expire", ex);
		}
	}

	/**
	 * Thrown if another node has taken over the migration.
	 */
	static final class LostException extends RuntimeException {

	}

}
