/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;
import java.util.Arrays;

/**
 * An entry that has been read from a {@link JournalStore}.
 *
 * @param id a positive number that increases within the journal of a process, in the
 * order of the commits
 * @param time the time of the entry, truncated to milliseconds
 * @param body the serialized entry
 * @since 0.1.0
 */
public record StoredJournalEntry(long id, Instant time, byte[] body) {

	/**
	 * Return whether a new entry has the time and the body of this one.
	 * @param entry an entry of the same process
	 * @return whether {@link JournalStore#append} must skip the new entry
	 */
	public boolean matches(NewMessage entry) {
		return this.time.toEpochMilli() == entry.sentAt().toEpochMilli() && Arrays.equals(this.body, entry.body());
	}

}
