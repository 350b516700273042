/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;

import org.jspecify.annotations.Nullable;

/**
 * Stores the journals of processes. Implementations must be thread-safe and may block.
 * <p>
 * Most entries arrive as {@linkplain NewMessage#journalEntry changes} of a
 * {@link StateCommit}, through {@link MessageStore#save} or
 * {@link StoreTransaction#saveWithMessages}. The store must append such a change to the
 * journal instead of adding a message. Like every change, an entry is fenced with its
 * state and applied only once. The entries of a commit belong to the saved process.
 *
 * @since 0.1.0
 */
public interface JournalStore {

	/**
	 * Append entries that belong to no save, such as the actions of operators. An entry
	 * is skipped if its process does not exist or has been removed, so that it cannot
	 * outlive an erasure. To make a retry harmless, an entry is also skipped if a recent
	 * entry of its process has the same time and body.
	 * @param hub the hub id
	 * @param entries the {@linkplain NewMessage#journalEntry entries}
	 */
	void append(String hub, List<NewMessage> entries);

	/**
	 * Record a failed attempt as {@link MessageStore#fail} does, and append entries in
	 * the same commit. The entries are skipped if the message is not changed, so that a
	 * retry is harmless. An entry is also skipped if its process does not exist or has
	 * been removed.
	 * @param hub the hub id
	 * @param message the message
	 * @param attempts the number of failed attempts
	 * @param error a description of the exception
	 * @param retryAt the time of the next attempt, or {@code null} if there is none
	 * @param entries the {@linkplain NewMessage#journalEntry entries}
	 */
	void fail(String hub, StoredMessage message, int attempts, String error, @Nullable Instant retryAt,
			List<NewMessage> entries);

	/**
	 * Read a page of the journal of a process, without the entries that have expired.
	 * @param hub the hub id
	 * @param processId the process id
	 * @param after the last id of the previous page, or 0 for the first page
	 * @param newestFirst whether the ids descend
	 * @param limit the maximum number of entries
	 * @param now the current time
	 * @return the entries
	 */
	List<StoredJournalEntry> read(String hub, String processId, long after, boolean newestFirst, int limit,
			Instant now);

	/**
	 * Delete some of the entries of the given processes. The hub repeats the call for the
	 * rest.
	 * @param hub the hub id
	 * @param processIds the process ids
	 * @return whether entries may remain
	 */
	boolean delete(String hub, Collection<String> processIds);

	/**
	 * Delete some of the expired entries of all hubs. The hub repeats the call for the
	 * rest.
	 * @param now the current time
	 * @return whether expired entries may remain
	 */
	boolean deleteExpired(Instant now);

	/**
	 * Remove processes as {@link ProcessStore#removeIf} does, and delete their journals
	 * in the same commit. Any other removal keeps the journal.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @param condition receives each process that has not been removed yet, and whether
	 * the process is passivated
	 * @return the processes that this call has removed
	 */
	List<StoredProcess> removeWithJournalIf(String hub, Collection<String> ids,
			BiPredicate<StoredProcess, Boolean> condition);

}
