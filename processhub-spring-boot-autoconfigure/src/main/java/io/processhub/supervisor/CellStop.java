/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.StopReason;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.StopBatch.Keep;

/**
 * Operations that request or force the stop or the suspension of a cell.
 */
final class CellStop {

	private CellStop() {
	}

	/**
	 * Request the suspension of a process.
	 * @param batch the batch to notify of the outcome
	 */
	static void suspend(Cell cell, StopBatch batch) {
		cell.change(() -> {
			if (!cell.beginSuspending(batch)) {
				return false;
			}
			batch.expect();
			if (batch.keep() == Keep.STATE || cell.isRunnable()) {
				batch.watch(cell);
			}
			if (batch.closesAtOnce() || cell.isRunnable()) {
				cell.closeInstance();
			}
			return true;
		});
	}

	/**
	 * Cancel a pending suspension so that the process keeps running. This is not possible
	 * once the instance has been closed, as happens to a background process.
	 * @param batch the batch that has requested the suspension
	 */
	static void continueHere(Cell cell, StopBatch batch) {
		boolean going = cell.change(() -> {
			Instance instance = cell.instance();
			return (instance == null || !instance.isClosed()) && cell.endSuspending(batch, false, false);
		});
		if (going) {
			batch.gone();
		}
	}

	/**
	 * Terminate a suspended cell, and stop its instance if it has kept one.
	 * @param batch the batch that enforces the shutdown timeout of the instance
	 * @return the messages from the mailbox, or {@code null} if the process is not
	 * suspended
	 */
	static @Nullable List<Envelope> evict(Cell cell, StopBatch batch) {
		List<Envelope> left = new ArrayList<>();
		boolean evicted = cell.change(() -> {
			if (cell.phase() != Phase.SUSPENDED || cell.isEnding()) {
				return false;
			}
			left.addAll(cell.takeMessages());
			if (cell.instance() == null) {
				cell.gone();
			}
			else {
				cell.addWhenGone(batch.expect());
				end(cell, new Ending(StopReason.MIGRATED, batch, null, false));
			}
			return true;
		});
		return evicted ? left : null;
	}

	/**
	 * Cancel the start of a process that is not up yet, and report the start as failed.
	 * @param starting the batch that has started the process
	 * @param batch the batch that enforces the shutdown timeout
	 */
	static void withdraw(Cell cell, StartBatch starting, StopBatch batch) {
		if (!stop(cell, StopReason.FENCED, batch, null, starting)) {
			return;
		}
		cell.supervision.cells.remove(cell.id, cell);
		starting.failed(cell.id, new ProcessUnavailableException(cell.supervision.hub, cell.id,
				cell.supervision.text(cell.id, "it did not start in time")));
	}

	/**
	 * Request the stop of a process. Its messages go to the successor, or are rejected.
	 * @param batch the batch to notify when the process has stopped, which also enforces
	 * the shutdown timeout unless an earlier stop is in progress
	 * @param successor the cell that replaces this one, or {@code null}
	 * @return {@code false} if the cell has already terminated, or if a successor is
	 * given and the cell is already stopping
	 */
	static boolean stop(Cell cell, StopReason reason, StopBatch batch, @Nullable Cell successor) {
		return stop(cell, reason, batch, successor, null);
	}

	private static boolean stop(Cell cell, StopReason reason, StopBatch batch, @Nullable Cell successor,
			@Nullable StartBatch starting) {
		List<Envelope> left;
		Turn turn;
		synchronized (cell) {
			if (cell.phase() == Phase.GONE || (successor != null && cell.isEnding())
					|| (starting != null && !cell.isStartedFor(starting))) {
				return false;
			}
			if (starting != null) {
				// The start is cancelled, so it must no longer report to its batch
				cell.takeStartBatch();
			}
			cell.addWhenGone(batch.expect());
			if (cell.isEnding()) {
				return true;
			}
			left = cell.takeMessages();
			end(cell, new Ending(reason, batch, successor, cell.phase() == Phase.UP));
			turn = cell.claim();
		}
		// Transfer the messages before the turn runs, because the successor may start as
		// soon as this cell has terminated
		if (successor != null && successor.mayHandleFor(cell)) {
			successor.inherit(left);
		}
		else {
			CellEnd.turnAway(cell, left, reason == StopReason.STOPPED);
		}
		cell.begin(turn);
		return true;
	}

	private static void end(Cell cell, Ending ending) {
		StopBatch batch = ending.batch();
		if (batch != null) {
			batch.watch(cell);
		}
		cell.supervision.stopping.put(cell.id, cell);
		cell.end(ending);
		cell.closeInstance();
		cell.cancelPause();
	}

	/**
	 * Interrupt the threads of a cell that has exceeded its shutdown timeout.
	 * @return whether the batch is still waiting for the cell
	 */
	static boolean interrupt(Cell cell, StopBatch batch) {
		synchronized (cell) {
			if (!cell.isEndedFor(batch)) {
				return false;
			}
			Turn turn = cell.turn();
			if (turn != null) {
				turn.interrupt();
			}
			Instance instance = cell.instance();
			if (instance != null) {
				instance.interruptLoop();
			}
			return true;
		}
	}

	/**
	 * Terminate a cell without waiting for its stuck threads. A cell that was being
	 * suspended is replaced by a suspended successor without state.
	 * @param batch the batch that waits for the cell
	 * @param threads the list to which the stuck threads are added
	 * @return whether an instance was abandoned
	 */
	static boolean abandon(Cell cell, StopBatch batch, List<Thread> threads) {
		Instance instance;
		Turn turn;
		Envelope stuck;
		Cell successor = null;
		synchronized (cell) {
			if (!cell.isEndedFor(batch)) {
				return false;
			}
			instance = cell.instance();
			turn = cell.turn();
			stuck = (turn != null) ? turn.current() : null;
			Stream.of((turn != null) ? turn.thread() : null, (instance != null) ? instance.loop() : null)
				.filter(Objects::nonNull)
				.forEach(threads::add);
			if (!cell.isEnding()) {
				cell.closeInstance();
				successor = cell.replaceStuck();
			}
			cell.gone();
		}
		cell.supervision.startQueue.abandoned(cell);
		if (turn != null && stuck != null) {
			cell.supervision.execute(() -> {
				turn.abandon();
				CellEnd.fail(cell, List.of(stuck), false);
			});
		}
		if (successor != null && !cell.supervision.cells.replace(cell.id, cell, successor)) {
			CellEnd.fail(successor, successor.takeMessages(), false);
		}
		CellEnd.leave(cell, false, null);
		if (successor != null) {
			batch.suspended(cell.id, new Suspended(successor.epoch(), null));
		}
		return instance != null;
	}

}
