/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;

import io.processhub.directory.WireFields;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The nodes that hold a copy of the state of a process. The set is valid until one with a
 * higher term is published.
 *
 * @param term the term (Paxos ballot number) in which the set was published
 * @param type the name of the process type
 * @param holders the node ids, beginning with the node that replaces lost holders
 * @param incarnations the most recent incarnations (starts of the process id) that have
 * used the state, oldest first. There is more than one if a process was started again
 * without having been stopped
 * @param epoch the highest epoch under which an instance has acquired the state
 */
record HolderSet(long term, String type, List<String> holders, List<Long> incarnations, long epoch) {

	long lastIncarnation() {
		return this.incarnations.getLast();
	}

	void writeTo(WireWriter writer) {
		writer.writeLong(this.term).writeString(this.type);
		writer.writeAll(this.holders, WireWriter::writeString).writeAll(this.incarnations, WireWriter::writeLong);
		writer.writeLong(this.epoch);
	}

	static HolderSet readFrom(WireReader reader) {
		HolderSet set = new HolderSet(WireFields.readEpoch(reader), WireFields.readName(reader),
				List.copyOf(reader.readAll(WireFields::readName)), List.copyOf(reader.readAll(WireReader::readLong)),
				WireFields.readRevision(reader));
		if (set.holders.isEmpty() || set.incarnations.isEmpty()) {
			throw new WireException("A holder set must have a holder and an incarnation");
		}
		return set;
	}

}
