/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.List;

import org.jspecify.annotations.Nullable;

import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The reply of a slot to a command.
 *
 * @param revision the revision of the slot
 * @param incompleteUpToRevision the revision up to which the slot may lack records
 * because it has lost data, or 0 if it has never lost any
 * @param digest the digest of the slot's records
 * @param outcomes the outcome of each operation, in the order of the command; empty for a
 * query of records
 * @param records the queried records
 */
public record SlotReply(long revision, long incompleteUpToRevision, long digest, List<Outcome> outcomes,
		List<ProcessRecord> records) {

	public byte[] toBytes() {
		WireWriter writer = new WireWriter(64 + 24 * this.outcomes.size() + 64 * this.records.size());
		writer.writeLong(this.revision).writeLong(this.incompleteUpToRevision).writeLong(this.digest);
		writer.writeAll(this.outcomes, (to, outcome) -> outcome.writeTo(to));
		writer.writeAll(this.records, (to, record) -> record.writeTo(to));
		return writer.toByteArray();
	}

	public static SlotReply fromBytes(byte[] bytes) {
		WireReader reader = new WireReader(bytes);
		return new SlotReply(WireFields.readRevision(reader), WireFields.readRevision(reader), reader.readLong(),
				reader.readAll(Outcome::readFrom), reader.readAll(ProcessRecord::readFrom));
	}

	/**
	 * The outcome of one operation.
	 *
	 * @param done whether the operation succeeded
	 * @param epoch the epoch of the record after the operation
	 * @param revision the revision of the record after the operation, or 0 if it is
	 * unknown
	 * @param handover the state that the newly assigned instance starts with, or
	 * {@code null} if there is none
	 * @param present the conflicting record if the operation was refused, the removed
	 * record after a removal, or the new version of a changed record; otherwise
	 * {@code null}
	 */
	public record Outcome(boolean done, long epoch, long revision, byte @Nullable [] handover,
			@Nullable ProcessRecord present) {

		void writeTo(WireWriter writer) {
			writer.writeBoolean(this.done).writeLong(this.epoch).writeLong(this.revision);
			writer.writeOptionalBytes(this.handover);
			writer.writeBoolean(this.present != null);
			if (this.present != null) {
				this.present.writeTo(writer);
			}
		}

		static Outcome readFrom(WireReader reader) {
			return new Outcome(reader.readBoolean(), WireFields.readRevision(reader), WireFields.readRevision(reader),
					reader.readOptionalBytes(), reader.readBoolean() ? ProcessRecord.readFrom(reader) : null);
		}

	}

}
