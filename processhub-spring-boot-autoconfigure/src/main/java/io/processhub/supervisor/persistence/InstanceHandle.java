/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import org.jspecify.annotations.Nullable;

import io.processhub.state.EncodedState;
import io.processhub.state.Snapshot;
import io.processhub.state.WorkStatus;

/**
 * The view that a {@link StatePersistence} has of one instance of its process.
 */
public interface InstanceHandle {

	/**
	 * Serialize the state. Must not be called under the monitor of the cell.
	 * @return the state, or {@code null} if the instance has none
	 * @throws RuntimeException if the state cannot be serialized
	 */
	@Nullable EncodedState captureState();

	/**
	 * Return the state that an instance of a class without state keeps for another
	 * release.
	 */
	default @Nullable EncodedState unknownState() {
		return null;
	}

	/**
	 * Check that a captured state can be read back. Must not be called under the monitor
	 * of the cell.
	 * @throws RuntimeException if the check fails
	 */
	void verifyState(EncodedState state);

	/**
	 * Take a snapshot for a periodic checkpoint, and log a failure instead of throwing
	 * it. Must not be called under the monitor of the cell.
	 * @return the snapshot, or {@code null} if the state cannot be serialized
	 */
	@Nullable Snapshot copyState();

	/**
	 * Called before a snapshot is taken for a checkpoint or a transaction.
	 */
	default void beforeCheckpoint() {
	}

	/**
	 * Add the journal entries of the current handler to the next snapshot.
	 * @param last whether the transaction around the handler is about to commit
	 */
	default void includeJournalEntries(boolean last) {
	}

	/**
	 * Called with a snapshot that the current handler cannot undo, because its write has
	 * begun or its transaction has committed.
	 */
	default void afterCheckpoint(Snapshot snapshot) {
	}

	/**
	 * Undo the effects of the current handler: restore an earlier state, and drop the
	 * messages that the handler has sent. If the state cannot be restored in the running
	 * object, the instance is replaced once the earlier state has been persisted. Must
	 * not be called under the monitor of the cell.
	 */
	void revertTo(@Nullable EncodedState state);

	/**
	 * Ignore all further changes of the instance, and replace the instance after the
	 * current message.
	 * @param state the state that the next instance starts with
	 */
	void abandon(@Nullable EncodedState state);

	/**
	 * Serialize the state that the application's object actually has. Unlike
	 * {@link #captureState()}, this includes changes that {@link #revertTo} could not
	 * undo. Must not be called under the monitor of the cell.
	 * @return a snapshot of the state alone, or {@code null} if it cannot be serialized
	 */
	@Nullable Snapshot captureActualState();

	/**
	 * Keep the changes that were made after {@link #revertTo}, for example by an AOP
	 * advice. Must not be called under the monitor of the cell.
	 * @return {@code false} if the changes cannot be kept, because they are mixed with
	 * rolled-back changes that {@link #revertTo} could not undo
	 */
	boolean keepChangesSinceReversal();

	/**
	 * Return whether the instance is a background process.
	 */
	boolean isRunnable();

	/**
	 * Return whether the class of the process has state.
	 */
	boolean isStateful();

	/**
	 * Return what a snapshot is to say about the work of the instance. Called under the
	 * monitor of the cell.
	 */
	default WorkStatus workStatus() {
		return WorkStatus.UNKNOWN;
	}

	/**
	 * Return the application's object without its proxies.
	 */
	Object unwrappedTarget();

	/**
	 * Make the instance crash after the current message.
	 */
	void crash(Throwable cause);

	/**
	 * Return the cause of the crash, or {@code null} if the instance has not crashed.
	 */
	@Nullable Throwable crash();

	/**
	 * Return whether the handler of a message has caused the crash.
	 */
	boolean hasCrashedOverMessage();

}
