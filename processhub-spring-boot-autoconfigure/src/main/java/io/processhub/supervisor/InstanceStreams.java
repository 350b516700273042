/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.processhub.ProcessRole;
import io.processhub.supervisor.CellPhase.Phase;
import io.processhub.supervisor.persistence.StatePersistence;

/**
 * The streams that come from one instance. What they have to do with the user's code, or
 * with the state, is done between two messages. Thread-safe.
 *
 * @since 0.1.0
 */
public final class InstanceStreams {

	private final Instance instance;

	private final Cell cell;

	private final ProcessRole role;

	// Guarded by the monitor of the cell

	private final Set<Stream> streams = new LinkedHashSet<>();

	/**
	 * The streams with items that rest on a state which may not be safe.
	 */
	private final Set<Stream> unsafe = new LinkedHashSet<>();

	private boolean ended;

	InstanceStreams(Instance instance) {
		this.instance = instance;
		this.cell = instance.cell();
		this.role = instance.role();
	}

	public String processId() {
		return this.cell.id;
	}

	public void add(Stream stream) {
		synchronized (this.cell) {
			this.streams.add(stream);
		}
	}

	public void remove(Stream stream) {
		synchronized (this.cell) {
			this.streams.remove(stream);
			this.cell.needed(this.cell.supervision.scheduler.nanoTime());
		}
	}

	boolean isEmpty() {
		return this.streams.isEmpty();
	}

	boolean hasUnreleasedItems() {
		return !this.unsafe.isEmpty();
	}

	boolean hasEnded() {
		return this.ended;
	}

	/**
	 * Return whether the instance has gone without ending its streams, as one does that
	 * is stuck, or has become a standby.
	 */
	public boolean areAbandoned() {
		synchronized (this.cell) {
			return !this.ended
					&& (!isPresent() || (this.instance.role() != this.role && this.role == ProcessRole.ACTIVE));
		}
	}

	/**
	 * Return whether the instance is a loop that was told to end.
	 */
	public boolean isLoopEnding() {
		synchronized (this.cell) {
			return this.instance.isRunnable() && this.instance.isClosed();
		}
	}

	private boolean isPresent() {
		return this.cell.instance() == this.instance && this.cell.phase() != Phase.GONE;
	}

	/**
	 * Run a task behind the messages that wait, or on a worker if the instance has gone.
	 * @param task the task, which throws nothing
	 * @param readOnly whether it leaves the state as it is
	 */
	public void execute(Runnable task, boolean readOnly) {
		boolean queued = this.cell.change(() -> {
			boolean present = !this.ended && isPresent();
			if (present) {
				this.cell.enqueue(new Errand(this, task, readOnly));
			}
			return present;
		});
		if (!queued) {
			this.cell.supervision.execute(task);
		}
	}

	/**
	 * Return whether items have to wait until the state is safe.
	 */
	public boolean isSavedFirst() {
		return this.cell.persistence().gatesOutput() && !this.instance.isRunnable();
	}

	/**
	 * Have the items of a stream {@linkplain Stream#mark() marked} when the handler at
	 * work has returned, and released when the state is safe that it leaves. It does not
	 * matter which thread has emitted them.
	 */
	public void releaseWhenSafe(Stream stream) {
		this.cell.change(() -> {
			boolean first = this.unsafe.isEmpty();
			if (this.ended || !isPresent() || !this.unsafe.add(stream) || !first) {
				return false;
			}
			this.cell.enqueueFirst(new Errand(this, this::mark, true));
			return true;
		});
	}

	private void mark() {
		List<Stream> waiting;
		Turn turn;
		synchronized (this.cell) {
			waiting = List.copyOf(this.unsafe);
			this.unsafe.clear();
			turn = this.cell.turn();
		}
		List<Runnable> releases = waiting.stream().map(Stream::mark).toList();
		if (turn != null) {
			turn.send(() -> releases.forEach(Runnable::run), 0);
		}
	}

	/**
	 * End the streams, before the instance is told of its end. For the thread that has
	 * the turn.
	 * @param forGood whether the process is stopped, so that no instance follows
	 */
	void end(boolean forGood) {
		List<Stream> open;
		boolean safe;
		synchronized (this.cell) {
			this.ended = true;
			open = List.copyOf(this.streams);
			StatePersistence persistence = this.cell.persistence();
			safe = this.instance.crash() == null && !this.instance.isRolledBack() && !persistence.hasUnflushedChanges()
					&& !persistence.isWriting();
		}
		open.forEach((stream) -> stream.instanceEnds(safe || forGood, forGood));
	}

	/**
	 * What one subscriber gets from the instance.
	 */
	public interface Stream {

		/**
		 * Note which items there are now.
		 * @return lets these go
		 */
		Runnable mark();

		/**
		 * End, because the instance does. Called between two messages; throws nothing.
		 * @param safe whether all items rest on a state that is safe
		 * @param forGood whether no instance follows
		 */
		void instanceEnds(boolean safe, boolean forGood);

	}

}
