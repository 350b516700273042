/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ResolvableType;
import org.springframework.util.Assert;
import org.springframework.util.ClassUtils;

import io.processhub.cluster.PayloadCodec;
import io.processhub.memory.SizeLimit;
import io.processhub.memory.SizeLimitException;
import io.processhub.store.NamedValues;

/**
 * Converts between the state objects of a process type and their encoded form. All
 * methods run code of the application.
 *
 * @param settings the persistence settings of the type
 * @param codec the codec for values that are not JSON
 */
public record StateSerializer(PersistenceSettings settings, PayloadCodec codec) {

	/**
	 * Encode a state: as JSON if the type is stored or has {@code @ProcessState} fields,
	 * and otherwise with the binary codec that is used for messages.
	 * @throws RuntimeException if the state cannot be serialized or is too large
	 */
	public EncodedState encode(Object state) {
		JsonStateSerializer json = jsonForWriting();
		EncodedState.Encoding encoding = this.settings.isStored() ? EncodedState.Encoding.JSON
				: EncodedState.Encoding.UNSTORED_JSON;
		EncodedState encoded = (json != null)
				? new EncodedState(encoding, this.settings.version(), json.writeState(state)) : encodeAsBinary(state);
		int limit = SizeLimit.current(PayloadCodec.MAX_SIZE);
		if (encoded.bytes().length > limit) {
			throw new SizeLimitException(limit);
		}
		return encoded;
	}

	/**
	 * Convert a state for nodes that do not keep the type in the store. The JSON of
	 * {@code @ProcessState} fields stays as it is, because only JSON preserves unknown
	 * fields.
	 */
	public EncodedState toUnstored(EncodedState state) {
		return isJsonOfFields(state)
				? new EncodedState(EncodedState.Encoding.UNSTORED_JSON, state.version(), state.bytes())
				: encodeAsBinary(decode(state));
	}

	/**
	 * Convert the state from a node that does not keep the type in the store. The JSON of
	 * {@code @ProcessState} fields stays as it is, because only an instance can take the
	 * result of an upgrade.
	 * @param value the decoded state
	 */
	public EncodedState toStored(EncodedState state, Object value) {
		if (isJsonOfFields(state)) {
			return new EncodedState(EncodedState.Encoding.JSON, state.version(), state.bytes());
		}
		JsonStateSerializer json = this.settings.json();
		Assert.state(json == null || !(json.stateType() instanceof NamedValues fields) || fits(value, fields),
				"The state was saved by a HandoverAware process; introduce @ProcessState and STORE in separate deployments");
		EncodedState stored = encode(value);
		verify(stored, true);
		return stored;
	}

	/**
	 * Return whether a state object has named values, or is the value of the only field.
	 */
	private static boolean fits(Object value, NamedValues fields) {
		return value instanceof Map || (fields.types().size() == 1 && ClassUtils
			.isAssignableValue(ResolvableType.forType(fields.types().values().iterator().next()).toClass(), value));
	}

	private boolean isJsonOfFields(EncodedState state) {
		return this.settings.access() != null && state.encoding() != EncodedState.Encoding.BINARY;
	}

	private EncodedState encodeAsBinary(@Nullable Object state) {
		return new EncodedState(EncodedState.Encoding.BINARY, this.settings.version(), this.codec.encode(state));
	}

	/**
	 * Decode a state, and upgrade it if it has an earlier version.
	 * @throws RuntimeException if the state cannot be read or has a later version
	 */
	public @Nullable Object decode(EncodedState state) {
		Assert.state(state.version() <= this.settings.version(),
				() -> "The state was written with stateVersion %d, but this node has version %d"
					.formatted(state.version(), this.settings.version()));
		JsonStateSerializer json = this.settings.json();
		if (json == null || state.encoding() == EncodedState.Encoding.BINARY) {
			return this.codec.decode(state.bytes());
		}
		return (state.version() < this.settings.version()) ? json.readEarlier(state)
				: json.codec().read(state.bytes(), json.stateType());
	}

	/**
	 * Return whether {@link #verify} checks anything. It does not if the state is not
	 * JSON, or if the JSON codec already checks each value when it writes it.
	 */
	public boolean isVerifying() {
		JsonStateSerializer json = jsonForWriting();
		return json != null && !json.codec().isExact();
	}

	/**
	 * Check that a state which was encoded as JSON can be read back.
	 * @param thoroughly whether to check as well that no part of the state is lost
	 * @throws RuntimeException if the check fails
	 */
	public void verify(EncodedState state, boolean thoroughly) {
		JsonStateSerializer json = jsonForWriting();
		if (json != null) {
			json.check(state.bytes(), thoroughly);
		}
	}

	/**
	 * Encode the message of a reminder: as JSON if the type is stored.
	 */
	public ReminderMessage encodeReminderMessage(Object message) {
		return ReminderMessage.of(this.settings.storeSerializer(), this.codec, message);
	}

	private @Nullable JsonStateSerializer jsonForWriting() {
		return (this.settings.access() != null) ? this.settings.json() : this.settings.storeSerializer();
	}

}
