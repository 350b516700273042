/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessLifecycle;
import io.processhub.state.EncodedState;
import io.processhub.state.JsonStateSerializer;
import io.processhub.state.Reminders;
import io.processhub.state.Snapshot;
import io.processhub.state.StateAccess;
import io.processhub.supervisor.definition.ProcessType;

/**
 * The result of an attempt to revert a running instance to an earlier state after a
 * rollback. Only {@code @ProcessState} fields can be restored in the running object (the
 * target), because {@link HandoverAware} allows a restore only before an instance starts.
 *
 * @param state the earlier state
 * @param isComplete whether the target has the earlier state now
 * @param requiresNewInstance whether the instance has to be replaced after the message
 * @param abandoned the state that the target still has because it could not be reverted,
 * or {@code null} if the reversal is complete or that state cannot be serialized
 */
record Reversal(@Nullable EncodedState state, boolean isComplete, boolean requiresNewInstance,
		@Nullable Snapshot abandoned) {

	/**
	 * Try to restore an earlier state in the application's object of a running instance.
	 * Nothing is restored if the object already has that state.
	 */
	static Reversal apply(Instance instance, @Nullable EncodedState state) {
		Snapshot current = capture(instance);
		if (current != null && Objects.equals(current.state(), state)) {
			return new Reversal(state, true, false, null);
		}
		if (state != null && restoreFields(instance, state)) {
			return new Reversal(state, true, mayHoldStaleReferences(instance), null);
		}
		return new Reversal(state, false, true, current);
	}

	/**
	 * Return whether an instance may still refer to the objects that a restore has
	 * replaced. Later handlers would change those objects instead of the state. The
	 * references can be in other fields, or in anything that {@code started} has set up.
	 */
	private static boolean mayHoldStaleReferences(Instance instance) {
		return instance.cell().type().factory().mayReferToState() || instance.target() instanceof ProcessLifecycle;
	}

	private static boolean restoreFields(Instance instance, EncodedState state) {
		ProcessType type = instance.cell().type();
		StateAccess fields = type.states().access();
		try {
			return fields != null && InstanceCallbacks.restore(fields.of(instance.requiredTarget()), type,
					instance.cell().context.codec, state);
		}
		catch (RuntimeException ex) {
			InstanceCallbacks.warn(instance,
					"its state could not be restored after a rollback, so the instance is replaced", ex);
			return false;
		}
	}

	Reversal withState(@Nullable EncodedState state) {
		return new Reversal(state, this.isComplete, this.requiresNewInstance, this.abandoned);
	}

	/**
	 * Return whether the application's object may have changed since this reversal failed
	 * to restore it.
	 * @param current the current state of the object, from {@link #capture}
	 */
	boolean isOutdatedBy(@Nullable Snapshot current) {
		return this.abandoned == null || !this.abandoned.equals(current);
	}

	/**
	 * Return whether the application's object is now free of rolled-back changes. An
	 * incomplete reversal leaves such changes in the object, but later code may have
	 * undone or overwritten all of them.
	 * @param current the current state of the object, from {@link #capture}
	 */
	boolean isSupersededBy(@Nullable Snapshot current, Instance instance) {
		JsonStateSerializer json = instance.cell().type().states().json();
		try {
			return json != null && this.abandoned != null && current != null
					&& json.supersedes(this.state, this.abandoned.state(), current.state());
		}
		catch (RuntimeException ex) {
			InstanceCallbacks.warn(instance, "its state could not be compared with the one before a rollback", ex);
			return false;
		}
	}

	/**
	 * Return the state that the application's object actually has, or {@code null} if it
	 * cannot be serialized.
	 */
	static @Nullable Snapshot capture(Instance instance) {
		try {
			return Snapshot.of(InstanceCallbacks.serializeTarget(instance), Reminders.NONE);
		}
		catch (Throwable ex) {
			InstanceCallbacks.restoreInterrupt(ex);
			return null;
		}
	}

}
