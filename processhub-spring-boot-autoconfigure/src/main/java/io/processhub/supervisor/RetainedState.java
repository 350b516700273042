/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.PayloadCodec;
import io.processhub.logging.ErrorText;
import io.processhub.process.HandoverAware;
import io.processhub.state.EncodedState;
import io.processhub.state.StateSerializer;
import io.processhub.state.UnreadableStateException;
import io.processhub.supervisor.definition.ProcessType;

/**
 * A state that cannot be serialized, and is passed by reference to the next instance of
 * its process on this node.
 *
 * @param value the state object of the previous instance, or the {@link EncodedState} of
 * an oversized state that was handed over
 * @param reason why the state cannot be serialized
 */
record RetainedState(Object value, String reason) {

	/**
	 * Export the state of an instance that ends.
	 * @return the state, or {@code null} if the instance fails to export it
	 */
	static @Nullable RetainedState of(Instance instance, String reason) {
		try {
			Object state = InstanceCallbacks.state(instance);
			return (state != null) ? new RetainedState(state, reason) : null;
		}
		catch (Throwable ex) {
			// Ignore this failure, because the caller reports the loss of the state with
			// the original serialization failure
			InstanceCallbacks.restoreInterrupt(ex);
			return null;
		}
	}

	EncodedState encode(StateSerializer serializer) {
		return (this.value instanceof EncodedState encoded) ? encoded : serializer.encode(this.value);
	}

	@SuppressWarnings("unchecked")
	<S> void restore(HandoverAware<S> target, ProcessType type, PayloadCodec codec) {
		if (this.value instanceof EncodedState encoded) {
			InstanceCallbacks.restore(target, type, codec, encoded);
			return;
		}
		try {
			target.restoreState((S) this.value);
		}
		catch (RuntimeException | LinkageError ex) {
			throw new UnreadableStateException(ErrorText.of(ex), ex);
		}
	}

}
