/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jdbc;

import java.util.ArrayList;
import java.util.List;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.processhub.store.NewMessage;

/**
 * The messages that a transaction of the application has inserted. Messages are delivered
 * in the order of their ids, which are assigned by the insert. While the transaction is
 * suspended, its thread can commit other messages with higher ids. A transaction that was
 * suspended therefore reinserts its messages with new ids before it commits, so that all
 * messages are delivered in the order of the commits.
 */
final class UncommittedMessages implements TransactionSynchronization {

	private final TransactionWatch transaction;

	private final JdbcTemplate jdbc;

	private final MessageRows rows;

	private final List<Row> inserted = new ArrayList<>();

	/**
	 * Whether the transaction has been suspended since its first message.
	 */
	private boolean suspended;

	private UncommittedMessages(TransactionWatch transaction, JdbcTemplate jdbc, MessageRows rows) {
		this.transaction = transaction;
		this.jdbc = jdbc;
		this.rows = rows;
	}

	/**
	 * Return the messages of the current transaction.
	 * @param transaction identifies the transaction
	 * @param jdbc the template that takes part in the transaction
	 */
	static UncommittedMessages of(TransactionWatch transaction, JdbcTemplate jdbc, MessageRows rows) {
		Key key = new Key(transaction, rows);
		if (TransactionSynchronizationManager.getResource(key) instanceof UncommittedMessages messages) {
			return messages;
		}
		UncommittedMessages messages = new UncommittedMessages(transaction, jdbc, rows);
		transaction.register(messages);
		TransactionSynchronizationManager.bindResource(key, messages);
		return messages;
	}

	/**
	 * Insert a message, unless one with its key exists.
	 * @return whether the message was inserted
	 */
	boolean insert(String hub, NewMessage message) {
		Long id = this.rows.insert(this.jdbc, hub, message);
		if (id != null) {
			this.inserted.add(new Row(hub, id));
		}
		return id != null;
	}

	@Override
	public void suspend() {
		this.suspended = true;
	}

	@Override
	public void beforeCommit(boolean readOnly) {
		// Do not reinsert after an implicit commit: the committed messages may have been
		// delivered already, and their copies would be delivered again
		if (this.suspended && !this.transaction.hasCommittedWrites()) {
			this.inserted.forEach((row) -> this.rows.reinsert(this.jdbc, row.hub(), row.id()));
		}
	}

	@Override
	public void afterCompletion(int status) {
		TransactionSynchronizationManager.unbindResourceIfPossible(new Key(this.transaction, this.rows));
	}

	private record Key(TransactionWatch transaction, MessageRows rows) {
	}

	private record Row(String hub, long id) {
	}

}
