/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.List;

/**
 * The state of a process, together with the durable messages that the process has sent
 * and handled to reach that state.
 * <p>
 * Saves can be retried and can overtake each other. Each commit therefore contains all
 * message changes that are not yet known to be committed. To apply each change only once,
 * the store skips those whose revision is not above the revision of the process's entry
 * (see {@link #missingFrom}).
 *
 * @param save the state
 * @param changes the message changes, in the order in which they happened
 * @since 0.1.0
 */
public record StateCommit(StateSave save, List<Change> changes) {

	/**
	 * Return the changes that have not been applied to an entry yet.
	 * @param entryRevision the revision of the entry before this save
	 * @return the changes to apply
	 */
	public List<MessageChange> missingFrom(long entryRevision) {
		return this.changes.stream().filter((each) -> each.revision() > entryRevision).map(Change::change).toList();
	}

	/**
	 * A message change with the revision at which it happened.
	 *
	 * @param revision the revision of the first save that included the change
	 * @param change the change
	 */
	public record Change(long revision, MessageChange change) {
	}

}
