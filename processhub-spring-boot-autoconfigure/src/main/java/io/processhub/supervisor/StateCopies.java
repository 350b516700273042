/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.persistence.SavedMark;
import io.processhub.time.HubScheduler;

/**
 * Copies of the states of several processes, which go on.
 */
final class StateCopies {

	/**
	 * The size after which the remaining processes are left to another batch.
	 */
	private static final int MAX_BYTES = 4 << 20;

	private final BatchResults<Suspended> copies = new BatchResults<>();

	private final AtomicLong bytes = new AtomicLong();

	private final Consumer<String> deferred;

	/**
	 * Create a new {@code StateCopies}.
	 * @param deferred receives the processes that do not fit into this batch, on any
	 * thread
	 */
	StateCopies(Consumer<String> deferred) {
		this.deferred = deferred;
	}

	/**
	 * Have the state of a process copied.
	 * @return whether it can be done now
	 */
	boolean request(Cell cell) {
		Suspended[] waiting = new Suspended[1];
		boolean possible = cell.change(() -> {
			if (cell.isEnding() || cell.suspending() != null || cell.isRunnable()) {
				return false;
			}
			if (cell.phase() == Phase.UP) {
				cell.copyFor(this);
			}
			else {
				NextStart next = (cell.phase() == Phase.WAITING) ? cell.nextStart() : null;
				if (next == null || next.isUntried()) {
					return false;
				}
				waiting[0] = new Suspended(cell.epoch(), next.state());
			}
			this.copies.expect();
			return true;
		});
		if (waiting[0] != null) {
			this.copies.add(cell.id, waiting[0]);
		}
		return possible;
	}

	/**
	 * Copy the state of a process between two of its messages. Called by the thread that
	 * has the turn.
	 */
	static void copy(Cell cell) {
		long epoch;
		StateCopies copies;
		synchronized (cell) {
			epoch = cell.epoch();
			copies = cell.takeCopying();
		}
		if (copies == null) {
			return;
		}
		// The size of the previous copy bounds the copies that are taken concurrently
		SavedMark last = cell.persistence().saved();
		int expected = (last != null) ? last.size() : 0;
		if (copies.bytes.getAndAdd(expected) >= MAX_BYTES) {
			cell.persistence().onStateChanged();
			copies.deferred.accept(cell.id);
			copies.copies.skip();
			return;
		}
		Snapshot taken = cell.requiredInstance().copyState();
		if (taken == null) {
			// The copy before is better than none
			copies.copies.skip();
			return;
		}
		byte[] snapshot = SnapshotFormat.write(taken);
		copies.bytes.addAndGet(((snapshot != null) ? snapshot.length : 0) - expected);
		if (!copies.copies.add(cell.id, new Suspended(epoch, snapshot))) {
			// It was busy for too long, and is copied next time
			cell.persistence().onStateChanged();
		}
	}

	/**
	 * Say that no further process is to come.
	 * @param limit how long to wait for those that are busy
	 * @return completes with the copies by process id
	 */
	CompletableFuture<Map<String, Suspended>> seal(HubScheduler scheduler, Duration limit) {
		return this.copies.seal(scheduler, limit);
	}

}
