/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.util.HashSet;
import java.util.Set;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The attempts of one queue on one node.
 *
 * @param ticket authorizes the next {@link GrantRequest}
 * @param free the number of further tasks that the node would accept
 * @param running the number of attempts that count towards the concurrency
 * @param starting whether one of these attempts has yet to begin
 * @param unfinished the ids of the tasks that are running or whose result is being stored
 * @param nodes the number of nodes in the view of the reporting node
 */
record WorkerReport(long ticket, int free, int running, boolean starting, Set<Long> unfinished, int nodes) {

	static final WorkerReport NONE = new WorkerReport(0, 0, 0, false, Set.of(), 0);

	void writeTo(WireWriter writer) {
		writer.writeLong(this.ticket).writeInt(this.free).writeInt(this.running).writeBoolean(this.starting);
		writer.writeAll(this.unfinished, WireWriter::writeLong).writeInt(this.nodes);
	}

	static WorkerReport readFrom(WireReader reader) {
		return new WorkerReport(reader.readLong(), reader.readInt(), reader.readInt(), reader.readBoolean(),
				new HashSet<>(reader.readAll(WireReader::readLong)), reader.readInt());
	}
}
