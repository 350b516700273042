/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Snapshot;

/**
 * Writes the snapshots of one process type to the place where the next instance reads
 * them, such as the directory or the process store. Implementations are thread-safe, and
 * retry a failed write for as long as its instance exists.
 */
public interface StateWriter {

	/**
	 * Return whether this writer can write snapshots. It cannot if processes run as
	 * several replicas.
	 */
	default boolean isAvailable() {
		return true;
	}

	/**
	 * Write a snapshot.
	 * @param id the process id
	 * @param assignment supplies the assignment of the instance, or {@code null} once the
	 * instance has ended
	 * @param snapshot the snapshot
	 * @return completes when the snapshot would survive the loss of this node, or
	 * exceptionally if it can never be written; never completes if another instance has
	 * replaced this one
	 */
	CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment, Snapshot snapshot);

	/**
	 * Confirm that an instance still owns its process. Called instead of {@link #write}
	 * before a reply that depends on an unchanged state is sent.
	 * @param id the process id
	 * @param assignment supplies the assignment of the instance, or {@code null} once the
	 * instance has ended
	 * @return completes when the instance is known to have been the owner at some time
	 * after this method was called, or exceptionally if that can never be checked; never
	 * completes if another instance has replaced this one
	 */
	CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment);

	/**
	 * Return the transaction of the calling thread in which a snapshot can be written.
	 * @return the transaction, or {@code null} if there is none
	 */
	default @Nullable StateTransaction transaction() {
		return null;
	}

	/**
	 * Return whether the calling thread is within the scope of a transaction, even of one
	 * in which a snapshot cannot be written.
	 */
	default boolean isInTransaction() {
		return transaction() != null;
	}

	/**
	 * Return whether a snapshot that is committed in a transaction is visible to every
	 * node that may run the process next. It is not if some nodes do not use the store
	 * for this process type. The snapshot must then also be passed to {@link #write}.
	 */
	default boolean isTransactionSufficient() {
		return true;
	}

}
