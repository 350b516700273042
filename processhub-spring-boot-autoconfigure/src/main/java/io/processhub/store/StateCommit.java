/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.List;

/**
 * A state, with the messages that were sent and handled on the way to it.
 * <p>
 * Saves are repeated, and overtake each other. So each has all changes that are not known
 * to be committed, and the revision of the entry tells which of them are.
 *
 * @param save the state
 * @param changes the changes, in the order in which they happened
 * @since 0.1.0
 */
public record StateCommit(StateSave save, List<Change> changes) {

	/**
	 * Return the changes that have not been committed with an entry.
	 * @param entryRevision the revision of the entry before this save
	 * @return the changes
	 */
	public List<MessageChange> missingFrom(long entryRevision) {
		return this.changes.stream().filter((each) -> each.revision() > entryRevision).map(Change::change).toList();
	}

	/**
	 * A change of a message.
	 *
	 * @param revision the revision of the first state that it went with
	 * @param change the change
	 */
	public record Change(long revision, MessageChange change) {
	}

}
