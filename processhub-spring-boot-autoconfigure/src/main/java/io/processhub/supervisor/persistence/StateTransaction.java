/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Snapshot;

/**
 * A transaction of the application in which a snapshot can be written.
 */
public interface StateTransaction {

	/**
	 * Note that the transaction has just begun, and has run no statement of the
	 * application yet.
	 */
	default void begin() {
	}

	/**
	 * Write a snapshot as part of the transaction.
	 * @param id the process id
	 * @param assignment the assignment that the process was taken under, or {@code null}
	 * if the instance has ended
	 * @param snapshot the snapshot
	 * @throws RuntimeException if another instance owns the process
	 */
	void write(String id, @Nullable Assignment assignment, Snapshot snapshot);

	/**
	 * Return the outcome of the transaction for the writes that follow.
	 * @return completes when the transaction has ended, with whether it has committed;
	 * completes exceptionally if the outcome is unknown
	 */
	CompletionStage<Boolean> end();

}
