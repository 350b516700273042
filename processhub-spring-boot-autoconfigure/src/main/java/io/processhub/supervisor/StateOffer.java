/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import io.processhub.cluster.PayloadCodec;
import io.processhub.process.ConflictAware;
import io.processhub.state.EncodedState;
import io.processhub.state.SnapshotFormat;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.wire.WireException;

/**
 * A message that asks a process to merge the state of another of its instances after a
 * network partition. The message can be retried, because the process recognizes a
 * repetition. It only has fields that every codec can serialize.
 *
 * @param id the id of the merge, which is negative
 * @param state the serialized state
 */
public record StateOffer(long id, byte[] state) {

	OtherState decode(ProcessType type, PayloadCodec codec) {
		EncodedState encoded = SnapshotFormat.read(this.state).state();
		Object value = (encoded != null) ? type.serializer(codec).decode(encoded) : null;
		if (value == null) {
			throw new WireException("State offer contains no state");
		}
		return new OtherState(value, this.id);
	}

	/**
	 * The deserialized form of the message.
	 *
	 * @param value the state to merge
	 * @param id the id of the merge
	 */
	record OtherState(Object value, long id) {

		static final MessageHandler HANDLER = new MessageHandler((instance, message, context) -> {
			if (!(instance instanceof ConflictAware<?> aware)) {
				throw new IllegalStateException("Process '%s' of type '%s' is not ConflictAware on this node"
					.formatted(context.id(), context.type()));
			}
			merge(aware, ((OtherState) message).value());
			return null;
		});

		@SuppressWarnings("unchecked")
		private static <S> void merge(ConflictAware<S> aware, Object other) {
			aware.mergeState((S) other);
		}

	}

}
