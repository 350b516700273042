/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.concurrent.CompletableFuture;

/**
 * Operations on all queues of one {@link io.processhub.annotation.HubTask @HubTask}
 * method. They do not take part in the caller's transaction, and throw an
 * {@link IllegalArgumentException} if this node has no task with the name.
 *
 * @since 0.1.0
 * @see MessagingOperations#tasks(String)
 */
public interface TaskOperations {

	/**
	 * Stop starting attempts, on all nodes and for all keys. Running attempts continue,
	 * and tasks can still be submitted. The pause is stored, and survives restarts.
	 * @return a future that completes when the pause is in effect on all nodes. If the
	 * future fails, the pause may still have been stored, and the call can be retried
	 */
	CompletableFuture<Void> pause();

	/**
	 * End a pause. Has no effect if the task is not paused.
	 * @return a future that completes when the change is stored and all nodes have been
	 * notified
	 */
	CompletableFuture<Void> resume();

	/**
	 * Read from the store whether the task is paused.
	 * @return a future of whether the task is paused
	 */
	CompletableFuture<Boolean> isPaused();

}
