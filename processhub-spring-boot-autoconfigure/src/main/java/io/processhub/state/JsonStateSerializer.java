/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.processhub.process.EarlierState;
import io.processhub.process.StateUpgrade;
import io.processhub.store.StoreCodec;

/**
 * Serializes the state and the start argument of a process type as JSON.
 *
 * @param codec the JSON codec
 * @param stateType the type of the state
 * @param argumentType the class of the argument, or {@code Object} if none is declared
 * @param upgrade converts state with an earlier {@code stateVersion}, or {@code null} if
 * such state is read like the current version
 */
public record JsonStateSerializer(StoreCodec codec, Type stateType, Class<?> argumentType,
		@Nullable StateUpgrade<?> upgrade) {

	/**
	 * Create a serializer without an upgrade for state of earlier versions.
	 */
	public JsonStateSerializer(StoreCodec codec, Type stateType, Class<?> argumentType) {
		this(codec, stateType, argumentType, null);
	}

	/**
	 * Return whether an argument has a supported class, so that it can be read back after
	 * a full cluster restart.
	 */
	public boolean supportsArgument(Object argument) {
		// An exact codec records the class of a value that differs from the declared type
		return (this.argumentType != Object.class || this.codec.isExact()) ? this.argumentType.isInstance(argument)
				: argument instanceof String || argument instanceof Number || argument instanceof Boolean
						|| argument instanceof Collection || argument instanceof Map;
	}

	/**
	 * Serialize a value that is persisted along with the state, and verify that it can be
	 * read back.
	 * @throws RuntimeException if the value cannot be written or read back
	 */
	public byte[] write(Object value, Type type) {
		byte[] json = this.codec.write(value, type);
		check(json, type, true);
		return json;
	}

	public byte[] writeState(Object state) {
		return this.codec.write(state, this.stateType);
	}

	/**
	 * Verify that state can be read back before it is saved, because unreadable state
	 * would otherwise be noticed only after a crash. Does nothing if the codec is
	 * {@linkplain StoreCodec#isExact() exact}, because such a codec checks each value
	 * when it writes it.
	 * @param thoroughly whether to verify as well that no part of the state is lost
	 */
	public void check(byte[] state, boolean thoroughly) {
		check(state, this.stateType, thoroughly);
	}

	private void check(byte[] json, Type type, boolean thoroughly) {
		if (this.codec.isExact()) {
			return;
		}
		Object read = this.codec.read(json, type);
		if (thoroughly && read != null) {
			byte[] again = this.codec.write(read, type);
			if (!Arrays.equals(json, again)) {
				RoundTripCheck.check(this.codec.read(json, Object.class), this.codec.read(again, Object.class));
			}
		}
	}

	/**
	 * Return whether every change that a rolled-back transaction made to the state has
	 * since been undone or overwritten.
	 * @param before the state before the transaction
	 * @param changed the state at the rollback
	 * @param now the current state
	 */
	public boolean supersedes(@Nullable EncodedState before, @Nullable EncodedState changed,
			@Nullable EncodedState now) {
		return RolledBackChanges.areSuperseded(readTree(before), readTree(changed), readTree(now));
	}

	private @Nullable Object readTree(@Nullable EncodedState state) {
		return (state != null) ? this.codec.read(state.bytes(), Object.class) : null;
	}

	/**
	 * Read state with an earlier {@code stateVersion}, using the upgrade if there is one.
	 */
	public @Nullable Object readEarlier(EncodedState state) {
		return (this.upgrade != null) ? this.upgrade.upgrade(new StoredEarlierState(this.codec, state))
				: this.codec.read(state.bytes(), this.stateType);
	}

	/**
	 * Serialize a start argument, and verify that it can be read back after a full
	 * cluster restart.
	 * @param argument an argument of a {@linkplain #supportsArgument(Object) supported}
	 * class
	 */
	public byte[] writeArgument(Object argument) {
		byte[] json = this.codec.write(argument, this.argumentType);
		check(json, this.argumentType, true);
		return json;
	}

	/**
	 * Deserialize a start argument. It is JSON if the node that wrote it keeps processes
	 * of this type in the store, and binary otherwise.
	 * @param json the JSON serializer of the type, or {@code null} if it has none
	 * @param bytes the serialized argument
	 * @param binary reads an argument that is not JSON
	 * @return the argument
	 */
	public static @Nullable Object readArgument(@Nullable JsonStateSerializer json, byte[] bytes,
			Function<byte[], @Nullable Object> binary) {
		return (json != null && SnapshotFormat.encodingOf(bytes) == EncodedState.Encoding.JSON)
				? json.codec.read(bytes, json.argumentType) : binary.apply(bytes);
	}

	/**
	 * The view of the stored state that is passed to a {@link StateUpgrade}.
	 */
	private record StoredEarlierState(StoreCodec codec, EncodedState stored) implements EarlierState {

		@Override
		public int version() {
			return this.stored.version();
		}

		@Override
		public String json() {
			return new String(this.stored.bytes(), StandardCharsets.UTF_8);
		}

		@Override
		public <T> T as(Class<T> type) {
			return Objects.requireNonNull(type.cast(this.codec.read(this.stored.bytes(), type)));
		}

	}

}
