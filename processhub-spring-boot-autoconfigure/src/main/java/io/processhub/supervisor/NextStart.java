/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.process.ProcessStart;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.state.UnreadableStateException;
import io.processhub.supervisor.definition.Activation;

/**
 * The initial state of the next instance of a process, and the batch that waits for its
 * start. Exists until that instance is up, and is guarded by the monitor of the cell.
 */
final class NextStart {

	/**
	 * The number of failed attempts to restore a state after which it is discarded. With
	 * the default backoff they take several seconds, which allows for a brief outage of a
	 * resource that the restore needs.
	 */
	private static final int MAX_RESTORE_ATTEMPTS = 12;

	private final ProcessStart cause;

	private byte @Nullable [] state;

	private @Nullable RetainedState retained;

	private Origin origin;

	private int restoreFailures;

	private @Nullable StartBatch batch;

	private NextStart(ProcessStart cause, byte @Nullable [] state, Origin origin, @Nullable StartBatch batch) {
		this.cause = cause;
		this.state = state;
		this.origin = origin;
		this.batch = batch;
	}

	/**
	 * Start with the state of an activation.
	 * @param batch the batch to notify of the outcome
	 */
	static NextStart of(Activation activation, StartBatch batch) {
		return new NextStart(activation.cause(), activation.handover(),
				(activation.source() == Activation.StateSource.LOADED) ? Origin.LOADED : Origin.SAVED, batch);
	}

	/**
	 * Start with the state of an instance that has just ended.
	 */
	static NextStart after(Snapshot snapshot) {
		return new NextStart(ProcessStart.RESTARTED, SnapshotFormat.write(snapshot), Origin.ENDED, null);
	}

	/**
	 * Start with the unserializable state of an instance that has just ended.
	 * @param reminders a snapshot with the reminders of that instance
	 */
	static NextStart after(RetainedState state, Snapshot reminders) {
		NextStart next = after(reminders);
		next.retained = state;
		return next;
	}

	/**
	 * Start after the state of the previous instance has been lost.
	 * @param reminders a snapshot with the reminders of that instance
	 */
	static NextStart afterLoss(Snapshot reminders) {
		return new NextStart(ProcessStart.RESTARTED, SnapshotFormat.write(reminders), Origin.LOST, null);
	}

	/**
	 * Start with the last persisted state.
	 * @param before the previous start if it has failed, or {@code null} if the previous
	 * instance was up
	 */
	static NextStart fromPersisted(@Nullable NextStart before, Snapshot snapshot) {
		return new NextStart((before != null) ? before.cause : ProcessStart.RESTARTED, SnapshotFormat.write(snapshot),
				Origin.SAVED, null);
	}

	ProcessStart cause() {
		return this.cause;
	}

	/**
	 * Return the serialized snapshot. Parsing is left to the turn of the process, so that
	 * a corrupt snapshot does not fail the other processes of the start batch.
	 */
	byte @Nullable [] state() {
		return this.state;
	}

	@Nullable RetainedState retained() {
		return this.retained;
	}

	void replaceState(byte @Nullable [] other) {
		this.state = other;
		this.retained = null;
	}

	/**
	 * Replace the initial state with one that was too large for the directory and was
	 * sent directly to this node. That state is newer than the snapshot in the directory.
	 */
	void replaceWithOversized(Snapshot snapshot) {
		this.state = SnapshotFormat.write(snapshot.withState(null));
		this.retained = new RetainedState(Objects.requireNonNull(snapshot.state()), "the state is too large");
		this.origin = Origin.ENDED;
	}

	/**
	 * Return whether the state was taken from an instance that has ended, and no new
	 * instance has restored it yet. Such a state may be unreadable, so it must not
	 * overwrite the last checkpoint.
	 */
	boolean isUnverified() {
		return this.origin == Origin.ENDED;
	}

	/**
	 * Return whether the state was loaded from the process store or from its replicas in
	 * the cluster ({@code engine.replication}). Such a state is newer than any
	 * {@link UnmergedState} on this node.
	 */
	boolean isLoaded() {
		return this.origin == Origin.LOADED;
	}

	/**
	 * Return whether restoring the state has failed and will be retried.
	 */
	boolean isRestoreFailing() {
		return this.restoreFailures > 0 && isUnverified();
	}

	/**
	 * Return whether the state of the previous instance has been lost.
	 */
	boolean isLost() {
		return this.origin == Origin.LOST;
	}

	/**
	 * Record a failed start.
	 * @param read whether the instance restored the state before it failed
	 * @return whether the state has just been discarded as unreadable, which can happen
	 * if the last message left it inconsistent
	 */
	boolean failed(boolean read, Throwable error) {
		if (!isUnverified()) {
			return false;
		}
		if (read) {
			// The instance has restored the state, so it may now overwrite the last
			// checkpoint. The exception is a state that is held in 'retained', because
			// the serialized snapshot does not contain it
			this.origin = (this.retained != null) ? Origin.ENDED : Origin.SAVED;
		}
		else if (error instanceof UnreadableStateException && ++this.restoreFailures >= MAX_RESTORE_ATTEMPTS) {
			this.origin = Origin.LOST;
		}
		return isLost();
	}

	/**
	 * Remove and return the batch that waits for the start, so that it is notified only
	 * once.
	 * @return the batch, or {@code null} if none is waiting
	 */
	@Nullable StartBatch takeBatch() {
		StartBatch current = this.batch;
		this.batch = null;
		return current;
	}

	/**
	 * Return whether a batch waits for the start, which is not the case for a restart.
	 */
	boolean isAwaited() {
		return this.batch != null;
	}

	boolean isAwaitedBy(StartBatch other) {
		return this.batch == other;
	}

	/**
	 * The origin of the state.
	 */
	private enum Origin {

		/**
		 * The state was persisted or handed over, or an instance has restored it.
		 */
		SAVED,

		/**
		 * The state was loaded from the process store or from its replicas in the cluster
		 * ({@code engine.replication}).
		 */
		LOADED,

		/**
		 * The state comes from the instance that has just ended, and exists nowhere else.
		 */
		ENDED,

		/**
		 * The state has been lost.
		 */
		LOST

	}

}
