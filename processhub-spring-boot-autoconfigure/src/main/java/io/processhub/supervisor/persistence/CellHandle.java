/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Projection;
import io.processhub.state.Reminders;

/**
 * The operations of a cell that a {@link StatePersistence} may use. Synchronizing on this
 * handle acquires the lock of the cell.
 */
public interface CellHandle {

	String id();

	PersistenceContext persistenceContext();

	StateWriter stateWriter();

	@Nullable Projection projection();

	/**
	 * Return the current instance, or {@code null} between two instances.
	 */
	@Nullable InstanceHandle instance();

	/**
	 * Return the assignment under which state may be written, or {@code null} if another
	 * instance may have replaced this one.
	 * @param initial whether to return the assignment with which the process was
	 * activated on this node, rather than the current one
	 */
	@Nullable Assignment assignmentForWrites(boolean initial);

	/**
	 * Return the current reminders. Called under the monitor.
	 */
	Reminders reminders();

	/**
	 * Replace the reminders without causing a write. Called under the monitor.
	 */
	void restoreReminders(Reminders reminders);

	/**
	 * Return the id of the call that is being handled, or 0 if the current message cannot
	 * be retried. Called under the monitor.
	 */
	long currentCallId();

	/**
	 * Return whether a stop has been requested. Called under the monitor.
	 */
	boolean isEnding();

	/**
	 * Return whether the process has been stopped permanently. Called under the monitor.
	 */
	boolean isStopped();

	/**
	 * Apply a change under the monitor, notify the threads that wait on the monitor, and
	 * schedule any work that the change has made possible.
	 */
	void update(Runnable change);

	/**
	 * Retry calls whose changes may or may not have been persisted. They go to the next
	 * instance of the process, whose deduplication table shows whether they were already
	 * applied. The calls fail if no instance follows.
	 */
	void retryElsewhere(List<MessageOutput> calls);

}
