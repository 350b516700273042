/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.state;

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
 * How the states and arguments of a process type are stored.
 *
 * @param codec turns them into JSON
 * @param stateType the type of the state
 * @param argumentType the class of the argument, or {@code Object} for text, numbers,
 * lists and maps
 * @param upgrade reads the states of earlier versions of the class, or {@code null} if
 * they are read like others
 * @since 0.1.0
 */
public record StateForm(StoreCodec codec, Type stateType, Class<?> argumentType, @Nullable StateUpgrade<?> upgrade) {

	/**
	 * Create a form whose states of earlier versions are read like others.
	 * @param codec turns them into JSON
	 * @param stateType the type of the state
	 * @param argumentType the class of the argument
	 */
	public StateForm(StoreCodec codec, Type stateType, Class<?> argumentType) {
		this(codec, stateType, argumentType, null);
	}

	/**
	 * Return whether an argument can be read again after all nodes were down.
	 * @param argument the argument
	 * @return whether its class is known
	 */
	public boolean takes(Object argument) {
		return (this.argumentType != Object.class) ? this.argumentType.isInstance(argument)
				: argument instanceof String || argument instanceof Number || argument instanceof Boolean
						|| argument instanceof Collection || argument instanceof Map;
	}

	/**
	 * Write a value that is kept with a state. It is read at once, as an argument is.
	 * @param type its class
	 * @return the JSON
	 * @throws RuntimeException if it cannot be written, or not be read again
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
	 * Read a state that is about to be saved, for after a crash it would be too late to
	 * learn that this is impossible.
	 * @param closely whether to find out as well if something of it would be lost
	 */
	public void check(byte[] state, boolean closely) {
		check(state, this.stateType, closely);
	}

	private void check(byte[] json, Type type, boolean closely) {
		Object read = this.codec.read(json, type);
		if (closely && read != null) {
			byte[] again = this.codec.write(read, type);
			if (!Arrays.equals(json, again)) {
				LostParts.check(this.codec.read(json, Object.class), this.codec.read(again, Object.class));
			}
		}
	}

	/**
	 * Read a state of an earlier version of the class.
	 */
	public @Nullable Object readEarlier(VersionedState state) {
		return (this.upgrade != null) ? this.upgrade.upgrade(new StoredEarlier(this.codec, state))
				: this.codec.read(state.state(), this.stateType);
	}

	/**
	 * Write an argument. It is read at once, for when all nodes were down it would be too
	 * late to learn that this is impossible.
	 * @param argument the argument, which this form {@linkplain #takes(Object) takes}
	 * @return its JSON
	 */
	public byte[] writeArgument(Object argument) {
		byte[] json = this.codec.write(argument, this.argumentType);
		check(json, this.argumentType, true);
		return json;
	}

	/**
	 * Read a value that is JSON if its type was stored on the node that it comes from.
	 * @param form how the type is stored, or {@code null}
	 * @param bytes the serialized value
	 * @param type returns the type of the value
	 * @param otherwise reads any other serialized value
	 * @return the value
	 */
	public static @Nullable Object read(@Nullable StateForm form, byte[] bytes, Function<StateForm, Type> type,
			Function<byte[], @Nullable Object> otherwise) {
		return (form != null && isJson(bytes)) ? form.codec.read(bytes, type.apply(form)) : otherwise.apply(bytes);
	}

	public static boolean isJson(byte[] bytes) {
		return bytes.length > 0 && bytes[0] >= ' ';
	}

	/**
	 * What an upgrade gets to see.
	 */
	private record StoredEarlier(StoreCodec codec, VersionedState stored) implements EarlierState {

		@Override
		public int version() {
			return this.stored.version();
		}

		@Override
		public String json() {
			return new String(this.stored.state(), StandardCharsets.UTF_8);
		}

		@Override
		public <T> T as(Class<T> type) {
			return Objects.requireNonNull(type.cast(this.codec.read(this.stored.state(), type)));
		}

	}

}
