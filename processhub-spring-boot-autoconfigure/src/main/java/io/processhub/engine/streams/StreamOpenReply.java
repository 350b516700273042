/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The reply to the call of a streaming method.
 *
 * @param member the member that sends the items
 * @param window the maximum number of items that may be in flight or queued on the
 * subscriber's node
 */
record StreamOpenReply(String member, int window) {

	static final int MAX_WINDOW = 256;

	byte[] toBytes() {
		return new WireWriter(48).writeString(this.member).writeInt(this.window).toByteArray();
	}

	static StreamOpenReply of(@Nullable Object reply) {
		if (!(reply instanceof byte[] bytes)) {
			throw new WireException(
					"The reply of a streaming method does not identify the member that sends the items");
		}
		WireReader reader = new WireReader(bytes);
		return new StreamOpenReply(reader.readString(), Math.max(1, Math.min(reader.readInt(), MAX_WINDOW)));
	}

}
