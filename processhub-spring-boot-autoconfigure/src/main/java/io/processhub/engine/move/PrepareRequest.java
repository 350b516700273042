/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.Map;

import io.processhub.engine.protocol.Frame;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A request to create instances for processes that are about to move to the receiver.
 *
 * @param limit the timeout for creating the instances
 * @param retention how long a prepared instance is kept until its process arrives
 * @param types the names of the process types, by process id
 */
record PrepareRequest(Duration limit, Duration retention, Map<String, String> types) {

	int size() {
		return 24 + 48 * this.types.size();
	}

	void writeTo(WireWriter writer) {
		writer.writeLong(this.limit.toMillis()).writeLong(this.retention.toMillis()).writeStrings(this.types);
	}

	static PrepareRequest readFrom(WireReader reader) {
		return new PrepareRequest(Frame.readTimeout(reader), Frame.readTimeout(reader), reader.readStrings());
	}

}
