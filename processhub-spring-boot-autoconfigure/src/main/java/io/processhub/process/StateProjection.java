/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

/**
 * Keeps a table of the application in step with the state of the processes of one type,
 * so that they can be found with ordinary queries. Define an implementation as a bean.
 * The type must have {@code durable = STORE}, and the table must be in the database of
 * the process store. Implementations must be thread-safe.
 *
 * @param <P> the class of the process
 * @since 0.1.0
 * @see io.processhub.StoreOperations#reproject(String)
 */
public interface StateProjection<P> {

	/**
	 * Insert or update the rows of a process. Called after a handler has changed the
	 * state, in the transaction that saves the state. An exception fails the message and
	 * rolls the state back.
	 * @param id the process id
	 * @param process the instance without its proxy. Read only its state, and do not
	 * change it
	 */
	void update(String id, P process);

	/**
	 * Delete the rows of a process, if there are any. Called in the transaction that
	 * deletes the state, when the process is stopped or reset, or expires.
	 * @param id the process id
	 */
	void remove(String id);

}
