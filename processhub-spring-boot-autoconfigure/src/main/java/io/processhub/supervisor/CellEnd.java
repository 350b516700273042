/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.List;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;
import io.processhub.ProcessNotFoundException;
import io.processhub.StopReason;
import io.processhub.logging.SafeLog;
import io.processhub.supervisor.CellPhase.Phase;

/**
 * The end of a cell, and what becomes of the messages that it leaves.
 */
final class CellEnd {

	private CellEnd() {
	}

	/**
	 * Bring a cell to its end.
	 * @param cell the cell, which this thread works on
	 * @param regular whether that is what was wanted, so that the process is not there
	 * any more rather than unavailable
	 * @param event what the listener is told then, when the epoch does not change any
	 * more, or {@code null}
	 * @return {@code false} if it has come to its end without this thread
	 */
	static boolean finish(Cell cell, boolean regular, @Nullable Consumer<SupervisorListener> event) {
		synchronized (cell) {
			if (cell.phase() == Phase.GONE) {
				return false;
			}
			cell.gone();
		}
		leave(cell, regular, event);
		return true;
	}

	/**
	 * Tell everyone that a cell has come to its end.
	 * @param regular whether the process is not there any more, rather than unavailable
	 * @param event what the listener is told, or {@code null}
	 */
	static void leave(Cell cell, boolean regular, @Nullable Consumer<SupervisorListener> event) {
		List<Envelope> left;
		StartBatch starting;
		StopBatch suspending;
		Runnable whenGone;
		synchronized (cell) {
			left = cell.takeMessages();
			starting = cell.takeStartBatch();
			suspending = cell.suspending();
			whenGone = cell.whenGone();
		}
		cell.supervision.remove(cell);
		cell.persistence().onStop(regular);
		if (event != null) {
			cell.supervision.tell(cell.id, event);
		}
		turnAway(cell, left, regular);
		if (starting != null) {
			starting.failed(cell.id, cell.supervision.unavailable(cell.id));
		}
		if (suspending != null) {
			suspending.gone();
		}
		if (whenGone != null) {
			whenGone.run();
		}
	}

	/**
	 * Part with messages that will not be handled here.
	 * @param regular whether the process is not there any more, rather than unavailable
	 */
	static void turnAway(Cell cell, List<Envelope> messages, boolean regular) {
		StopReason reason = cell.stopReason();
		if (reason != StopReason.FENCED && reason != StopReason.PARTITIONED) {
			fail(cell, messages, regular);
		}
		else {
			displace(cell, messages);
		}
	}

	/**
	 * Hand on messages that are for another instance.
	 */
	static void displace(Cell cell, List<Envelope> left) {
		List<Envelope> messages = DurableDelivery.giveBack(left);
		if (!messages.isEmpty()) {
			cell.supervision.tell(cell.id, (listener) -> listener.displaced(cell.id, messages));
		}
	}

	/**
	 * Fail messages that will not be handled.
	 * @param regular whether the process is not there any more, rather than unavailable
	 */
	static void fail(Cell cell, List<Envelope> messages, boolean regular) {
		if (messages.isEmpty()) {
			return;
		}
		ProcessNotFoundException ended = new ProcessNotFoundException(cell.supervision.hub, cell.id,
				cell.supervision.text(cell.id, "it ended before it could handle the message"));
		ProcessHubException unavailable = cell.supervision.unavailable(cell.id);
		for (Envelope message : messages) {
			try {
				if (regular) {
					message.unhandled(ended);
				}
				else {
					message.fail(unavailable);
				}
			}
			catch (Throwable ex) {
				SafeLog.warn(Supervision.logger,
						cell.supervision.text(cell.id, "a failure could not be reported to the caller"), ex);
			}
		}
	}

}
