/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;

/**
 * Stores the durable messages of a {@link ProcessStore}. Implementations must be
 * thread-safe and may block. Their exceptions have the same meaning as those of a
 * {@code ProcessStore}. They do not read a clock, because the caller passes in all times.
 * <p>
 * A message is delayed, waiting for delivery, or permanently failed. There is no status
 * for a message that is being handled: only the instance of the target process reads the
 * message, and only an instance that can still save its state can mark it as handled.
 *
 * @since 0.1.0
 */
public interface MessageStore {

	/**
	 * Add messages in one commit, and assign increasing ids to them. A message is skipped
	 * if the hub already has its idempotency key. After any exception other than an
	 * {@link UncertainCommitException}, no message has been added.
	 * @param hub the hub id
	 * @param messages the messages
	 * @throws UncertainCommitException if it is unknown whether the messages were added
	 */
	void add(String hub, List<NewMessage> messages);

	/**
	 * Return the current transaction of the calling thread.
	 * @return the transaction, or {@code null} if there is none
	 * @throws IllegalStateException if there is a transaction in which messages cannot
	 * take part
	 */
	@Nullable MessageTransaction transaction();

	/**
	 * Save state as {@link ProcessStore#save} does, and commit each state atomically with
	 * its message changes.
	 * @param hub the hub id
	 * @param commits the commits, of which several may belong to the same process
	 * @return for each commit, whether it is now durable. If it is not, none of its
	 * message changes has been applied
	 * @throws MissingMessageException if a commit has handled a required message that the
	 * store does not have
	 */
	List<Boolean> save(String hub, List<StateCommit> commits);

	/**
	 * {@linkplain #save(String, List) Save state}, and optionally read messages in the
	 * same round trip.
	 * @param hub the hub id
	 * @param commits the commits
	 * @param reader the reader, which the default implementation ignores
	 * @return for each commit, whether it is now durable
	 */
	default List<Boolean> save(String hub, List<StateCommit> commits, CommitReader reader) {
		return save(hub, commits);
	}

	/**
	 * Read the oldest waiting messages of the given processes.
	 * @param hub the hub id
	 * @param processIds a small number of process ids
	 * @param limit the maximum number of messages for each process. A store may return
	 * fewer if they are large
	 * @return the messages in the order of their ids, for each process that has any
	 */
	Map<String, Slice<StoredMessage>> read(String hub, List<String> processIds, int limit);

	/**
	 * Remove messages that have been handled. Used for processes that do not keep their
	 * state in the store, and so cannot commit the removal with {@link #save}.
	 * @param hub the hub id
	 * @param messages the messages
	 */
	void remove(String hub, List<HandledMessage> messages);

	/**
	 * Record a failed attempt to handle a message. Has no effect unless the message is
	 * waiting and has fewer recorded attempts than the given number.
	 * @param hub the hub id
	 * @param id the message id
	 * @param attempts the total number of failed attempts
	 * @param error a description of the exception, with at most 4,000 characters
	 * @param retryAt the time of the next attempt, or {@code null} if the message has
	 * permanently failed
	 */
	void fail(String hub, long id, int attempts, String error, @Nullable Instant retryAt);

	/**
	 * {@linkplain #fail(String, long, int, String, Instant) Record a failed attempt} of a
	 * message that has been read. Has no effect on a message with another
	 * {@linkplain StoredMessage#stamp() stamp}. The default implementation ignores the
	 * stamp.
	 * @param hub the hub id
	 * @param message the message
	 * @param attempts the total number of failed attempts
	 * @param error a description of the exception
	 * @param retryAt the time of the next attempt, or {@code null} if there is none
	 */
	default void fail(String hub, StoredMessage message, int attempts, String error, @Nullable Instant retryAt) {
		fail(hub, message.id(), attempts, error, retryAt);
	}

	/**
	 * Change the status of the delayed messages that are due from delayed to waiting, so
	 * that they can be delivered. Also delete the idempotency keys that have expired.
	 * @param hub the hub id
	 * @param now the current time
	 * @param limit the maximum number of messages and keys to process, earliest first
	 * @return the ids of the processes whose messages have become due
	 */
	Slice<String> release(String hub, Instant now, int limit);

	/**
	 * Return the processes that have waiting messages, in the store's order of ids.
	 * @param hub the hub id
	 * @param after the process id to begin after, or an empty string for the first page
	 * @param limit the maximum number of messages to examine
	 * @return the process ids
	 */
	Slice<String> recipients(String hub, String after, int limit);

	/**
	 * Return the {@linkplain #recipients recipients} with the id of their first message.
	 * The ids are unknown by default, and matter only to a store that implements
	 * {@link WorkflowMessageStore#settledId}.
	 * @param hub the hub id
	 * @param after the process id to begin after, or an empty string for the first page
	 * @param limit the maximum number of messages to examine
	 * @return one entry for each process
	 */
	default Slice<QueueHead> heads(String hub, String after, int limit) {
		Slice<String> ids = recipients(hub, after, limit);
		return new Slice<>(ids.items().stream().map((id) -> new QueueHead(id, 0)).toList(), ids.more());
	}

	/**
	 * Return whether both {@link #release} and {@link #recipients} are certain to find
	 * nothing. Implement this method only if it is cheaper than those two.
	 * @param hub the hub id
	 * @param now the current time
	 * @return whether the hub can skip a poll, by default {@code false}
	 */
	default boolean isIdle(String hub, Instant now) {
		return false;
	}

	/**
	 * List the messages of one process in the order of their ids.
	 * @param hub the hub id
	 * @param status the status of the messages. Never {@code STUCK}, because a store
	 * regards such messages as waiting
	 * @param processId the process id
	 * @param after the message id to begin after
	 * @param limit the maximum number of messages
	 * @return the messages
	 */
	List<MessageInfo> listOf(String hub, MessageStatus status, String processId, long after, int limit);

	/**
	 * List messages across processes, ordered by process id and message id. The list
	 * begins with the first process whose id follows {@code processId}.
	 * @param hub the hub id
	 * @param status the status of the messages, never {@code STUCK}
	 * @param processId the process id to begin after, or an empty string for the first
	 * page
	 * @param limit the maximum number of messages
	 * @return the messages
	 */
	List<MessageInfo> listAfter(String hub, MessageStatus status, String processId, int limit);

	/**
	 * Redrive a failed or delayed message: change it to waiting, and reset its number of
	 * attempts.
	 * @param hub the hub id
	 * @param id the message id
	 * @return the id of the target process, or an empty result if there is no such
	 * message
	 */
	Optional<String> repeat(String hub, long id);

	/**
	 * {@linkplain #repeat Redrive} several messages, preferably in one commit that skips
	 * those which have left the given status. The default implementation redrives one
	 * message after the other.
	 * @param hub the hub id
	 * @param status the status with which the messages have just been listed,
	 * {@code FAILED} or {@code DELAYED}
	 * @param ids a few hundred distinct message ids at most
	 * @return the ids of the redriven messages
	 */
	default Set<Long> repeatAll(String hub, MessageStatus status, List<Long> ids) {
		return ids.stream().filter((id) -> repeat(hub, id).isPresent()).collect(Collectors.toSet());
	}

	/**
	 * Delete a message that has not been handled.
	 * @param hub the hub id
	 * @param id the message id
	 * @return whether there was such a message
	 */
	boolean drop(String hub, long id);

	/**
	 * One page of a result.
	 *
	 * @param <T> the type of the items
	 * @param items the items
	 * @param more whether more items may follow
	 */
	record Slice<T>(List<T> items, boolean more) {
	}

}
