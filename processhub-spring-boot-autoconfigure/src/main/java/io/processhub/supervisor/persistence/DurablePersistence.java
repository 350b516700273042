/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.persistence;

import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.NonTransientProcessException;
import io.processhub.state.EncodedState;
import io.processhub.state.Snapshot;

/**
 * The base class for the durability modes that write the state of a process, which are
 * all except {@code NONE}.
 */
abstract sealed class DurablePersistence extends StatePersistence permits PeriodicPersistence, WriteThroughPersistence {

	// The save statistics. They are separate fields rather than a SaveStatistics, to
	// avoid one more object per process

	private long saves;

	private long savedAt;

	private int savedSize;

	DurablePersistence(CellHandle cell) {
		super(cell);
	}

	@Override
	public final boolean writesState() {
		return true;
	}

	@Override
	public final CompletableFuture<Void> checkpoint(InstanceHandle instance) {
		assertCurrent(instance);
		PersistenceContext context = this.cell.persistenceContext();
		CheckpointFuture result = new CheckpointFuture(context.propagation().bind(context.workers()));
		if (this.cell.stateWriter().isAvailable()) {
			checkpoint(instance, result);
		}
		else {
			result.fail(new NonTransientProcessException(context.hub(), this.cell.id(),
					context.describe(this.cell.id(), "only the state of a process with one instance can be saved"),
					null));
		}
		return result.submitted();
	}

	abstract void checkpoint(InstanceHandle instance, CheckpointFuture result);

	/**
	 * Prevent an abandoned instance from overwriting the state of its successor. Called
	 * again after the state has been captured, because the capture can hang too.
	 */
	final void assertCurrent(InstanceHandle instance) {
		synchronized (this.cell) {
			Assert.state(this.cell.instance() == instance, () -> this.cell.persistenceContext()
				.describe(this.cell.id(), "an instance that has ended cannot take a checkpoint"));
		}
	}

	/**
	 * Serialize the state of an instance, and check that it can be read back.
	 */
	static @Nullable EncodedState captureVerified(InstanceHandle instance) {
		EncodedState state = instance.captureState();
		if (state != null) {
			instance.verifyState(state);
		}
		return state;
	}

	final void onSaved(Snapshot snapshot) {
		EncodedState state = snapshot.state();
		onSaved((state != null) ? state.bytes().length : 0);
	}

	@Override
	public final void onSaved(int size) {
		synchronized (this.cell) {
			this.saves++;
			this.savedSize = size;
			this.savedAt = this.cell.persistenceContext().scheduler().nanoTime();
		}
	}

	@Override
	public final @Nullable SaveStatistics saved() {
		synchronized (this.cell) {
			return (this.saves > 0) ? new SaveStatistics(this.saves, this.savedSize, this.savedAt) : null;
		}
	}

}
