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
 * The streams that one instance publishes. Stream operations that run user code or depend
 * on the state are executed between two messages. Thread-safe.
 */
public final class InstanceStreams {

	private final Instance instance;

	private final Cell cell;

	private final ProcessRole role;

	// Guarded by the monitor of the cell

	private final Set<Stream> streams = new LinkedHashSet<>();

	/**
	 * The streams that have buffered items, because the state that the items depend on
	 * may not have been persisted yet.
	 */
	private final Set<Stream> unreleased = new LinkedHashSet<>();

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
			this.instance.recordWork();
		}
	}

	public void remove(Stream stream) {
		synchronized (this.cell) {
			this.streams.remove(stream);
			this.cell.recordActivity(this.cell.context.scheduler.nanoTime());
		}
	}

	boolean isEmpty() {
		return this.streams.isEmpty();
	}

	boolean hasUnreleasedItems() {
		return !this.unreleased.isEmpty();
	}

	boolean hasEnded() {
		return this.ended;
	}

	/**
	 * Return whether this instance no longer serves its streams although it has not ended
	 * them. This is the case if the instance is gone, for example because it was stuck,
	 * or if its role has changed from active to standby.
	 */
	public boolean areAbandoned() {
		synchronized (this.cell) {
			return !this.ended
					&& (!isPresent() || (this.instance.role() != this.role && this.role == ProcessRole.ACTIVE));
		}
	}

	/**
	 * Return whether the instance is a background process that has been asked to stop.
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
	 * Enqueue a task at the end of the mailbox, or run it on a worker if the instance is
	 * gone.
	 * @param task the task, which must not throw
	 * @param readOnly whether the task leaves the state unchanged
	 */
	public void execute(Runnable task, boolean readOnly) {
		boolean queued = this.cell.change(() -> {
			boolean present = !this.ended && isPresent();
			if (present) {
				this.cell.enqueue(new StreamTask(this, task, readOnly));
			}
			return present;
		});
		if (!queued) {
			this.cell.load.workers.execute(task);
		}
	}

	/**
	 * Return whether items must be buffered until the state has been persisted.
	 */
	public boolean gatesItems() {
		return this.cell.persistence().gatesOutput() && !this.instance.isRunnable();
	}

	/**
	 * Arrange for the buffered items of a stream to be sent to its subscriber once the
	 * state has been persisted. This covers the items that have been emitted, on any
	 * thread, by the time the current handler returns (see {@link Stream#mark()}).
	 */
	public void releaseWhenPersisted(Stream stream) {
		this.cell.change(() -> {
			boolean first = this.unreleased.isEmpty();
			if (this.ended || !isPresent() || !this.unreleased.add(stream) || !first) {
				return false;
			}
			this.cell.enqueueFirst(new StreamTask(this, this::mark, true));
			return true;
		});
	}

	private void mark() {
		List<Stream> waiting;
		Turn turn;
		synchronized (this.cell) {
			waiting = List.copyOf(this.unreleased);
			this.unreleased.clear();
			turn = this.cell.turn();
		}
		List<Runnable> releases = waiting.stream().map(Stream::mark).toList();
		if (turn != null) {
			turn.send(() -> releases.forEach(Runnable::run), 0);
		}
	}

	/**
	 * End the streams before the instance is notified of its stop. Called by the thread
	 * that has the turn.
	 * @param permanently whether the process stops permanently, so that no instance
	 * follows
	 */
	void end(boolean permanently) {
		List<Stream> open;
		boolean safe;
		synchronized (this.cell) {
			this.ended = true;
			open = List.copyOf(this.streams);
			StatePersistence persistence = this.cell.persistence();
			safe = this.instance.crash() == null && !this.instance.isRolledBack() && !persistence.hasUnflushedChanges()
					&& !persistence.isWriting();
		}
		open.forEach((stream) -> stream.instanceEnds(safe || permanently, permanently));
	}

	/**
	 * The stream from the instance to one subscriber.
	 */
	public interface Stream {

		/**
		 * Remember which items have been emitted so far, so that they can be sent to the
		 * subscriber once the current state has been persisted.
		 * @return an action that releases these items to the subscriber
		 */
		Runnable mark();

		/**
		 * End the stream because the instance ends. Called between two messages, and must
		 * not throw.
		 * @param safe whether the buffered items may be released, because the state that
		 * they depend on is persisted or no longer matters
		 * @param permanently whether the process stops permanently, so that no instance
		 * follows
		 */
		void instanceEnds(boolean safe, boolean permanently);

	}

}
