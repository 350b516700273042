/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.WireFields;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A command to the register of one process on one node. Every command is idempotent.
 *
 * @param kind the kind of command
 * @param id the process id
 * @param term the term of the sender
 * @param holders the holder set to publish, or {@code null}
 * @param copy the copy to write, the header of the copy to read, or {@code null}
 */
record RegisterCommand(Kind kind, String id, long term, @Nullable HolderSet holders, @Nullable StateCopy copy) {

	private static final Kind[] KINDS = Kind.values();

	private static final int OVERHEAD = 64;

	static RegisterCommand prepare(String id, long term) {
		return new RegisterCommand(Kind.PREPARE, id, term, null, null);
	}

	static RegisterCommand read(String id, long term, StateCopy header) {
		return new RegisterCommand(Kind.READ, id, term, null, header);
	}

	static RegisterCommand write(String id, StateCopy copy) {
		return new RegisterCommand(Kind.WRITE, id, copy.term(), null, copy);
	}

	static RegisterCommand confirm(String id, long term) {
		return new RegisterCommand(Kind.CONFIRM, id, term, null, null);
	}

	static RegisterCommand publish(String id, HolderSet holders) {
		return new RegisterCommand(Kind.PUBLISH, id, holders.term(), holders, null);
	}

	static RegisterCommand delete(String id, long term) {
		return new RegisterCommand(Kind.DELETE, id, term, null, null);
	}

	/**
	 * Return the approximate number of bytes that the command and its reply transfer.
	 */
	int weight() {
		return OVERHEAD + this.id.length() + ((this.copy != null) ? this.copy.size() : 0);
	}

	private void writeTo(WireWriter writer) {
		writer.writeByte(this.kind.ordinal()).writeString(this.id).writeLong(this.term);
		if (this.holders != null) {
			this.holders.writeTo(writer);
		}
		if (this.copy != null) {
			this.copy.writeTo(writer);
		}
	}

	static void writeAll(WireWriter writer, List<RegisterCommand> commands) {
		writer.writeAll(commands, (to, command) -> command.writeTo(to));
	}

	static List<RegisterCommand> readAll(WireReader reader) {
		return reader.readAll(RegisterCommand::readFrom);
	}

	private static RegisterCommand readFrom(WireReader reader) {
		Kind kind = reader.readEnum(KINDS);
		return new RegisterCommand(kind, WireFields.readProcess(reader), WireFields.readEpoch(reader),
				(kind == Kind.PUBLISH) ? HolderSet.readFrom(reader) : null,
				(kind == Kind.READ || kind == Kind.WRITE) ? StateCopy.readFrom(reader) : null);
	}

	enum Kind {

		/**
		 * Promise to reject commands with a lower term, and return the known holder set
		 * and the version of the local copy (its header, without the state itself).
		 */
		PREPARE,

		/** Return the local copy of the state. */
		READ,

		/** Store a copy of the state, unless the node has a newer one. */
		WRITE,

		/**
		 * Check that the node has not promised a higher term, which would mean that the
		 * register is being acquired again.
		 */
		CONFIRM,

		/** Store the holder set. */
		PUBLISH,

		/** Delete the register, unless it has a newer holder set. */
		DELETE

	}

}
