/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

import io.processhub.store.MessageStore.Slice;

/**
 * A {@link MessageStore} that also supports requests, tasks, cancellation and erasure.
 * Its transactions must implement {@link MessageTransaction#complete} and
 * {@link MessageTransaction#cancel}.
 *
 * @since 0.1.0
 */
public interface WorkflowMessageStore extends MessageStore {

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
	 * @param reader the reader, which the default implementation ignores
	 * @return for each message, whether this call has completed it
	 */
	default List<Boolean> complete(String hub, List<CompletedMessage> messages, CommitReader reader) {
		return complete(hub, messages);
	}

	/**
	 * Atomically replace a waiting message with one that has failed permanently. Has no
	 * effect if there is no such waiting message.
	 * @param hub the hub id
	 * @param id the id of the message, which the dead letter keeps
	 * @param message the recipient, the key, the name and the body of the dead letter
	 * @param attempts the number of failed attempts
	 * @param error a description of the exception, with at most 4,000 characters
	 */
	void replaceWithDeadLetter(String hub, long id, NewMessage message, int attempts, String error);

	/**
	 * {@linkplain #replaceWithDeadLetter(String, long, NewMessage, int, String) Replace}
	 * a message that has been read with a dead letter. Has no effect on a message with
	 * another {@linkplain StoredMessage#stamp() stamp}. The default implementation
	 * ignores the stamp.
	 * @param hub the hub id
	 * @param replaced the waiting message
	 * @param message the recipient, the key, the name and the body of the dead letter
	 * @param attempts the number of failed attempts
	 * @param error a description of the exception
	 */
	default void replaceWithDeadLetter(String hub, StoredMessage replaced, NewMessage message, int attempts,
			String error) {
		replaceWithDeadLetter(hub, replaced.id(), message, attempts, error);
	}

	/**
	 * {@linkplain #complete Replace} dead letters with their outcomes, preferably in one
	 * commit that skips those which have been redriven in the meantime. The default
	 * implementation completes one message after the other, whatever its status.
	 * @param hub the hub id
	 * @param ids a few hundred distinct ids at most, of dead letters that have just been
	 * listed
	 * @param outcomes returns the outcome of a dead letter, if it needs one
	 * @return the ids of the deleted messages
	 */
	default Set<Long> dropDeadLetters(String hub, List<Long> ids,
			Function<StoredMessage, Optional<NewMessage>> outcomes) {
		return ids.stream()
			.flatMap((id) -> find(hub, id).stream())
			.filter((letter) -> complete(hub,
					List.of(new CompletedMessage(HandledMessage.of(letter, null), outcomes.apply(letter).orElse(null),
							"", 0)))
				.get(0))
			.map(StoredMessage::id)
			.collect(Collectors.toSet());
	}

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
	 * Read the waiting messages of several processes. The default implementation reads
	 * one process after the other.
	 * @param hub the hub id
	 * @param reads at most one read for each process
	 * @return the messages of each process that has any. If the messages are large, all
	 * slices but one may be empty and report more messages
	 */
	default Map<String, Slice<StoredMessage>> readAll(String hub, List<QueueRead> reads) {
		Map<String, Slice<StoredMessage>> queues = new HashMap<>();
		for (QueueRead read : reads) {
			Slice<StoredMessage> queue = readAfter(hub, read.processId(), read.after(), read.limit());
			if (queue.more() || !queue.items().isEmpty()) {
				queues.put(read.processId(), queue);
			}
		}
		return queues;
	}

	/**
	 * Return an id up to which no further message can be added, because the transactions
	 * that were assigned these ids have ended. Reads then skip the handled messages up to
	 * this id, which a database retains while a backup holds a snapshot.
	 * @param committedId the id of a message that has been committed recently
	 * @return the id, or 0 if none is known, which is the default
	 */
	default long settledId(long committedId) {
		return 0;
	}

	/**
	 * Read a message that is waiting, delayed or failed.
	 * @param hub the hub id
	 * @param id the message id
	 * @return the message, if there is one
	 */
	Optional<StoredMessage> find(String hub, long id);

	/**
	 * Read the bodies of those of the given messages that are waiting, delayed or failed,
	 * so that operators can see their requesters. The default implementation
	 * {@linkplain #find reads} each message.
	 * @param hub the hub id
	 * @param ids the distinct message ids
	 * @param maxSize the size in bytes above which a body is omitted
	 * @return the bodies by message id
	 */
	default Map<Long, byte[]> findBodies(String hub, Collection<Long> ids, int maxSize) {
		return ids.stream()
			.flatMap((id) -> find(hub, id).stream())
			.filter((message) -> message.body().length <= maxSize)
			.collect(Collectors.toMap(StoredMessage::id, StoredMessage::body));
	}

	/**
	 * Return which of the given messages are waiting, delayed or failed. A node calls
	 * this method every few seconds while it has unfinished messages in memory. The
	 * default implementation {@linkplain #find reads} each message.
	 * @param hub the hub id
	 * @param ids any number of message ids
	 * @return the ids of the messages that have been neither handled nor deleted
	 */
	default Set<Long> findExisting(String hub, Collection<Long> ids) {
		return ids.stream().filter((id) -> find(hub, id).isPresent()).collect(Collectors.toSet());
	}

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
	 * @return the id of the message, if there is one; empty by default
	 */
	default Optional<Long> findHandled(String hub, String key) {
		return Optional.empty();
	}

	/**
	 * Delete the delayed message with an idempotency key. A store that implements
	 * {@link #findHandled} also deletes the key if its message has been handled.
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
	default void prepareReplacement(NewMessage message, Replacement replacement) {
		throw new UnsupportedOperationException(
				"SendOptions.replacing() needs prepareReplacement(), which is not implemented by "
						+ getClass().getName());
	}

	/**
	 * Return whether a commit that adds an outcome, with a state or in place of a
	 * request, also deletes the delayed message with its
	 * {@link NewMessage#cancelledKey()}. Otherwise the hub cancels a timeout only after
	 * the requester has handled the outcome, so the timeout can overtake the outcome.
	 * <p>
	 * The status of the timeout decides, not its due time. Only a transaction of the
	 * application may keep a delayed timeout that was due before the outcome was sent,
	 * because its snapshot can show an outdated status.
	 * @return {@code false} by default
	 */
	default boolean cancelsTimeouts() {
		return false;
	}

	/**
	 * Return whether this store implements {@link #beginRequests} and
	 * {@link #cancelRequests}. When such a store removes a process that has
	 * {@linkplain RequestKeys#prefixOf(String) requests}, it must add their
	 * {@link RequestCancellation} in the same commit. This method does not block.
	 * @return {@code false} by default
	 */
	default boolean supportsRequestOptions() {
		return false;
	}

	/**
	 * Admit attempts of requests, and {@linkplain RequestKeys#toBegun record} that in
	 * their keys. A request is refused if it is not waiting, is locked, or is covered by
	 * a {@linkplain RequestCancellation#prefixesFor stored cancellation}.
	 * @param hub the hub id
	 * @param ids the ids of messages that have {@link RequestKeys}
	 * @return the ids of the admitted requests
	 */
	default Set<Long> beginRequests(String hub, Collection<Long> ids) {
		throw new UnsupportedOperationException("beginRequests() is not implemented by " + getClass().getName());
	}

	/**
	 * In one commit, {@linkplain #complete complete} some of the waiting, delayed and
	 * failed messages that cancellations cover, and delete the cancellations that cover
	 * none. The hub repeats the call for the rest.
	 * @param hub the hub id
	 * @param cancellations the cancellations
	 * @param outcomes returns the outcome of a message, if it needs one. The key of that
	 * message must not change until the commit
	 * @return the ids of the completed messages
	 */
	default Set<Long> cancelRequests(String hub, List<RequestCancellation> cancellations,
			BiFunction<RequestCancellation, StoredMessage, Optional<NewMessage>> outcomes) {
		throw new UnsupportedOperationException("cancelRequests() is not implemented by " + getClass().getName());
	}

	/**
	 * Return whether this store supports calls with idempotency keys, without blocking.
	 * Such a store adds a {@linkplain NewMessage#isCallReply() reply} as a handled
	 * message whose key and body are retained until its due time. The store must also
	 * implement {@link #findCallReplies} and {@link #prepareReplacement}.
	 * @return {@code false} by default
	 */
	default boolean supportsCallReplies() {
		return false;
	}

	/**
	 * Read the replies with the given keys. The result must include every committed reply
	 * that has not been deleted, even an expired one.
	 * @param hub the hub id
	 * @param keys the distinct {@linkplain NewMessage#key() keys} of replies
	 * @return the bodies by key
	 */
	default Map<String, byte[]> findCallReplies(String hub, List<String> keys) {
		throw new UnsupportedOperationException("findCallReplies() is not implemented by " + getClass().getName());
	}

	/**
	 * Store whether a task is paused. The default implementation stores nothing.
	 * @param hub the hub id
	 * @param task the name of the task
	 * @param paused whether the task is paused
	 * @return whether this store supports pauses
	 */
	default boolean setTaskPaused(String hub, String task, boolean paused) {
		return false;
	}

	/**
	 * Return those of the given tasks that are paused.
	 * @param hub the hub id
	 * @param tasks the names of the tasks
	 * @return the names of the paused tasks
	 */
	default Set<String> findPausedTasks(String hub, Set<String> tasks) {
		return Set.of();
	}

	/**
	 * Return the highest id of the messages of all hubs. After a crash, the hub records
	 * the starts of messages up to this id with {@link #replaceErrors}. The default
	 * implementation returns 0, so that lost runs are not counted.
	 * @return the id, or a higher one that has already been assigned
	 */
	default long lastMessageId() {
		return 0;
	}

	/**
	 * Return the last errors of those of the given messages that are waiting. The default
	 * implementation reports all messages as waiting without an error.
	 * @param hub the hub id
	 * @param ids the distinct message ids
	 * @return the errors by message id, with an empty string for a message that has none
	 */
	default Map<Long, String> findErrors(String hub, Collection<Long> ids) {
		return ids.stream().collect(Collectors.toMap((id) -> id, (id) -> ""));
	}

	/**
	 * Replace the last errors of messages, without counting an attempt. Messages that are
	 * not waiting are skipped.
	 * @param hub the hub id
	 * @param errors texts with at most 4,000 characters by message id. An empty string
	 * removes the error
	 */
	default void replaceErrors(String hub, Map<Long, String> errors) {
	}

	/**
	 * Replace the last error of a waiting message, but only if that error has an expected
	 * text. The comparison and the change must be one atomic step. The default
	 * implementation takes two steps, so a store that implements {@link #replaceErrors}
	 * should override this method.
	 * @param hub the hub id
	 * @param id the message id
	 * @param expected the text that {@link #findErrors} has returned, which is not empty
	 * @param error the new text, with 1 to 4,000 characters
	 */
	default void compareAndSetError(String hub, long id, String expected, String error) {
		if (expected.equals(findErrors(hub, List.of(id)).get(id))) {
			replaceErrors(hub, Map.of(id, error));
		}
	}

	/**
	 * Delete the idempotency keys of the messages that the given processes have handled,
	 * including their replies to calls.
	 * @param hub the hub id
	 * @param processIds the process ids
	 */
	void forgetKeys(String hub, Collection<String> processIds);

}
