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
 * The reply of one node to a {@link RegisterCommand}.
 *
 * @param accepted whether the command was carried out
 * @param promised the highest term that the node has promised
 * @param holders the holder set that the node knows, if the command asks for it
 * @param copy the copy that the node holds, if the command asks for it
 */
record RegisterReply(boolean accepted, long promised, @Nullable HolderSet holders, @Nullable StateCopy copy) {

	static RegisterReply of(boolean accepted, long promised) {
		return new RegisterReply(accepted, promised, null, null);
	}

	private void writeTo(WireWriter writer) {
		writer.writeBoolean(this.accepted).writeLong(this.promised).writeBoolean(this.holders != null);
		if (this.holders != null) {
			this.holders.writeTo(writer);
		}
		writer.writeBoolean(this.copy != null);
		if (this.copy != null) {
			this.copy.writeTo(writer);
		}
	}

	static void writeAll(WireWriter writer, List<RegisterReply> replies) {
		writer.writeAll(replies, (to, reply) -> reply.writeTo(to));
	}

	static List<RegisterReply> readAll(WireReader reader) {
		return reader.readAll(RegisterReply::readFrom);
	}

	private static RegisterReply readFrom(WireReader reader) {
		return new RegisterReply(reader.readBoolean(), WireFields.readRevision(reader),
				reader.readBoolean() ? HolderSet.readFrom(reader) : null,
				reader.readBoolean() ? StateCopy.readFrom(reader) : null);
	}

}
