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
 * The message that carries items of a stream. A message without items reports how many
 * items have been sent, so that the subscriber can detect a loss.
 *
 * @param first the number of items that were sent before these, or -1 if the sender does
 * not know the subscription
 * @param items the serialized items
 * @param end how the stream ends after these items, or {@code null} if it continues
 */
record ItemBatch(long first, List<byte[]> items, @Nullable StreamEnd end) {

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

	static ItemBatch read(WireReader reader) {
		return new ItemBatch(reader.readLong(), reader.readAll(WireReader::readBytes),
				reader.readBoolean() ? new StreamEnd(reader.readEnum(ENDS), reader.readBytes()) : null);
	}

}
