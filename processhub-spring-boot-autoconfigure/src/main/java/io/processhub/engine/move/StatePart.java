/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.util.Arrays;

import org.jspecify.annotations.Nullable;

import io.processhub.state.EncodedState;
import io.processhub.state.Snapshot;
import io.processhub.state.SnapshotFormat;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * One part of a state that is too large for the directory, and is therefore sent directly
 * to the new node of its process.
 *
 * @param id the process id
 * @param token the token of the assignment whose instance will start with the state
 * @param total the size of the whole state
 * @param offset the position of this part in the state
 * @param content the bytes of this part, with the encoding and version of the state
 * @param reminders the rest of the snapshot (everything but the state) in serialized
 * form, or {@code null} unless this is the last part
 */
record StatePart(String id, long token, int total, int offset, EncodedState content, byte @Nullable [] reminders) {

	private static final int MAX_SIZE = 1 << 20;

	static StatePart of(String id, long token, Snapshot snapshot, EncodedState state, int offset) {
		int total = state.bytes().length;
		int end = offset + Math.min(MAX_SIZE, total - offset);
		return new StatePart(id, token, total, offset,
				new EncodedState(state.encoding(), state.version(), Arrays.copyOfRange(state.bytes(), offset, end)),
				(end == total) ? SnapshotFormat.write(snapshot.withState(null)) : null);
	}

	int end() {
		return this.offset + this.content.bytes().length;
	}

	boolean isLast() {
		return end() == this.total;
	}

	void writeTo(WireWriter writer) {
		writer.writeString(this.id).writeLong(this.token).writeInt(this.total).writeInt(this.offset);
		writer.writeByte(this.content.encoding().ordinal()).writeInt(this.content.version());
		writer.writeBytes(this.content.bytes()).writeOptionalBytes(this.reminders);
	}

	static StatePart readFrom(WireReader reader) {
		StatePart part = new StatePart(reader.readString(), reader.readLong(), reader.readInt(), reader.readInt(),
				new EncodedState(reader.readEnum(EncodedState.Encoding.values()), reader.readInt(), reader.readBytes()),
				reader.readOptionalBytes());
		if (part.offset < 0 || part.end() <= part.offset || part.end() > part.total) {
			throw new WireException("A part of a state is empty or exceeds the size of the state");
		}
		return part;
	}

}
