/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;

/**
 * The durable messages of a {@link ProcessStore}. Implementations are thread-safe, may
 * block, and throw exceptions as that does. They read no clock.
 * <p>
 * A message is delayed, waits, or has failed. Nothing marks it as taken: only the
 * instance of its process reads it, and only an instance that can save its state can have
 * handled it.
 *
 * @since 0.1.0
 */
public interface MessageStore {

	/**
	 * Add messages in one commit, with growing numbers, except those whose keys the hub
	 * has. After any other exception than the one below, none was added.
	 * @param hub the hub id
	 * @param messages the messages
	 * @throws UncertainCommitException if they may have been added
	 */
	void add(String hub, List<NewMessage> messages);

	/**
	 * Return the transaction that the calling thread has open.
	 * @return the transaction, or {@code null} if there is none
	 * @throws IllegalStateException if there is one that messages cannot be part of
	 */
	@Nullable MessageTransaction transaction();

	/**
	 * Save states as {@link ProcessStore#save} does, each in one commit with its
	 * messages.
	 * @param hub the hub id
	 * @param commits the states, of which several may be of one process
	 * @return for each, whether it is durable now; if not, no message of it has changed
	 */
	List<Boolean> save(String hub, List<StateCommit> commits);

	/**
	 * Read the first messages that wait for some processes.
	 * @param hub the hub id
	 * @param processIds a few processes
	 * @param limit the most messages for each; a store returns fewer if they are large
	 * @return the messages of those processes that have any, by their numbers
	 */
	Map<String, Slice<StoredMessage>> read(String hub, List<String> processIds, int limit);

	/**
	 * Remove messages that processes without a stored state have handled.
	 * @param hub the hub id
	 * @param messages the messages
	 */
	void remove(String hub, List<HandledMessage> messages);

	/**
	 * Note a failed attempt, if the message waits and has had fewer.
	 * @param hub the hub id
	 * @param id the number of the message
	 * @param attempts how many have failed now
	 * @param error the exception, in at most 4,000 characters
	 * @param retryAt until when it is delayed, or {@code null} if it has failed for good
	 */
	void fail(String hub, long id, int attempts, String error, @Nullable Instant retryAt);

	/**
	 * Let delayed messages wait whose time has come, and forget keys whose time is over.
	 * @param hub the hub id
	 * @param now the present time
	 * @param limit the most messages and keys, of which the earliest come first
	 * @return the processes of these messages
	 */
	Slice<String> release(String hub, Instant now, int limit);

	/**
	 * Return the processes that messages wait for, in the store's order of ids.
	 * @param hub the hub id
	 * @param after the id to begin after, which is empty at first
	 * @param limit the most messages to look at
	 * @return the process ids
	 */
	Slice<String> recipients(String hub, String after, int limit);

	/**
	 * List the messages of one process, by their numbers.
	 * @param hub the hub id
	 * @param status their status, which is not {@code STUCK}: for a store, those wait
	 * @param processId the process
	 * @param after the number to begin after
	 * @param limit the most messages
	 * @return the messages
	 */
	List<MessageInfo> listOf(String hub, MessageStatus status, String processId, long after, int limit);

	/**
	 * List the messages of the processes after one, by process and number.
	 * @param hub the hub id
	 * @param status their status, which is not {@code STUCK}
	 * @param processId the id to begin after, which is empty at first
	 * @param limit the most messages
	 * @return the messages
	 */
	List<MessageInfo> listAfter(String hub, MessageStatus status, String processId, int limit);

	/**
	 * Let a message wait that has failed or is delayed, as if it had had no attempt.
	 * @param hub the hub id
	 * @param id the number of the message
	 * @return its process, or nothing if there is no such message
	 */
	Optional<String> repeat(String hub, long id);

	/**
	 * Delete a message that has not been handled.
	 * @param hub the hub id
	 * @param id the number of the message
	 * @return whether there was one
	 */
	boolean drop(String hub, long id);

	/**
	 * The first of something.
	 *
	 * @param <T> the type of the items
	 * @param items the items
	 * @param more whether others may follow
	 */
	record Slice<T>(List<T> items, boolean more) {
	}

}
