/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.core.ArgumentPreparedStatementSetter;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.processhub.logging.EscapingLog;
import io.processhub.store.NewMessage;

/**
 * The idempotency keys that a transaction of the application uses on MySQL or MariaDB.
 * InnoDB locks a range of the unique index when a statement searches a key that is
 * missing, or inserts one that exists or has just been deleted. That gap lock blocks
 * messages with other keys, and causes deadlocks.
 * <p>
 * A key is therefore looked up on a connection of the store, which is not limited to the
 * snapshot of the transaction, and its row is changed by primary key. A cancelled message
 * is first turned into an expired key, so that a replacement can reuse the row without
 * changing the unique index. Rows that are not reused are deleted before the commit.
 */
final class InnodbKeys implements TransactionSynchronization {

	private static final Log logger = EscapingLog.of(InnodbKeys.class);

	private static final String IF_CANCELLED = " WHERE ID = ? AND DUE_AT + 0 = 0 AND PHASE + 0 = "
			+ MessageRows.HANDLED;

	/**
	 * The ids of the rows that may be marked as cancelled. Only the row itself shows
	 * whether it still is, because of savepoints.
	 */
	private final Map<Key, Long> cancelled = new LinkedHashMap<>();

	private final Set<Key> inserted = new HashSet<>();

	private final Resource resource;

	private final JdbcTemplate jdbc;

	private final DataSource database;

	private final String table;

	private final Dialect dialect;

	private InnodbKeys(Resource resource, JdbcTemplate jdbc, DataSource database, Dialect dialect) {
		this.resource = resource;
		this.jdbc = jdbc;
		this.database = database;
		this.table = resource.table();
		this.dialect = dialect;
	}

	static InnodbKeys of(TransactionWatch transaction, JdbcTemplate jdbc, DataSource database, String table,
			Dialect dialect) {
		Resource resource = new Resource(transaction, table);
		if (TransactionSynchronizationManager.getResource(resource) instanceof InnodbKeys keys) {
			return keys;
		}
		InnodbKeys keys = new InnodbKeys(resource, jdbc, database, dialect);
		transaction.register(keys);
		TransactionSynchronizationManager.bindResource(resource, keys);
		return keys;
	}

	/**
	 * Cancel a delayed message, or free the key of a handled one.
	 * @param deleteByKey deletes a message that only this transaction can see
	 * @return whether there was a delayed message
	 */
	boolean cancel(String hub, String name, BooleanSupplier deleteByKey) {
		Key key = new Key(hub, name);
		if (this.inserted.contains(key)) {
			return deleteByKey.getAsBoolean();
		}
		String phases = " AND PHASE + 0 IN (" + MessageRows.DELAYED + ", " + MessageRows.HANDLED + ")";
		Set<Long> tried = new HashSet<>();
		// Look again after a miss, because another transaction may have replaced the row
		for (Long id = findCommitted(key, phases); id != null && tried.add(id); id = findCommitted(key, phases)) {
			if (this.jdbc.update("UPDATE " + this.table + " SET PHASE = " + MessageRows.HANDLED + ", DUE_AT = 0, "
					+ MessageRows.ERASE + " WHERE ID = ?" + MessageRows.IF_DELAYED, id) > 0) {
				this.cancelled.put(key, id);
				return true;
			}
			// A handled row is not reused, because a node may still refer to its id
			if (this.jdbc.update("DELETE FROM " + this.table + " WHERE ID = ?" + MessageRows.IF_RETAINED, id) > 0) {
				return false;
			}
		}
		return false;
	}

	/**
	 * Add a message that has a key.
	 * @param insert inserts the message, unless its key exists
	 */
	void add(String hub, NewMessage message, MessageKeys keys, Runnable insert) {
		Key key = new Key(hub, Objects.requireNonNull(message.key()));
		Long id = this.cancelled.get(key);
		if (!((id != null) ? reuse(id, message) : isDuplicate(key, message, keys))) {
			beforeInsert(hub, key.name());
			insert.run();
		}
	}

	void beforeInsert(String hub, String name) {
		Key key = new Key(hub, name);
		this.inserted.add(key);
		Long id = this.cancelled.get(key);
		if (id != null) {
			delete(id);
		}
	}

	/**
	 * Store a message in a cancelled row. A message without a delay needs a new id for
	 * its place in the order, and the id of an attempted message may still be in use.
	 */
	private boolean reuse(long id, NewMessage message) {
		return message.dueAt() != null && this.jdbc.update(
				"UPDATE " + this.table + " SET PHASE = " + MessageRows.DELAYED
						+ ", PROCESS_ID = ?, DUE_AT = ?, NAME = ?, BODY = ?, SENT_AT = ?, STAMP = ?, FORMAT = "
						+ MessageRows.FORMAT + IF_CANCELLED + " AND FAILED_ATTEMPTS = 0",
				message.processId(), MessageRows.time(message.dueAt()), message.name(), message.body(),
				message.sentAt().toEpochMilli(), MessageRows.newStamp(), id) > 0;
	}

	/**
	 * Return whether a key is known to exist. The lookup is worth its cost only on MySQL,
	 * where the insert of a duplicate locks the end of the table against all inserts.
	 */
	private boolean isDuplicate(Key key, NewMessage message, MessageKeys keys) {
		Long id = (this.dialect instanceof MysqlDialect) ? find(key, message, keys) : null;
		return id != null && !this.jdbc
			.query("SELECT PROCESS_ID, NAME FROM " + this.table + " WHERE ID = ? FOR UPDATE", (row, number) -> {
				keys.keyed().reportIfDifferent(key.hub(), message, row.getString(1), row.getString(2));
				return true;
			}, id)
			.isEmpty();
	}

	/**
	 * Store a message in place of the one with its key.
	 * @see MessageKeys#replace
	 */
	void replace(String hub, NewMessage message, MessageKeys keys, BooleanSupplier insert) {
		Key key = new Key(hub, Objects.requireNonNull(message.key()));
		keys.replace(this.jdbc, hub, message, () -> find(key, message, keys), () -> {
			beforeInsert(hub, key.name());
			return insert.getAsBoolean();
		});
	}

	/**
	 * Find the row of a key. Only this transaction can see a row that it has inserted.
	 */
	private @Nullable Long find(Key key, NewMessage message, MessageKeys keys) {
		return this.inserted.contains(key) ? keys.find(this.jdbc, key.hub(), message) : findCommitted(key, "");
	}

	private @Nullable Long findCommitted(Key key, String condition) {
		return executeOutside("SELECT ID FROM " + this.table + " WHERE MESSAGE_KEY = ? AND HUB_ID = ?" + condition,
				key.name(), key.hub());
	}

	/**
	 * Run a statement on a connection of the store, and return that connection at once. A
	 * template on the pool would keep the connection until the current transaction ends.
	 * @return the first value that a query has found, if any
	 */
	private @Nullable Long executeOutside(String sql, Object... arguments) {
		try (Connection connection = this.database.getConnection();
				PreparedStatement statement = connection.prepareStatement(sql)) {
			new ArgumentPreparedStatementSetter(arguments).setValues(statement);
			ResultSet rows = statement.execute() ? statement.getResultSet() : null;
			Long found = (rows != null && rows.next()) ? rows.getLong(1) : null;
			if (!connection.getAutoCommit()) {
				connection.commit();
			}
			return found;
		}
		catch (SQLException ex) {
			throw new UncategorizedSQLException("Access to an idempotency key", sql, ex);
		}
	}

	private void delete(long id) {
		this.jdbc.update("DELETE FROM " + this.table + IF_CANCELLED, id);
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		this.cancelled.values().forEach(this::delete);
		this.cancelled.clear();
	}

	@Override
	public void afterCompletion(int status) {
		TransactionSynchronizationManager.unbindResourceIfPossible(this.resource);
		try {
			if (status == STATUS_COMMITTED) {
				// Free the keys that were cancelled by later callbacks of the commit
				this.cancelled.values().forEach((id) -> executeOutside("DELETE FROM " + this.table + IF_CANCELLED, id));
			}
		}
		catch (DataAccessException ex) {
			logger.debug("A cancelled message is left for the deletion of expired keys", ex);
		}
	}

	private record Resource(TransactionWatch transaction, String table) {
	}

	private record Key(String hub, String name) {
	}

}
