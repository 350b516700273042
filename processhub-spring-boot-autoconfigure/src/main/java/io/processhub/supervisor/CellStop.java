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
 * Requests to bring a cell, or only its instance, to an end.
 */
final class CellStop {

	private CellStop() {
	}

	/**
	 * Suspend a process.
	 * @param batch told of the outcome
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
	 * Let a process go on that was to be suspended, unless its loop has been told to end.
	 * @param batch the batch that it is part of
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
	 * Let a suspended process go. Its instance, if it was kept, is stopped.
	 * @param batch watches over the end of the instance
	 * @return its messages, or {@code null} if it is not suspended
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
	 * Take back a process that has not come up.
	 * @param starting the batch that it was started with
	 * @param batch watches over its end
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
	 * Stop a process. Its messages fail, unless another cell is to have them.
	 * @param reason why
	 * @param batch told when it has stopped; watches over it, if nobody does yet
	 * @param successor takes the place of the cell, or {@code null}
	 * @return whether it was there, and for a successor, whether it can take the place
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
				// It cannot come up any more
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
		// The successor may begin once this cell is gone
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
	 * Interrupt what takes too long.
	 * @param batch the batch that waits for it
	 * @return whether it still does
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
	 * Give up what does not end.
	 * @param batch the batch that waits for it
	 * @param threads takes the threads that are stuck
	 * @return whether an instance was given up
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
