/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A command to one slot, which either changes its records or queries them.
 */
public sealed interface SlotCommand {

	/**
	 * Return whether the sender's view of the directory is valid in this cluster. If the
	 * member id in the command is not a current member, the sender comes from the other
	 * side of a network partition. Its epochs and revisions are then meaningless here,
	 * and the command must not be executed.
	 * @param members tests whether an id belongs to a current member
	 */
	default boolean isFromCurrentMember(Predicate<String> members) {
		return true;
	}

	byte[] toBytes();

	/**
	 * Return whether the command is read-only.
	 */
	default boolean isQuery() {
		return !(this instanceof Change) && !(this instanceof Rejoin);
	}

	/**
	 * Execute operations in the given order.
	 *
	 * @param knownRevision the highest revision of the slot that the sender knows. A slot
	 * with a lower revision has lost data
	 * @param memberId the member id that the sender had when it loaded the directory, or
	 * an empty string to skip the membership check
	 * @param operations the operations
	 */
	record Change(long knownRevision, String memberId, List<SlotOperation> operations) implements SlotCommand {

		/**
		 * Create a change that skips the membership check.
		 */
		public Change(long knownRevision, List<SlotOperation> operations) {
			this(knownRevision, "", operations);
		}

		@Override
		public boolean isFromCurrentMember(Predicate<String> members) {
			return this.memberId.isEmpty() || members.test(this.memberId);
		}

		@Override
		public byte[] toBytes() {
			WireWriter writer = new WireWriter(32 + 64 * this.operations.size()).writeByte(0)
				.writeLong(this.knownRevision);
			writer.writeString(this.memberId).writeAll(this.operations, (to, operation) -> operation.writeTo(to));
			return writer.toByteArray();
		}

	}

	/**
	 * Merge the data of a node that rejoins after a network partition into the slot, as
	 * {@link Slot#merge} does for a whole slot. The node sends the processes that it
	 * runs, and those that were removed on its side of the partition. The slot raises its
	 * revision above all revisions of that side.
	 *
	 * @param knownRevision the highest revision of the slot that the node has seen on its
	 * side
	 * @param memberId the current member id of the node
	 * @param records the records of the processes that run on the node
	 * @param removed the removed incarnations, by process id
	 * @param authoritative the ids of the records that replace those of the slot, because
	 * the side of the node has had the quorum
	 */
	record Rejoin(long knownRevision, String memberId, List<ProcessRecord> records, Map<String, Long> removed,
			List<String> authoritative) implements SlotCommand {

		/**
		 * Create a command without authoritative records.
		 */
		public Rejoin(long knownRevision, String memberId, List<ProcessRecord> records, Map<String, Long> removed) {
			this(knownRevision, memberId, records, removed, List.of());
		}

		@Override
		public boolean isFromCurrentMember(Predicate<String> members) {
			return members.test(this.memberId);
		}

		@Override
		public byte[] toBytes() {
			WireWriter writer = new WireWriter(64 + 64 * this.records.size()).writeByte(5)
				.writeLong(this.knownRevision);
			writer.writeString(this.memberId).writeAll(this.records, (to, record) -> record.writeTo(to));
			writer.writeAll(this.removed.entrySet(),
					(to, removal) -> to.writeString(removal.getKey()).writeLong(removal.getValue()));
			writer.writeAll(this.authoritative, WireWriter::writeString);
			return writer.toByteArray();
		}

	}

	/**
	 * Query only the revision of the slot and its digest, which is a checksum of its
	 * records.
	 */
	record Digest() implements SlotCommand {

		@Override
		public byte[] toBytes() {
			return new byte[] { 1 };
		}

	}

	/**
	 * Query all records.
	 */
	record ReadAll() implements SlotCommand {

		@Override
		public byte[] toBytes() {
			return new byte[] { 2 };
		}

	}

	/**
	 * Query the records of the given processes, including their replicas.
	 *
	 * @param ids the process ids
	 */
	record Read(Collection<String> ids) implements SlotCommand {

		@Override
		public byte[] toBytes() {
			return new WireWriter(32 * this.ids.size()).writeByte(3)
				.writeAll(this.ids, WireWriter::writeString)
				.toByteArray();
		}

	}

	/**
	 * Query the records of the given processes, together with the latest checkpoints of
	 * those that are about to start.
	 *
	 * @param ids the process ids
	 * @param starting the ids of the processes that are about to start. Their records are
	 * returned with the latest checkpoint as handover state, unless they already have
	 * handover state
	 */
	record ReadWithCheckpoints(Collection<String> ids, Collection<String> starting) implements SlotCommand {

		@Override
		public byte[] toBytes() {
			return new WireWriter(64 * this.ids.size()).writeByte(3)
				.writeAll(this.ids, WireWriter::writeString)
				.writeAll(this.starting, WireWriter::writeString)
				.toByteArray();
		}

	}

	/**
	 * Query the records that should be running but are not assigned to a live node.
	 *
	 * @param nodes the ids of the live nodes
	 */
	record ReadOrphans(Set<String> nodes) implements SlotCommand {

		@Override
		public byte[] toBytes() {
			return new WireWriter(32 * this.nodes.size()).writeByte(4)
				.writeAll(this.nodes, WireWriter::writeString)
				.toByteArray();
		}

	}

	/**
	 * Query which incarnations of a process were removed. The reply has one outcome for
	 * each incarnation, which is successful if it was removed.
	 *
	 * @param id the process id
	 * @param incarnations the incarnations
	 */
	record ReadRemoved(String id, List<Long> incarnations) implements SlotCommand {

		@Override
		public byte[] toBytes() {
			return new WireWriter(64).writeByte(6)
				.writeString(this.id)
				.writeAll(this.incarnations, WireWriter::writeLong)
				.toByteArray();
		}

	}

	static SlotCommand fromBytes(byte[] bytes) {
		WireReader reader = new WireReader(bytes);
		int kind = reader.readByte();
		return switch (kind) {
			case 0 -> new Change(WireFields.readRevision(reader), reader.readString(),
					reader.readAll(SlotOperation::readFrom));
			case 1 -> new Digest();
			case 2 -> new ReadAll();
			case 3 -> readRecordQuery(reader);
			case 4 -> new ReadOrphans(Set.copyOf(reader.readAll(WireReader::readString)));
			case 5 -> new Rejoin(WireFields.readRevision(reader), reader.readString(),
					reader.readAll(ProcessRecord::readFrom), readRemoved(reader), reader.readAll(WireFields::readId));
			case 6 -> new ReadRemoved(WireFields.readProcess(reader), reader.readAll(WireReader::readLong));
			default -> throw new WireException("Unknown slot command " + kind);
		};
	}

	private static SlotCommand readRecordQuery(WireReader reader) {
		List<String> ids = reader.readAll(WireReader::readString);
		return (reader.remaining() > 0) ? new ReadWithCheckpoints(ids, reader.readAll(WireReader::readString))
				: new Read(ids);
	}

	private static Map<String, Long> readRemoved(WireReader reader) {
		Map<String, Long> removed = new LinkedHashMap<>();
		reader.readAll((from) -> Map.entry(WireFields.readId(from), from.readLong()))
			.forEach((removal) -> removed.put(removal.getKey(), removal.getValue()));
		return removed;
	}

}
