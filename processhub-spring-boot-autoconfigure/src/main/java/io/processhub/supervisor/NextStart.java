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
import io.processhub.state.UnopenedStateException;

/**
 * What the next instance of a process begins with, and who waits for it. Exists until
 * that is up, and is guarded by the monitor of the cell.
 */
final class NextStart {

	/**
	 * How often a state is tried that instances cannot read. With the pauses between,
	 * that takes some seconds by default: what reading needs may be away.
	 */
	private static final int MAX_READINGS = 12;

	private final ProcessStart cause;

	private byte @Nullable [] state;

	private @Nullable RetainedState retained;

	private Origin origin;

	private int misreadings;

	private @Nullable StartBatch batch;

	private NextStart(ProcessStart cause, byte @Nullable [] state, Origin origin, @Nullable StartBatch batch) {
		this.cause = cause;
		this.state = state;
		this.origin = origin;
		this.batch = batch;
	}

	/**
	 * Begin as ordered.
	 * @param activation the order
	 * @param batch told of the outcome
	 */
	static NextStart of(Activation activation, StartBatch batch) {
		return new NextStart(activation.cause(), activation.handover(),
				(activation.source() == Activation.StateSource.TAKEN) ? Origin.TAKEN : Origin.SAVED, batch);
	}

	/**
	 * Begin with the state of an instance that has just ended.
	 */
	static NextStart after(Snapshot snapshot) {
		return new NextStart(ProcessStart.RESTARTED, SnapshotFormat.write(snapshot), Origin.ENDED, null);
	}

	/**
	 * Begin with the state of an instance that has just ended, although it cannot be
	 * serialized.
	 * @param reminders a snapshot with its reminders
	 */
	static NextStart after(RetainedState state, Snapshot reminders) {
		NextStart next = after(reminders);
		next.retained = state;
		return next;
	}

	/**
	 * Begin without the state of an instance that has just ended.
	 * @param reminders a snapshot with its reminders
	 */
	static NextStart afterLoss(Snapshot reminders) {
		return new NextStart(ProcessStart.RESTARTED, SnapshotFormat.write(reminders), Origin.LOST, null);
	}

	/**
	 * Begin with the last state that was saved.
	 * @param before what the instance before was to begin with, or {@code null} if that
	 * was up
	 */
	static NextStart again(@Nullable NextStart before, Snapshot snapshot) {
		return new NextStart((before != null) ? before.cause : ProcessStart.RESTARTED, SnapshotFormat.write(snapshot),
				Origin.SAVED, null);
	}

	ProcessStart cause() {
		return this.cause;
	}

	/**
	 * Return the serialized snapshot. It is parsed only by the turn of its own process,
	 * so that damaged bytes do not fail the batch that they arrive in.
	 */
	byte @Nullable [] state() {
		return this.state;
	}

	@Nullable RetainedState retained() {
		return this.retained;
	}

	/**
	 * Begin with another state.
	 */
	void replaceState(byte @Nullable [] other) {
		this.state = other;
		this.retained = null;
	}

	/**
	 * Begin with an oversized state, which is newer than the copy in the directory.
	 */
	void replaceWithOversized(Snapshot snapshot) {
		this.state = SnapshotFormat.write(snapshot.withState(null));
		this.retained = new RetainedState(Objects.requireNonNull(snapshot.state()), "the state is too large");
		this.origin = Origin.ENDED;
	}

	/**
	 * Return whether no instance has read the state yet. It must not replace the last
	 * copy before one could.
	 */
	boolean isUntried() {
		return this.origin == Origin.ENDED;
	}

	/**
	 * Return whether the state is known to be newer than any that was left on this node.
	 */
	boolean isTaken() {
		return this.origin == Origin.TAKEN;
	}

	/**
	 * Return whether an instance could not read the state, and the next one tries again.
	 */
	boolean isMisread() {
		return this.misreadings > 0 && isUntried();
	}

	/**
	 * Return whether there was a state that the next instance does not get.
	 */
	boolean isLost() {
		return this.origin == Origin.LOST;
	}

	/**
	 * Note that an instance did not come up.
	 * @param read whether it could read the state
	 * @param error what went wrong
	 * @return whether the state has just been given up, because none can read it: the
	 * last message may have left it half changed
	 */
	boolean failed(boolean read, Throwable error) {
		if (!isUntried()) {
			return false;
		}
		if (read) {
			// A snapshot without the retained state must not replace the last copy
			this.origin = (this.retained != null) ? Origin.ENDED : Origin.SAVED;
		}
		else if (error instanceof UnopenedStateException && ++this.misreadings >= MAX_READINGS) {
			this.origin = Origin.LOST;
		}
		return isLost();
	}

	/**
	 * Return who is to be told what comes of the start: one is told once.
	 * @return the batch, or {@code null} if nobody waits for it, or no more
	 */
	@Nullable StartBatch takeBatch() {
		StartBatch current = this.batch;
		this.batch = null;
		return current;
	}

	boolean isAwaitedBy(StartBatch other) {
		return this.batch == other;
	}

	/**
	 * Where a state is from.
	 */
	private enum Origin {

		/**
		 * It was saved or handed over, or an instance has read it.
		 */
		SAVED,

		/**
		 * The state was taken from the store or the register.
		 */
		TAKEN,

		/**
		 * From the instance that has just ended, and from nowhere else.
		 */
		ENDED,

		/**
		 * There is none any more.
		 */
		LOST

	}

}
