/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

/**
 * Inspects the processes and durable messages in the database of a hub, and retries
 * (redrives) or deletes messages and failed reminders. Part of
 * {@link ProcessHubOperations}. Implementations are thread-safe.
 * <p>
 * Durable messages are sent with
 * {@link MessagingOperations#send(String, Object, SendOptions)}.
 *
 * @since 0.1.0
 */
public interface StoreOperations {

	/**
	 * Query the database for the processes that it stores ({@code durable = STORE}), both
	 * active and passivated. They are ordered by id, according to the collation of the
	 * database. The query does not activate passivated processes.
	 * @param query the filter and the page to return
	 * @return a future of the page, which is empty if no process type is stored
	 */
	CompletableFuture<StoredPage<StoredProcessInfo>> stored(StoredQuery query);

	/**
	 * Read the most recently saved state of a process from the database, without
	 * activating the process.
	 * @param id the process id
	 * @return a future of the state as JSON, which is empty if no state is stored
	 */
	CompletableFuture<Optional<String>> storedState(String id);

	/**
	 * Read the 100 newest entries in the journal of a process, newest first.
	 * @param id the id of the process
	 * @return a future of the page
	 * @see #journal(JournalQuery)
	 */
	default CompletableFuture<StoredPage<JournalEntry>> journal(String id) {
		return journal(JournalQuery.of(id));
	}

	/**
	 * Read a page of the {@linkplain io.processhub.annotation.HubProcess#journal()
	 * journal} of a process from the database, without activating the process.
	 * @param query the process, the order and the page
	 * @return a future of the page, which is empty if the process has no journal
	 */
	CompletableFuture<StoredPage<JournalEntry>> journal(JournalQuery query);

	/**
	 * Call {@link io.processhub.process.StateProjection#update} with the stored state of
	 * each process of a type, for example after a projection has been added or changed.
	 * The processes are handled a few at a time on this node, and none is activated.
	 * Processes that have their initial state and were never projected are skipped.
	 * @param type the name of the process type
	 * @return a future of the number of updated processes. If an update fails, the others
	 * are still made, and the future then fails with a
	 * {@link ProcessUnavailableException}
	 * @throws IllegalArgumentException if the type has no projection on this node
	 */
	CompletableFuture<Long> reproject(String type);

	/**
	 * Query the database for durable messages that have not been handled, ordered by
	 * process id and then by the order in which they were stored.
	 * @param query the filter and the page to return
	 * @return a future of the page
	 * @throws IllegalStateException if the hub has no message store
	 */
	CompletableFuture<StoredPage<MessageInfo>> messages(MessageQuery query);

	/**
	 * Redrive a failed or delayed durable message: make it due immediately and reset its
	 * count of attempts.
	 * @param messageId the {@linkplain MessageInfo#id() id of the message}
	 * @return a future of whether such a message existed
	 */
	CompletableFuture<Boolean> repeatMessage(long messageId);

	/**
	 * Delete a durable message together with its idempotency key. A message whose handler
	 * has not begun is not handled, and a running task is
	 * {@linkplain io.processhub.process.TaskContext#isCancelled() cancelled}. A running
	 * handler of a process continues.
	 * @param messageId the {@linkplain MessageInfo#id() id of the message}
	 * @return a future of whether such a message existed
	 */
	CompletableFuture<Boolean> dropMessage(long messageId);

	/**
	 * List the reminders whose last attempt has failed, for every {@code durable} mode.
	 * The query asks all nodes and scans the stored processes, without activating any.
	 * With many stored processes, a page can be empty although further pages follow.
	 * @param cursor the {@link StoredPage#next()} of the previous page, or {@code null}
	 * for the first page
	 * @return a future of the page, which fails if a node or the database does not
	 * respond
	 */
	CompletableFuture<StoredPage<FailedReminder>> failedReminders(@Nullable String cursor);

	/**
	 * Redrive a failed reminder: make it due immediately and reset its count of attempts.
	 * A repeating reminder keeps its schedule.
	 * @param reminderId the {@linkplain FailedReminder#id() id of the reminder}
	 * @return a future of whether such a failed reminder existed
	 */
	CompletableFuture<Boolean> repeatReminder(String reminderId);

	/**
	 * Delete a failed reminder, including its future occurrences.
	 * @param reminderId the {@linkplain FailedReminder#id() id of the reminder}
	 * @return a future of whether such a failed reminder existed
	 */
	CompletableFuture<Boolean> dropReminder(String reminderId);

	/**
	 * Return how long this node has been waiting for the process store without a
	 * successful response. The time is counted from the last successful request or, if
	 * the node has been idle since then, from the first request after that. Reads and
	 * writes are measured separately and the longer wait is returned, so successful reads
	 * do not hide blocked writes.
	 * @return the waiting time; zero if no request is waiting or the hub has no store
	 */
	Duration storeLag();

}
