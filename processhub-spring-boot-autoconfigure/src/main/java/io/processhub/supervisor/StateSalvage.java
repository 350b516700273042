/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.persistence.SaveStatistics;
import io.processhub.work.GroupedTask;

/**
 * Preserves the state of processes that are slow to suspend, in case their node is killed
 * or their instances are abandoned first. The instances are not disturbed.
 * <p>
 * An instance that hangs while it starts or stops already has a snapshot. While a handler
 * hangs, the {@code @ProcessState} fields are read from another thread. The snapshot then
 * includes the changes that the handler has made so far, as it would if the handler threw
 * an exception. {@code handoverState()} is never called concurrently with a handler. An
 * atomic handler has a savepoint, which is used instead. The reminder of a hanging
 * handler stays in the snapshot.
 */
final class StateSalvage {

	/**
	 * Shorter than {@link StopBatch#INTERRUPT_GRACE_PERIOD}, so that the state is
	 * salvaged before an instance is abandoned, whatever its shutdown timeout.
	 */
	static final Duration DELAY = Duration.ofSeconds(3);

	static final Duration INTERVAL = Duration.ofSeconds(1);

	private final StopBatch batch;

	/**
	 * The entries by cell. Each entry is guarded by the monitor of its cell.
	 */
	private final Map<Cell, Entry> entries = Collections.synchronizedMap(new LinkedHashMap<>());

	StateSalvage(StopBatch batch) {
		this.batch = batch;
	}

	void add(Cell cell) {
		entry(cell);
	}

	boolean isEmpty() {
		return this.entries.isEmpty();
	}

	void update() {
		new ArrayList<>(this.entries.keySet()).forEach(this::update);
	}

	/**
	 * Keep the final state of an instance whose stop callbacks are about to run.
	 */
	void keepFinalState(Cell cell, CapturedState state) {
		synchronized (cell) {
			entry(cell).finalState = state;
		}
	}

	/**
	 * Return the newest known state of a process that is being abandoned.
	 */
	CapturedState stateOf(Cell cell) {
		synchronized (cell) {
			Entry entry = entry(cell);
			if (entry.finalState != null) {
				return entry.finalState;
			}
			// Without a state, the process continues from its checkpoint
			return new CapturedState(cell.epoch(), (entry.checkpoints == checkpoints(cell)) ? entry.salvaged : null);
		}
	}

	/**
	 * Salvage the state of a process, unless the process has made no progress since the
	 * last time. {@code CLUSTER} and {@code STORE} processes have already persisted every
	 * acknowledged change.
	 */
	private void update(Cell cell) {
		Runnable task;
		synchronized (cell) {
			if (!isPending(cell) || cell.persistence().gatesOutput()) {
				return;
			}
			Entry entry = entry(cell);
			Object step = currentStep(cell, entry);
			long checkpoints = checkpoints(cell);
			// The state that an instance starts with is older than any of its checkpoints
			if (step == entry.step && (checkpoints == entry.checkpointsAtStep || cell.nextStart() != null)) {
				return;
			}
			entry.step = step;
			entry.checkpointsAtStep = checkpoints;
			Supplier<byte @Nullable []> source = source(cell, entry);
			task = () -> salvage(cell, entry, step, checkpoints, source);
		}
		// Use a group of its own, because the type of the process may have no free worker
		cell.context.execute(GroupedTask.of(StateSalvage.class, task));
	}

	private boolean isPending(Cell cell) {
		return cell.suspendBatch() == this.batch && cell.isAwaitedBy(this.batch);
	}

	private static long checkpoints(Cell cell) {
		SaveStatistics saved = cell.persistence().saved();
		return (saved != null) ? saved.saves() : 0;
	}

	private Entry entry(Cell cell) {
		return this.entries.computeIfAbsent(cell, (key) -> new Entry());
	}

	/**
	 * Return an object whose identity changes when the process completes a start, a
	 * handler or the capture of its final state.
	 */
	private static Object currentStep(Cell cell, Entry entry) {
		return Stream.<@Nullable Object>of(entry.finalState, cell.nextStart(), cell.current(), cell.instance())
			.filter(Objects::nonNull)
			.findFirst()
			.orElse(cell);
	}

	private static Supplier<byte @Nullable []> source(Cell cell, Entry entry) {
		if (entry.finalState != null) {
			return entry.finalState::state;
		}
		NextStart next = cell.nextStart();
		if (next != null) {
			byte[] state = (next.retained() != null || next.isLost() || next.isRestoreFailing()) ? null : next.state();
			return () -> state;
		}
		Instance instance = cell.instance();
		if (instance == null || cell.persistence().isCheckpointCurrent()) {
			return () -> null;
		}
		UnaryOperator<Snapshot> unhandled = (cell.current() instanceof ReminderTick tick) ? tick::restoreIn
				: UnaryOperator.identity();
		AtomicHandler atomic = HandlerCommit.of(instance).map(HandlerCommit::atomic).orElse(null);
		// The savepoint of a read-only handler has no state
		if (atomic != null && atomic.savepoint().state() != null) {
			return () -> SnapshotFormat.write(unhandled.apply(atomic.savepoint().snapshot()));
		}
		return () -> (cell.type().states().access() != null) ? readFields(instance, unhandled) : null;
	}

	/**
	 * Serialize the fields of an instance twice, to detect a handler that is changing
	 * them.
	 */
	private static byte @Nullable [] readFields(Instance instance, UnaryOperator<Snapshot> unhandled) {
		Snapshot first = StateCapture.of(instance, true).snapshot();
		Snapshot second = (first != null) ? StateCapture.of(instance, false).snapshot() : null;
		if (first == null || second == null) {
			return null;
		}
		return Arrays.equals(SnapshotFormat.write(first), SnapshotFormat.write(second))
				? SnapshotFormat.write(unhandled.apply(first)) : null;
	}

	private void salvage(Cell cell, Entry entry, Object step, long checkpoints, Supplier<byte @Nullable []> source) {
		byte[] state = source.get();
		long epoch;
		synchronized (cell) {
			if (!isPending(cell) || currentStep(cell, entry) != step || checkpoints(cell) != checkpoints) {
				return;
			}
			if (state == null) {
				// Retry at the next interval
				entry.step = null;
				return;
			}
			entry.salvaged = state;
			entry.checkpoints = checkpoints;
			epoch = cell.epoch();
		}
		cell.context.notifyListener(cell.id, (listener) -> listener.stateSalvaged(cell.id, epoch, state));
	}

	private static final class Entry {

		private @Nullable CapturedState finalState;

		private byte @Nullable [] salvaged;

		/**
		 * The number of checkpoints that preceded the salvaged state. A later checkpoint
		 * is newer than that state.
		 */
		private long checkpoints;

		/**
		 * The step of the process for which the state has been salvaged or is being read.
		 */
		private @Nullable Object step;

		/**
		 * The number of checkpoints when the last read began.
		 */
		private long checkpointsAtStep;

	}

}
