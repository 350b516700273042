/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

/**
 * Describes the current attempt of a {@link io.processhub.annotation.HubTask}.
 *
 * @since 0.1.0
 */
public interface TaskContext {

	/**
	 * Return a key that is the same for all attempts of this task. Pass the key to other
	 * systems, so that they can ignore a repeated attempt.
	 * @return the key with which the task was submitted, or otherwise a random UUID
	 */
	String idempotencyKey();

	/**
	 * Return the number of this attempt. An attempt that was interrupted by a shutdown or
	 * lost with its node is not counted.
	 * @return the number, starting at 1
	 */
	int attempt();

	/**
	 * Return whether this attempt should stop, because it has timed out, its task has
	 * been deleted, or its node is shutting down. The hub also interrupts the thread,
	 * unless the application has an embedded H2 file, and cancels a future, {@code Mono}
	 * or coroutine. The result of a cancelled attempt is discarded, and the transaction
	 * of the task method is rolled back. May be called from any thread.
	 * @return whether this attempt has been cancelled
	 */
	boolean isCancelled();

}
