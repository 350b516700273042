/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor.state;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The state of a process with the calls that are counted in it, and its reminders.
 *
 * @param state the serialized state, or {@code null} if there is none
 * @param calls the serialized calls and reminders, or {@code null} if there are none
 * @param messages the durable messages to commit with it, which are no part of its bytes
 * @since 0.1.0
 */
public record Checkpoint(byte @Nullable [] state, byte @Nullable [] calls, List<UnsavedMessage> messages) {

	/**
	 * No serialized value begins like this.
	 */
	private static final int FORMAT = 0xB1;

	/**
	 * Neither calls nor reminders.
	 */
	private static final byte[] NO_CALLS = { 0, 0 };

	public Checkpoint(byte @Nullable [] state, byte @Nullable [] calls) {
		this(state, calls, List.of());
	}

	public Checkpoint with(List<UnsavedMessage> messages) {
		return messages.isEmpty() ? this : new Checkpoint(this.state, this.calls, messages);
	}

	public static Checkpoint of(byte @Nullable [] state, HandledCalls calls, Reminders reminders) {
		return new Checkpoint(state, calls.toBytes(reminders));
	}

	/**
	 * Return when the first reminder of the process is due, by the wall clock.
	 * @return the time, or {@code null} if there are no reminders
	 */
	public @Nullable Instant wakeAt() {
		return Reminders.of(this.calls).due();
	}

	/**
	 * Return both together. Without calls, that is nothing but the state, as nodes of
	 * every version know it.
	 * @return the bytes, or {@code null} if there is neither
	 */
	public byte @Nullable [] toBytes() {
		if (this.calls == null) {
			return this.state;
		}
		int size = this.calls.length + ((this.state != null) ? this.state.length : 0);
		return new WireWriter(size + 12).writeByte(FORMAT)
			.writeBytes(this.calls)
			.writeOptionalBytes(this.state)
			.toByteArray();
	}

	/**
	 * Return both together, with the remark that the store has them. Nodes that do not
	 * need to know read them as without it.
	 */
	public byte[] toStoredBytes() {
		int size = ((this.calls != null) ? this.calls.length : 0) + ((this.state != null) ? this.state.length : 0);
		return new WireWriter(size + 16).writeByte(FORMAT)
			.writeBytes((this.calls != null) ? this.calls : NO_CALLS)
			.writeOptionalBytes(this.state)
			.writeBoolean(true)
			.toByteArray();
	}

	/**
	 * Return whether the store has a state, or a later one.
	 * @param bytes the state with its calls, or {@code null}
	 * @return whether its node said so
	 */
	public static boolean isStored(byte @Nullable [] bytes) {
		if (bytes == null || bytes.length == 0 || (bytes[0] & 0xFF) != FORMAT) {
			return false;
		}
		WireReader reader = new WireReader(bytes);
		reader.readByte();
		reader.readBytes();
		reader.readOptionalBytes();
		return reader.remaining() > 0 && reader.readBoolean();
	}

	/**
	 * Read both.
	 * @param bytes what {@link #toBytes} has returned
	 * @return the state
	 */
	public static Checkpoint of(byte @Nullable [] bytes) {
		if (bytes == null || bytes.length == 0 || (bytes[0] & 0xFF) != FORMAT) {
			return new Checkpoint(bytes, (byte[]) null);
		}
		WireReader reader = new WireReader(bytes);
		reader.readByte();
		byte[] calls = reader.readBytes();
		return new Checkpoint(reader.readOptionalBytes(), calls);
	}

}
