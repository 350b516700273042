/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.WireFields;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.TraceFields;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A request to run processes that the directory has assigned to the receiver, while the
 * sender keeps their old instances as a fallback.
 *
 * @param from the id of the sending node
 * @param trial how long the sender can resume the old instances if the new ones fail
 * @param confirm whether an instance that is still starting at the end of the trial is
 * returned too
 * @param retention how long the directory keeps the handover state in case the new
 * instance is lost
 * @param records the records of the processes
 * @param trace the trace context to propagate
 */
record HandoverRequest(String from, Duration trial, boolean confirm, Duration retention, List<ProcessRecord> records,
		Map<String, String> trace) {

	/**
	 * Derive the token of the assignment that returns a process to its previous node.
	 * @param token the token of the assignment with which the process was handed over
	 */
	static long returnToken(long token) {
		return token ^ 2;
	}

	int size() {
		return 64 + 96 * this.records.size();
	}

	void writeTo(WireWriter writer) {
		writer.writeString(this.from).writeLong(this.trial.toMillis()).writeBoolean(this.confirm);
		writer.writeLong(this.retention.toMillis());
		TraceFields.write(writer.writeAll(this.records, (to, record) -> record.writeTo(to)), this.trace);
	}

	static HandoverRequest readFrom(WireReader reader) {
		return new HandoverRequest(WireFields.readName(reader), Frame.readTimeout(reader), reader.readBoolean(),
				Frame.readTimeout(reader), reader.readAll(ProcessRecord::readFrom), TraceFields.read(reader));
	}

}
