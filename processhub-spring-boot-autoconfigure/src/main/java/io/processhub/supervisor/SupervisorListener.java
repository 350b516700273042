/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageSerializationException;
import io.processhub.journal.Journal;
import io.processhub.observation.MethodFigures;
import io.processhub.process.RequestOptions;
import io.processhub.state.JournalSettings;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.HandlerMethod;
import io.processhub.supervisor.persistence.StateWriter;

/**
 * The callbacks from a supervisor to the engine. The supervisor uses them to report
 * events that happen on their own, such as crashes, and to obtain services such as the
 * state writer. Called on worker threads; must not block.
 */
public interface SupervisorListener {

	/**
	 * Called whenever an instance has started and begins to handle messages.
	 */
	default void instanceStarted(String id) {
	}

	/**
	 * Called when an instance has crashed or failed to start, before the restart policy
	 * is applied.
	 */
	default void crashed(String id, Throwable cause) {
	}

	/**
	 * Called when a process has been restarted after a crash, or after a normal end if
	 * its restart policy is permanent.
	 * @param restarts the total number of restarts so far
	 */
	void restarted(String id, long epoch, int restarts);

	/**
	 * Called when a process has ended and is not restarted. The process has been removed
	 * from the supervisor.
	 */
	void ended(String id, long epoch);

	/**
	 * Called when a process has failed permanently because it crashed too often. The
	 * process has been removed from the supervisor.
	 * @param restarts the total number of restarts so far
	 */
	void failed(String id, long epoch, int restarts);

	/**
	 * Return whether another replica can take over from an instance that keeps crashing.
	 * If so, the supervisor stops restarting that instance.
	 * @param epoch the epoch of the crashing instance
	 */
	default boolean hasOtherInstance(String id, long epoch) {
		return false;
	}

	/**
	 * Called when a process has to restart and its latest state is lost or may be
	 * outdated. The process has been removed from the supervisor, and the listener must
	 * restart it from its last checkpoint or from the store.
	 * @param backoff the backoff before the restart
	 */
	default void stateLost(String id, long epoch, Duration backoff) {
	}

	/**
	 * Called with the state of a process that is slow to suspend. The listener should
	 * keep the state for the next instance, in case this node is lost.
	 */
	default void stateSalvaged(String id, long epoch, byte[] state) {
	}

	/**
	 * Return the writer for the snapshots of a process type.
	 */
	StateWriter stateWriter(ProcessType type);

	/**
	 * Subscribe to the stream that a method has returned. The subscription must be made
	 * before the process handles another message.
	 * @return the reply to the call
	 */
	default Object stream(StreamCall call, StreamSource source) {
		throw new UnsupportedOperationException("This supervisor has no streams");
	}

	/**
	 * Send a durable request, which is committed with the state of the requester.
	 * @param recipient the id of a process, or {@code null} if the message is a task
	 */
	default void request(StoredSender requester, @Nullable String recipient, Object message, @Nullable Duration timeout,
			@Nullable RequestOptions options) {
		throw new UnsupportedOperationException("This supervisor has no durable messages");
	}

	default void cancelRequest(StoredSender requester, String name) {
		throw new UnsupportedOperationException("This supervisor has no durable messages");
	}

	/**
	 * Set the result of a process to a value or an exception, unless it is already set.
	 * @return whether this call has set the result
	 */
	default boolean complete(ResultSlot slot, @Nullable Object value, @Nullable Throwable error) {
		throw new UnsupportedOperationException("This supervisor has no results");
	}

	/**
	 * Called under the monitor of the cell when an instance starts with a result. The
	 * previous instance may have ended before it learned of the commit.
	 */
	default void resultRestored(String id) {
	}

	default CommitFaults faults() {
		return CommitFaults.NONE;
	}

	/**
	 * Return the entry in the store for the idempotency key of a call.
	 */
	default ReplyEntry replyEntry(String id, String key, Object message, HandlerMethod method) {
		throw new UnsupportedOperationException("This supervisor has no idempotency keys");
	}

	/**
	 * Called with the waiting messages of a process that was stopped because it runs, or
	 * will run, elsewhere.
	 * @param messages the messages in order, for which the listener is now responsible
	 */
	void displaced(String id, List<Envelope> messages);

	/**
	 * Called when an instance has stopped because another one has replaced it (fencing),
	 * and this node has kept its state so that it can be merged into the new instance.
	 * @see ProcessStates#unmergedStates()
	 */
	void unmergedStateRetained(String id);

	/**
	 * Called when a JVM pause has been detected. No message is handled until
	 * {@link ProcessSupervisor#recover} is called.
	 */
	void stalled();

	/**
	 * Called when statistics are first recorded for a handler method on this node.
	 */
	default void methodFound(MethodFigures method) {
	}

	/**
	 * Return whether the state is serialized and read back after each message, as a test
	 * can request.
	 */
	default boolean verifiesSerialization() {
		return false;
	}

	/**
	 * Called when a state or a message could not be serialized or deserialized, but only
	 * if serialization is {@linkplain #verifiesSerialization() verified}.
	 */
	default void serializationFailed(MessageSerializationException failure) {
	}

	/**
	 * Return the journal of a process, or {@code null} if no entries can be recorded.
	 */
	default @Nullable Journal journal(String id, JournalSettings settings) {
		return null;
	}

}
