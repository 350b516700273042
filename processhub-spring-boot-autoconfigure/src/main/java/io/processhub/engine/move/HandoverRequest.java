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
 * @param trial the trial period: a process whose new instance fails during this time is
 * returned to the sender, which resumes the old instance
 * @param confirm whether a process is also returned to the sender if its new instance is
 * still starting at the end of the trial period
 * @param retention how long the directory keeps the state that was handed over, in case
 * the new instance is lost
 * @param records the records of the processes
 * @param trace the trace context to propagate
 */
record HandoverRequest(String from, Duration trial, boolean confirm, Duration retention, List<ProcessRecord> records,
		Map<String, String> trace) {

	/**
	 * Return the token with which the target of a failed move assigns a process back to
	 * the sender. Both nodes derive it from the token of the move, so the sender can
	 * recognize the returned process and resume its old instance.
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
