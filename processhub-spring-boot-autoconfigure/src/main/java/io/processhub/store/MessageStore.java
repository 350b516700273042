/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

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
 * <p>
 * A {@linkplain NewMessage#isCallReply() reply to a call} is added as a handled message,
 * whose key and body are retained until its due time.
 *
 * @since 0.1.0
 */
public interface MessageStore extends RequestStore {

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
	 * @param reader the reader, which a store may ignore
	 * @return for each commit, whether it is now durable
	 */
	List<Boolean> save(String hub, List<StateCommit> commits, CommitReader reader);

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
	 * Record a failed attempt to handle a message, and reset its {@link RunRecord}. Has
	 * no effect unless the message is waiting, has the same
	 * {@linkplain StoredMessage#stamp() stamp}, and has fewer recorded attempts than the
	 * given number.
	 * @param hub the hub id
	 * @param message the message
	 * @param attempts the total number of failed attempts
	 * @param error a description of the exception, with at most 4,000 characters
	 * @param retryAt the time of the next attempt, or {@code null} if the message has
	 * permanently failed
	 */
	void fail(String hub, StoredMessage message, int attempts, String error, @Nullable Instant retryAt);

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
	 * A store whose {@link #settledId} is always 0 may return 0 for these ids.
	 * @param hub the hub id
	 * @param after the process id to begin after, or an empty string for the first page
	 * @param limit the maximum number of messages to examine
	 * @return one entry for each process
	 */
	Slice<QueueHead> heads(String hub, String after, int limit);

	/**
	 * Return whether {@link #release}, {@link #recipients} and {@link #resolveRequests}
	 * are certain to find nothing. A store that cannot tell more cheaply than those
	 * returns {@code false}.
	 * @param hub the hub id
	 * @param now the current time
	 * @return whether the hub can skip a poll
	 */
	boolean isIdle(String hub, Instant now);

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
	 * {@linkplain #repeat Redrive} several messages, in one commit that skips those which
	 * have left the given status.
	 * @param hub the hub id
	 * @param status the status with which the messages have just been listed,
	 * {@code FAILED} or {@code DELAYED}
	 * @param ids a few hundred distinct message ids at most
	 * @return the ids of the redriven messages
	 */
	Set<Long> repeatAll(String hub, MessageStatus status, List<Long> ids);

	/**
	 * Delete a message that has not been handled.
	 * @param hub the hub id
	 * @param id the message id
	 * @return whether there was such a message
	 */
	boolean drop(String hub, long id);

	/**
	 * Remove messages and add their outcomes in one commit. An entry is skipped if its
	 * message has been handled or deleted, or if its epoch does not match. A message
	 * therefore has at most one outcome, even if this method is retried or called on
	 * several nodes at once.
	 * @param hub the hub id
	 * @param messages the messages
	 * @return for each message, whether this call has completed it
	 */
	List<Boolean> complete(String hub, List<CompletedMessage> messages);

	/**
	 * {@linkplain #complete(String, List) Complete messages}, and optionally read
	 * messages in the same round trip.
	 * @param hub the hub id
	 * @param messages the messages
	 * @param reader the reader, which a store may ignore
	 * @return for each message, whether this call has completed it
	 */
	List<Boolean> complete(String hub, List<CompletedMessage> messages, CommitReader reader);

	/**
	 * Atomically replace a waiting message with one that has failed permanently. Has no
	 * effect unless the message is waiting, and has the same
	 * {@linkplain StoredMessage#stamp() stamp}.
	 * @param hub the hub id
	 * @param replaced the waiting message, whose id the dead letter keeps
	 * @param message the recipient, the key, the name and the body of the dead letter
	 * @param attempts the number of failed attempts
	 * @param error a description of the exception, with at most 4,000 characters
	 */
	void replaceWithDeadLetter(String hub, StoredMessage replaced, NewMessage message, int attempts, String error);

	/**
	 * {@linkplain #complete Replace} dead letters with their outcomes, in one commit that
	 * skips those which have been redriven in the meantime.
	 * @param hub the hub id
	 * @param ids a few hundred distinct ids at most, of dead letters that have just been
	 * listed
	 * @param outcomes returns the outcome of a dead letter, if it needs one
	 * @return the ids of the deleted messages
	 */
	Set<Long> dropDeadLetters(String hub, List<Long> ids, Function<StoredMessage, Optional<NewMessage>> outcomes);

	/**
	 * Read the waiting messages of one process in the order of their ids.
	 * @param hub the hub id
	 * @param processId the process id
	 * @param after the message id to begin after
	 * @param limit the maximum number of messages. A store may return fewer if they are
	 * large
	 * @return the messages
	 */
	Slice<StoredMessage> readAfter(String hub, String processId, long after, int limit);

	/**
	 * Read the waiting messages of several processes.
	 * @param hub the hub id
	 * @param reads at most one read for each process
	 * @return the messages of each process that has any. If the messages are large, all
	 * slices but one may be empty and report more messages
	 */
	Map<String, Slice<StoredMessage>> readAll(String hub, List<QueueRead> reads);

	/**
	 * Return an id up to which no further message can be added, because the transactions
	 * that were assigned these ids have ended. Reads then skip the handled messages up to
	 * this id, which a database retains while a backup holds a snapshot.
	 * @param committedId the id of a message that has been committed recently
	 * @return the id, or 0 if none is known
	 */
	long settledId(long committedId);

	/**
	 * Read a message that is waiting, delayed or failed.
	 * @param hub the hub id
	 * @param id the message id
	 * @return the message, if there is one
	 */
	Optional<StoredMessage> find(String hub, long id);

	/**
	 * Read the bodies of those of the given messages that are waiting, delayed or failed,
	 * so that operators can see their requesters.
	 * @param hub the hub id
	 * @param ids the distinct message ids
	 * @param maxSize the size in bytes above which a body is omitted
	 * @return the bodies by message id
	 */
	Map<Long, byte[]> findBodies(String hub, Collection<Long> ids, int maxSize);

	/**
	 * Return which of the given messages are waiting, delayed or failed. A node calls
	 * this method every few seconds while it has unfinished messages in memory.
	 * @param hub the hub id
	 * @param ids any number of message ids
	 * @return the ids of the messages that have been neither handled nor deleted
	 */
	Set<Long> findExisting(String hub, Collection<Long> ids);

	/**
	 * Find the delayed message with an idempotency key.
	 * @param hub the hub id
	 * @param key the key
	 * @return the id of the message, if there is one
	 */
	Optional<Long> findDelayed(String hub, String key);

	/**
	 * Find the handled message whose idempotency key is retained, so that a cancellation
	 * can {@linkplain HandledMessage delete it} together with the state of a process.
	 * @param hub the hub id
	 * @param key the key
	 * @return the id of the message, if there is one
	 */
	Optional<Long> findHandled(String hub, String key);

	/**
	 * Delete the delayed message with an idempotency key. Also delete the key if its
	 * message has been handled.
	 * @param hub the hub id
	 * @param key the key
	 * @return whether there was a delayed message
	 */
	boolean cancel(String hub, String key);

	/**
	 * Mark a message as a replacement, without blocking. A commit that later adds this
	 * instance, in any method of the store or its transactions, must not skip it as a
	 * duplicate. Instead, the commit deletes the message or the retained key that is in
	 * the way. The message may never be added, so keep only a weak reference to it. A
	 * decorator that copies messages must call this method for the copy.
	 * @param message a message with a key
	 * @param replacement the callbacks, which do not refer to the message
	 */
	void prepareReplacement(NewMessage message, Replacement replacement);

	/**
	 * Read the replies with the given keys. The result must include every committed reply
	 * that has not been deleted, even an expired one.
	 * @param hub the hub id
	 * @param keys the distinct {@linkplain NewMessage#key() keys} of replies
	 * @return the bodies by key
	 */
	Map<String, byte[]> findCallReplies(String hub, List<String> keys);

	/**
	 * Store whether a task is paused.
	 * @param hub the hub id
	 * @param task the name of the task
	 * @param paused whether the task is paused
	 */
	void setTaskPaused(String hub, String task, boolean paused);

	/**
	 * Return those of the given tasks that are paused.
	 * @param hub the hub id
	 * @param tasks the names of the tasks
	 * @return the names of the paused tasks
	 */
	Set<String> findPausedTasks(String hub, Set<String> tasks);

	/**
	 * Return the highest id of the messages of all hubs. After a crash, the hub records
	 * the starts of messages up to this id with {@link #updateRuns}.
	 * @return the id, or a higher one that has already been assigned
	 */
	long lastMessageId();

	/**
	 * Return the run records of those of the given messages that are waiting.
	 * @param hub the hub id
	 * @param ids the distinct message ids
	 * @return the records by message id
	 */
	Map<Long, RunRecord> findRuns(String hub, Collection<Long> ids);

	/**
	 * Replace the run records of messages. An update is skipped unless its message is
	 * waiting, and has the same {@linkplain StoredMessage#stamp() stamp}.
	 * @param hub the hub id
	 * @param updates the updates, which apply in their order if they have the same id
	 */
	void updateRuns(String hub, List<RunUpdate> updates);

	/**
	 * {@linkplain #updateRuns Replace the run record} of a message, but only if it has an
	 * expected value. The comparison and the change must be one atomic step.
	 * @param hub the hub id
	 * @param expected the record that {@link #findRuns} has returned
	 * @param update the update
	 */
	void compareAndSetRun(String hub, RunRecord expected, RunUpdate update);

	/**
	 * Delete the idempotency keys of the messages that the given processes have handled,
	 * including their replies to calls.
	 * @param hub the hub id
	 * @param processIds the process ids
	 */
	void forgetKeys(String hub, Collection<String> processIds);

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
