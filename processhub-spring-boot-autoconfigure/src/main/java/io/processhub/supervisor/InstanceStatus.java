/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import io.processhub.SupervisedInstance.Status;
import io.processhub.process.ProcessStart;

/**
 * The status of a cell in the terms of the public API.
 *
 * @param status the status
 * @param restarts the number of restarts, including those that have not been reported to
 * the directory yet
 */
public record InstanceStatus(Status status, int restarts) {

	static InstanceStatus of(Cell cell) {
		synchronized (cell) {
			RestartHistory history = cell.restarts();
			return new InstanceStatus(status(cell), (history != null) ? history.total() : cell.descriptor().restarts());
		}
	}

	private static Status status(Cell cell) {
		if (cell.isEnding() || cell.suspendBatch() != null) {
			return Status.STOPPING;
		}
		Instance instance = cell.instance();
		NextStart next = cell.nextStart();
		boolean again = cell.restarts() != null || (next != null && next.cause() == ProcessStart.RESTARTED);
		return switch (cell.phase()) {
			case BEHIND, QUEUED, STARTING -> again ? Status.RESTARTING : Status.STARTING;
			case UP -> (instance != null && instance.isClosed()) ? Status.STOPPING : Status.RUNNING;
			case WAITING -> Status.RESTARTING;
			case SUSPENDED, GONE -> Status.STOPPING;
		};
	}

}
