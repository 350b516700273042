/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.WireFields;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * One version of the replicated state of a process.
 *
 * @param term the term (the Paxos ballot number) in which the copy was written
 * @param session identifies the {@code StateLease}, and thus the activation, that
 * produced the state. It stays the same when the state is copied to other nodes
 * @param sequence increases with each write of the same session
 * @param size the size of the state in bytes
 * @param state the serialized state, or {@code null} if there is none or this is only a
 * {@linkplain #header() header}
 */
record StateCopy(long term, long session, long sequence, int size, byte @Nullable [] state) {

	static StateCopy of(long term, long session, long sequence, byte @Nullable [] state) {
		return new StateCopy(term, session, sequence, (state != null) ? state.length : 0, state);
	}

	StateCopy header() {
		return new StateCopy(this.term, this.session, this.sequence, this.size, null);
	}

	StateCopy withTerm(long term) {
		return new StateCopy(term, this.session, this.sequence, this.size, this.state);
	}

	boolean isNewerThan(@Nullable StateCopy other) {
		return other == null || this.term > other.term || (this.term == other.term && this.sequence > other.sequence);
	}

	void writeTo(WireWriter writer) {
		writer.writeLong(this.term).writeLong(this.session).writeLong(this.sequence);
		writer.writeInt(this.size).writeOptionalBytes(this.state);
	}

	static StateCopy readFrom(WireReader reader) {
		return new StateCopy(WireFields.readEpoch(reader), reader.readLong(), WireFields.readRevision(reader),
				WireFields.readNumber(reader), reader.readOptionalBytes());
	}

}
