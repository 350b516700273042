/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Map;

/**
 * Reports the progress of the processes that have been started for reminders and durable
 * messages. Thread-safe.
 */
public final class WokenProcesses {

	private final Map<String, Cell> cells;

	WokenProcesses(Map<String, Cell> cells) {
		this.cells = cells;
	}

	/**
	 * Record that a process has been started for a reminder or a durable message, so that
	 * it is passivated soon unless it is also used in other ways.
	 * @param onFirstMessage called once the process has begun to handle a message,
	 * without the monitor of the process
	 */
	public void mark(String id, Runnable onFirstMessage) {
		Cell cell = this.cells.get(id);
		if (cell != null) {
			cell.markWoken(onFirstMessage);
		}
	}

	public boolean hasWaitingMessages(String id) {
		Cell cell = this.cells.get(id);
		return cell != null && cell.hasWaitingMessages();
	}

	/**
	 * Return whether a process has work, and has not become an ordinary active process.
	 */
	public boolean isWorking(String id) {
		Cell cell = this.cells.get(id);
		return cell != null && cell.isWokenOnly() && cell.isActive(true);
	}

	/**
	 * Return the estimated size of a process in bytes, or 0 if it is gone.
	 */
	public long sizeOf(String id) {
		Cell cell = this.cells.get(id);
		return (cell != null) ? cell.size() : 0;
	}

}
