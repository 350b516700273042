/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessState;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * An atomic change to the record of one process. An operation either succeeds or has no
 * effect. An operation that carries a request token is idempotent: a retry with the same
 * token succeeds again.
 */
public sealed interface SlotOperation {

	/**
	 * Return the id of the record, which is a process id or a {@link ReplicaId}.
	 */
	String id();

	void writeTo(WireWriter writer);

	/**
	 * Create the record of a new process. Succeeds if the id has no record, or if the
	 * existing record belongs to a permanently failed process. Fails if the request was
	 * {@linkplain MarkRemoved#superseded superseded} by a process that has been stopped,
	 * or if the process that the request has created has been removed.
	 *
	 * @param spec the spec of the process
	 * @param node the node that the process is assigned to
	 * @param token identifies the request, and becomes the incarnation of the process
	 */
	record Claim(StoredSpec spec, String node, long token) implements SlotOperation {

		@Override
		public String id() {
			return this.spec.id();
		}

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(0);
			this.spec.writeTo(writer);
			writer.writeString(this.node).writeLong(this.token);
		}

	}

	/**
	 * Assign a process to a node under a new epoch. Succeeds if the record has the
	 * expected epoch and has not permanently failed.
	 *
	 * @param id the id of the process or of a replica
	 * @param expectedEpoch the epoch of the assignment to replace
	 * @param node the node to assign to
	 * @param token identifies the request
	 * @param handover the state for the next instance, or {@code null} to keep the
	 * existing handover state
	 * @param replacedReplica the id of the additional replica on that node that the first
	 * instance replaces, and whose record is dropped, or {@code null}
	 */
	record Assign(String id, long expectedEpoch, String node, long token, byte @Nullable [] handover,
			@Nullable String replacedReplica) implements SlotOperation {

		/**
		 * Create an assignment to a node that has no replica of the process.
		 */
		public Assign(String id, long expectedEpoch, String node, long token, byte @Nullable [] handover) {
			this(id, expectedEpoch, node, token, handover, null);
		}

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(1);
			writer.writeString(this.id).writeLong(this.expectedEpoch).writeString(this.node).writeLong(this.token);
			writer.writeOptionalBytes(this.handover).writeOptionalString(this.replacedReplica);
		}

	}

	/**
	 * Create the record of an additional replica. Succeeds if the process exists and has
	 * not permanently failed, and the replica does not exist yet.
	 *
	 * @param id the id of the replica
	 * @param incarnation the incarnation that the process must have
	 * @param node the node that the replica is assigned to
	 * @param token identifies the request
	 */
	record Replicate(String id, long incarnation, String node, long token) implements SlotOperation {

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(10);
			writer.writeString(this.id).writeLong(this.incarnation).writeString(this.node).writeLong(this.token);
		}

	}

	/**
	 * Remove the record of a process and add a tombstone. Succeeds if the record exists
	 * and has the expected epoch.
	 *
	 * @param id the process id
	 * @param expectedEpoch the epoch of the assignment, or 0 for any
	 */
	record Remove(String id, long expectedEpoch) implements SlotOperation {

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(2);
			writer.writeString(this.id).writeLong(this.expectedEpoch);
		}

	}

	/**
	 * Drop the record of a process that failed to start on its node, or of a replica that
	 * is not needed. Succeeds if the record exists and has the expected epoch. No
	 * tombstone is added, because the same start request may also have been executed on
	 * the other side of a network partition, where it remains valid.
	 *
	 * @param id the id of the process or of a replica
	 * @param expectedEpoch the epoch of the assignment
	 */
	record Abandon(String id, long expectedEpoch) implements SlotOperation {

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(9);
			writer.writeString(this.id).writeLong(this.expectedEpoch);
		}

	}

	/**
	 * Remove the record of a specific incarnation and add a tombstone. Succeeds if the
	 * record exists and was created by the given request.
	 *
	 * @param id the process id
	 * @param token the token of the request that started the process
	 */
	record RemoveIncarnation(String id, long token) implements SlotOperation {

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(8);
			writer.writeString(this.id).writeLong(this.token);
		}

	}

	/**
	 * Update the status and the restart count of an instance. Succeeds if the record has
	 * the expected epoch. If the first instance has permanently failed and another
	 * replica has not, the two swap their replica numbers, and the new first instance
	 * gets a new epoch.
	 *
	 * @param id the id of the process or of a replica
	 * @param expectedEpoch the epoch of the assignment
	 * @param state whether the instance should be running or has permanently failed
	 * @param restarts how often the process was restarted after a crash
	 */
	record UpdateStatus(String id, long expectedEpoch, ProcessState state, int restarts) implements SlotOperation {

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(3);
			writer.writeString(this.id).writeLong(this.expectedEpoch);
			writer.writeByte(this.state.ordinal()).writeInt(this.restarts);
		}

	}

	/**
	 * Replace the metadata of a process. Succeeds if the record exists.
	 *
	 * @param id the process id
	 * @param metadata the new metadata
	 */
	record UpdateMetadata(String id, Map<String, String> metadata) implements SlotOperation {

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(4);
			writer.writeString(this.id).writeStrings(this.metadata);
		}

	}

	/**
	 * Drop the handover state (the state that a new instance starts with) from a record,
	 * because the instance has received it. Succeeds only if the record has the expected
	 * epoch, so an instance can also use this operation to check that it still owns its
	 * process.
	 *
	 * @param id the process id
	 * @param expectedEpoch the epoch of the assignment
	 */
	record ClearHandover(String id, long expectedEpoch) implements SlotOperation {

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(5);
			writer.writeString(this.id).writeLong(this.expectedEpoch);
		}

	}

	/**
	 * Restore a record that the slot may have lost, from the copy in a node's registry.
	 * Fails if the slot has a tombstone for the incarnation, or a record that is at least
	 * as new. Also fails if the record's revision is outside the range of revisions that
	 * the slot has lost, because the record must then have been removed or replaced
	 * deliberately.
	 *
	 * @param record the record from a registry
	 */
	record Restore(ProcessRecord record) implements SlotOperation {

		@Override
		public String id() {
			return this.record.id();
		}

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(6);
			this.record.writeTo(writer);
		}

	}

	/**
	 * Add a tombstone that the slot may have lost. If the slot has a record of that
	 * incarnation, for example because another node has restored it, remove the record.
	 * Always succeeds, because a removal is permanent.
	 *
	 * @param id the process id
	 * @param incarnation the removed incarnation
	 */
	record MarkRemoved(String id, long incarnation) implements SlotOperation {

		/**
		 * Return the markers for a start request that has found the process of another
		 * request. Once that process has been stopped, the slot accepts no process of the
		 * marked request. The markers are ordinary tombstones for unused incarnations.
		 * @param token the token of the start request
		 * @param found the record of the process that the request has found
		 */
		public static List<SlotOperation> superseded(long token, ProcessRecord found) {
			return List.of(new MarkRemoved(found.id(), token ^ SlotTombstones.SUPERSEDED),
					new MarkRemoved(found.id(), found.incarnation() ^ SlotTombstones.SUPERSEDING));
		}

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(7);
			writer.writeString(this.id).writeLong(this.incarnation);
		}

	}

	/**
	 * Store a checkpoint of a running instance, unless a later one is present. The next
	 * instance starts with it if the node is lost. Succeeds if the record still has the
	 * expected epoch.
	 *
	 * @param id the process id
	 * @param expectedEpoch the epoch of the instance
	 * @param number a sequence number that grows with each checkpoint
	 * @param state the serialized state, or {@code null} if the instance no longer has
	 * state
	 */
	record Checkpoint(String id, long expectedEpoch, long number, byte @Nullable [] state) implements SlotOperation {

		/**
		 * The number that makes the state the handover state of the record, which is
		 * discarded once the next instance runs.
		 */
		public static final long HANDOVER = Long.MIN_VALUE;

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(11);
			writer.writeString(this.id)
				.writeLong(this.expectedEpoch)
				.writeLong(this.number)
				.writeOptionalBytes(this.state);
		}

	}

	/**
	 * Replace the spec of a process, reassign the process to the given node under a new
	 * epoch, and drop its additional replicas. Succeeds if the record has the expected
	 * epoch.
	 *
	 * @param spec the new spec
	 * @param expectedEpoch the epoch of the assignment to replace
	 * @param node the node that the process runs on
	 * @param token identifies the request
	 * @param handover the state for the next instance, or {@code null} to keep the
	 * existing handover state
	 */
	record Replace(StoredSpec spec, long expectedEpoch, String node, long token,
			byte @Nullable [] handover) implements SlotOperation {

		@Override
		public String id() {
			return this.spec.id();
		}

		@Override
		public void writeTo(WireWriter writer) {
			writer.writeByte(12);
			this.spec.writeTo(writer);
			writer.writeLong(this.expectedEpoch).writeString(this.node).writeLong(this.token);
			writer.writeOptionalBytes(this.handover);
		}

	}

	static SlotOperation readFrom(WireReader reader) {
		int kind = reader.readByte();
		return switch (kind) {
			case 0 -> new Claim(StoredSpec.readFrom(reader), WireFields.readName(reader), reader.readLong());
			case 1 ->
				new Assign(WireFields.readId(reader), WireFields.readRevision(reader), WireFields.readName(reader),
						reader.readLong(), reader.readOptionalBytes(), reader.readOptionalString());
			case 2 -> new Remove(WireFields.readId(reader), WireFields.readRevision(reader));
			case 3 -> new UpdateStatus(WireFields.readId(reader), WireFields.readRevision(reader),
					reader.readEnum(ProcessRecord.STATES), WireFields.readNumber(reader));
			case 4 -> new UpdateMetadata(WireFields.readId(reader), reader.readStrings());
			case 5 -> new ClearHandover(WireFields.readId(reader), WireFields.readRevision(reader));
			case 6 -> new Restore(ProcessRecord.readFrom(reader));
			case 7 -> new MarkRemoved(WireFields.readId(reader), reader.readLong());
			case 8 -> new RemoveIncarnation(WireFields.readId(reader), reader.readLong());
			case 9 -> new Abandon(WireFields.readId(reader), WireFields.readRevision(reader));
			case 10 -> new Replicate(WireFields.readId(reader), reader.readLong(), WireFields.readName(reader),
					reader.readLong());
			case 11 -> new Checkpoint(WireFields.readId(reader), WireFields.readEpoch(reader), reader.readLong(),
					reader.readOptionalBytes());
			case 12 -> new Replace(StoredSpec.readFrom(reader), WireFields.readRevision(reader),
					WireFields.readName(reader), reader.readLong(), reader.readOptionalBytes());
			default -> throw new WireException("Unknown slot operation " + kind);
		};
	}

}
