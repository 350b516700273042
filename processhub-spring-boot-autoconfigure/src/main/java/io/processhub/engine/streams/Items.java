/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The message that brings items of a stream. One without any tells how many were sent, so
 * that the subscriber notices a loss.
 *
 * @param first how many items were sent before these
 * @param items the serialized items
 * @param end how the stream ends after them, or {@code null} if it goes on
 */
record Items(long first, List<byte[]> items, @Nullable StreamEnd end) {

	private static final StreamEnd.Kind[] ENDS = StreamEnd.Kind.values();

	WireWriter write(long subscription) {
		int size = 32;
		for (byte[] item : this.items) {
			size += item.length + 4;
		}
		WireWriter writer = Frame.begin(MessageKind.ITEMS, subscription, size);
		writer.writeLong(this.first).writeAll(this.items, WireWriter::writeBytes).writeBoolean(this.end != null);
		if (this.end != null) {
			writer.writeByte(this.end.kind().ordinal()).writeBytes(this.end.failure());
		}
		return writer;
	}

	static Items read(WireReader reader) {
		return new Items(reader.readLong(), reader.readAll(WireReader::readBytes),
				reader.readBoolean() ? new StreamEnd(reader.readEnum(ENDS), reader.readBytes()) : null);
	}

}
