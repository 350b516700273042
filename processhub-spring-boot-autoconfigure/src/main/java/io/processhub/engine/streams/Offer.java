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
 * The answer to the call of a method that streams.
 *
 * @param member the member that the items come from
 * @param window how many items may be on their way to the subscriber, or wait on its node
 */
record Offer(String member, int window) {

	static final int MAX_WINDOW = 256;

	byte[] toBytes() {
		return new WireWriter(48).writeString(this.member).writeInt(this.window).toByteArray();
	}

	static Offer of(@Nullable Object answer) {
		if (!(answer instanceof byte[] bytes)) {
			throw new WireException("The answer does not say where the items come from");
		}
		WireReader reader = new WireReader(bytes);
		return new Offer(reader.readString(), Math.max(1, Math.min(reader.readInt(), MAX_WINDOW)));
	}

}
