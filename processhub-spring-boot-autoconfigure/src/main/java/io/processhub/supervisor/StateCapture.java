/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;

import io.processhub.MessageSerializationException;
import io.processhub.logging.ErrorText;
import io.processhub.state.EncodedState;
import io.processhub.state.Snapshot;
import io.processhub.state.StateSerializer;
import io.processhub.value.ValueRefusedException;

/**
 * The result of serializing the state of an instance: either a snapshot or a failure.
 *
 * @param snapshot the snapshot, or {@code null} after a failure
 * @param failure the exception, or {@code null} if there is a snapshot
 */
record StateCapture(@Nullable Snapshot snapshot, @Nullable Throwable failure) {

	/**
	 * Serialize the state of an instance. Called by the thread that holds the cell's
	 * {@code Turn}.
	 * @param readBack whether the state is also deserialized, to prove that this works
	 */
	static StateCapture of(Instance instance, boolean readBack) {
		try {
			EncodedState state = InstanceCallbacks.serialize(instance);
			if (readBack && state != null && instance.unknownState() == null) {
				StateSerializer serializer = instance.cell().type().serializer(instance.cell().context.codec);
				if (serializer.isVerifying()) {
					serializer.verify(state, true);
				}
				else {
					serializer.decode(state);
				}
			}
			return new StateCapture(instance.cell().persistence().snapshot(state), null);
		}
		catch (Throwable ex) {
			InstanceCallbacks.restoreInterrupt(ex);
			return new StateCapture(null, ex);
		}
	}

	/**
	 * Return why there is no snapshot.
	 */
	String reason() {
		Assert.state(this.failure != null, "The state has been serialized");
		return reason(this.failure);
	}

	/**
	 * Return the exception with which a message fails if the state cannot be serialized.
	 */
	static MessageSerializationException toException(Instance instance, Throwable failure) {
		SupervisorContext context = instance.cell().context;
		return new MessageSerializationException(context.hub, instance.id(),
				context.describe(instance.id(), "its state cannot be copied: " + reason(failure)), failure);
	}

	/**
	 * Describe a failure, including the path of the offending value and the remedy if the
	 * codec has provided them.
	 */
	static String reason(Throwable failure) {
		try {
			ValueRefusedException refusal = ValueRefusedException.find(failure);
			return (refusal != null) ? refusal.getMessage() : ErrorText.of(failure);
		}
		catch (RuntimeException | Error ex) {
			// Fall back to the plain text, because an application's exception may itself
			// throw from getCause()
			return ErrorText.of(failure);
		}
	}

}
