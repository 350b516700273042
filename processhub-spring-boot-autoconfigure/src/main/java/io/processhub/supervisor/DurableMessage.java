/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.journal.EntryBuilder;
import io.processhub.journal.Journal;
import io.processhub.state.ProcessResult;
import io.processhub.store.HandledMessage;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestChange;
import io.processhub.supervisor.handler.HandlerMethod;

/**
 * A durable message that has been read from the store for one attempt. The content is
 * deserialized on first use, which may fail.
 */
public interface DurableMessage {

	/**
	 * Return an identifier that is the same for all attempts.
	 */
	String key();

	int attempt();

	/**
	 * Begin this attempt, unless the message has been deleted or cancelled since it was
	 * read. Blocks if the message is a request with options.
	 * @return {@code false} if the message is to be left in the store
	 */
	boolean tryBegin();

	HandledMessage removal();

	Object payload();

	Map<String, String> context();

	Map<String, String> trace();

	/**
	 * Record the method that is about to handle this message, which determines the
	 * retries and the type of the reply.
	 */
	void handledBy(HandlerMethod method);

	/**
	 * Return whether the sender expects an outcome.
	 */
	boolean isRequest();

	/**
	 * Serialize the reply to this request. Unless the caller commits the reply with the
	 * state of a process, the reply is committed when this message is removed.
	 */
	NewMessage reply(@Nullable Object value);

	/**
	 * Return the outcome for a handler whose transaction commits despite an exception.
	 */
	NewMessage committedFailure(Throwable error);

	/**
	 * Return whether this message is a request whose reply is the result of its
	 * recipient.
	 */
	boolean awaitsResult();

	NewMessage replyWith(ProcessResult result);

	/**
	 * Return the change that keeps this request while its recipient has no result.
	 */
	RequestChange.Accept awaitResult();

	/**
	 * Return the change that makes the hub end this request if a checkpoint removes its
	 * message and no reply follows.
	 */
	RequestChange.Accept checkpoint();

	/**
	 * Called when an outcome of this request has been committed.
	 */
	void onCommitted(NewMessage outcome);

	/**
	 * Return the request of which this message is an outcome, or {@code null} if it is
	 * another kind of message.
	 */
	@Nullable Correlation correlation();

	/**
	 * Describe this attempt for the journal of the recipient.
	 */
	EntryBuilder journalEntry(Journal journal);

	/**
	 * Return the entry for the attempt that has produced this outcome, if there was one.
	 */
	@Nullable NewMessage journalEntryOfAttempt(Journal journal);

	/**
	 * Links an outcome to its request.
	 *
	 * @param requestId the id of the request
	 * @param recipient the id of the process or queue that has received the request
	 * @param reply whether the outcome is delivered as a reply
	 * @param last whether no further outcome can follow
	 * @param claimable {@code false} if the message is to be passed on even if the
	 * request is open
	 */
	record Correlation(String requestId, String recipient, boolean reply, boolean last, boolean claimable) {
	}

}
