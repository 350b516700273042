/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.directory;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessState;
import io.processhub.directory.SlotReply.Outcome;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * A slot (shard) of the directory. It holds the records of the process ids that hash to
 * it, and decides between competing changes to them.
 * <p>
 * Every change increases the revision of the slot. Every assignment of a process to a
 * node uses the new revision as its epoch (fencing token), so the epochs of an id grow
 * even if the process is stopped and started again. Commands must execute
 * deterministically, because the backups execute them too. This class is not thread-safe:
 * the cluster library runs one command at a time.
 * <p>
 * A slot loses its records if more members die at once than there are backups. To detect
 * this, every change carries the highest revision that its sender knows. If the slot's
 * own revision is lower, the slot raises it far above the sender's and marks itself as
 * incomplete up to the new revision. A missing record with a revision in that range
 * counts as lost rather than removed, so a node may restore it from its registry (its
 * local cache of the directory).
 */
public final class Slot {

	private static final int EPOCH_STEP_SHIFT = 39;

	private static final long MAX_EPOCH_STEP = (1L << 24) - 1;

	/**
	 * The margin that a slot adds to the revision that a node reports after data loss or
	 * a network partition. It is an upper bound for the revisions that may have been
	 * issued without that node's knowledge, so that no revision is issued twice.
	 */
	static final long MAX_UNSEEN_REVISIONS = 1L << 32;

	private final Map<String, ProcessRecord> records = new HashMap<>();

	private final ReplicaIndex replicas = new ReplicaIndex();

	private final SlotTombstones tombstones = new SlotTombstones();

	private final Checkpoints checkpoints = new Checkpoints();

	private long revision;

	private long incompleteUpToRevision;

	private long digest;

	public SlotReply execute(SlotCommand command) {
		return switch (command) {
			case SlotCommand.Change change -> change(change);
			case SlotCommand.Rejoin rejoin -> rejoin(rejoin);
			case SlotCommand.Digest _ -> reply(List.of(), List.of());
			case SlotCommand.ReadAll _ -> reply(List.of(), new ArrayList<>(this.records.values()));
			case SlotCommand.Read read -> reply(List.of(), read(read.ids()));
			case SlotCommand.ReadWithCheckpoints read ->
				reply(List.of(), withCheckpoints(read(read.ids()), Set.copyOf(read.starting())));
			case SlotCommand.ReadRemoved query -> reply(query.incarnations()
				.stream()
				.map((each) -> new Outcome(this.tombstones.contains(query.id(), each), 0, 0, null, null))
				.toList(), List.of());
			case SlotCommand.ReadOrphans orphans -> reply(List.of(), orphans(orphans.nodes()));
		};
	}

	private SlotReply reply(List<Outcome> outcomes, List<ProcessRecord> records) {
		return new SlotReply(this.revision, this.incompleteUpToRevision, this.digest, outcomes, records);
	}

	/**
	 * Return the records with the given ids. A process id also selects the records of its
	 * replicas.
	 */
	private List<ProcessRecord> read(Collection<String> ids) {
		Map<String, ProcessRecord> found = new LinkedHashMap<>();
		for (String id : ids) {
			find(id, found);
			this.replicas.of(id).forEach((replica) -> find(replica, found));
		}
		return new ArrayList<>(found.values());
	}

	private List<ProcessRecord> withCheckpoints(List<ProcessRecord> records, Set<String> ids) {
		return records.stream()
			.map((record) -> (record.handover() == null && ids.contains(record.id()))
					? record.withHandover(this.checkpoints.state(record.id())) : record)
			.toList();
	}

	private void find(String id, Map<String, ProcessRecord> found) {
		ProcessRecord record = this.records.get(id);
		if (record != null) {
			found.put(id, record);
		}
	}

	private List<ProcessRecord> orphans(Set<String> nodes) {
		List<ProcessRecord> orphans = new ArrayList<>();
		for (ProcessRecord record : this.records.values()) {
			if (record.state() != ProcessState.FAILED && !nodes.contains(record.node())) {
				orphans.add(record);
			}
		}
		return orphans;
	}

	private SlotReply change(SlotCommand.Change change) {
		if (change.knownRevision() > this.revision) {
			// The sender knows a higher revision than this slot, so the slot has lost
			// data. Continue far above the sender's revision, because other nodes may
			// know even higher ones
			this.revision = change.knownRevision() + MAX_UNSEEN_REVISIONS;
			this.incompleteUpToRevision = this.revision;
		}
		List<Outcome> outcomes = new ArrayList<>(change.operations().size());
		for (SlotOperation operation : change.operations()) {
			ProcessRecord current = this.records.get(operation.id());
			boolean removed = operation instanceof SlotOperation.Claim claim
					&& this.tombstones.contains(claim.id(), claim.token());
			outcomes.add(removed ? refused(current) : apply(operation, current));
		}
		return reply(outcomes, List.of());
	}

	private Outcome apply(SlotOperation operation, @Nullable ProcessRecord current) {
		if (operation instanceof SlotOperation.Claim claim) {
			return claim(claim, current);
		}
		if (operation instanceof SlotOperation.Restore restore) {
			return restore(restore.record(), current);
		}
		if (operation instanceof SlotOperation.MarkRemoved markRemoved) {
			return addTombstone(markRemoved.id(), markRemoved.incarnation(), current);
		}
		if (operation instanceof SlotOperation.Replicate replicate) {
			return replicate(replicate, current);
		}
		if (current == null) {
			return refused(null);
		}
		if (operation instanceof SlotOperation.Assign assign) {
			return assign(assign, current);
		}
		if (operation instanceof SlotOperation.Replace replace) {
			return replace(replace, current);
		}
		if (operation instanceof SlotOperation.Remove remove) {
			return (remove.expectedEpoch() != 0 && remove.expectedEpoch() != current.epoch()) ? refused(current)
					: stopped(current);
		}
		if (operation instanceof SlotOperation.Abandon abandon) {
			return (abandon.expectedEpoch() != current.epoch()) ? refused(current) : abandoned(current);
		}
		if (operation instanceof SlotOperation.RemoveIncarnation withdraw) {
			return (withdraw.token() != current.incarnation()) ? refused(current) : removed(current);
		}
		if (operation instanceof SlotOperation.UpdateStatus amend) {
			return (current.epoch() != amend.expectedEpoch()) ? refused(current)
					: changed(amend(current.withStatus(amend.state(), amend.restarts(), ++this.revision)));
		}
		if (operation instanceof SlotOperation.UpdateMetadata describe) {
			return changed(put(current.withSpec(current.spec().withMetadata(describe.metadata()), ++this.revision)));
		}
		if (operation instanceof SlotOperation.Checkpoint copy) {
			if (current.epoch() != copy.expectedEpoch()) {
				return refused(current.withoutHandover());
			}
			if (copy.number() == SlotOperation.Checkpoint.HANDOVER) {
				this.records.put(current.id(), current.withHandover(copy.state()));
			}
			else if (this.checkpoints.store(copy.id(), copy.expectedEpoch(), copy.number(), copy.state())) {
				// Drop the state that the previous instance handed over, because this
				// checkpoint of the current instance is newer
				this.records.put(current.id(), current.withoutHandover());
			}
			return new Outcome(true, current.epoch(), current.revision(), null, null);
		}
		SlotOperation.ClearHandover settle = (SlotOperation.ClearHandover) operation;
		if (current.epoch() != settle.expectedEpoch()) {
			return refused(current);
		}
		this.records.put(current.id(), current.withoutHandover());
		return new Outcome(true, current.epoch(), current.revision(), null, null);
	}

	private Outcome claim(SlotOperation.Claim claim, @Nullable ProcessRecord current) {
		if (current != null && current.token() == claim.token() && current.node().equals(claim.node())) {
			return done(current);
		}
		if ((current != null && current.state() != ProcessState.FAILED)
				|| this.tombstones.isSuperseded(claim.id(), claim.token())) {
			return refused(current);
		}
		if (current != null && current.incarnation() != claim.token()) {
			this.tombstones.addReplaced(current, claim.token());
		}
		dropReplicas(claim.id());
		long epoch = nextEpoch(claim.node(), claim.token());
		byte[] state = (current != null) ? stateOfFailedProcess(current, claim.spec(), epoch) : null;
		return done(put(new ProcessRecord(claim.spec(), claim.node(), claim.token(), epoch, epoch, ProcessState.RUNNING,
				0, claim.token(), state)));
	}

	/**
	 * Return the last state of a permanently failed process that is being started again,
	 * and move its checkpoint to the new epoch. The state is discarded if the new process
	 * has another type.
	 */
	private byte @Nullable [] stateOfFailedProcess(ProcessRecord current, StoredSpec spec, long epoch) {
		if (!current.spec().type().equals(spec.type())) {
			this.checkpoints.remove(current.id());
			return null;
		}
		byte[] state = (current.handover() != null) ? current.handover() : this.checkpoints.state(current.id());
		if (state != null) {
			this.checkpoints.replace(current.id(), epoch, state);
		}
		return state;
	}

	/**
	 * Advance the revision by a pseudo-random step, and return it as the epoch of a new
	 * assignment. The step is derived from the node id and the random upper bits of the
	 * request token, so that two sides of a network partition do not issue the same
	 * epoch.
	 */
	private long nextEpoch(String node, long token) {
		this.revision += 1 + (((token >>> EPOCH_STEP_SHIFT) * (node.hashCode() | 1L)) & MAX_EPOCH_STEP);
		return this.revision;
	}

	private Outcome assign(SlotOperation.Assign assign, ProcessRecord current) {
		if (current.token() == assign.token() && current.node().equals(assign.node())) {
			return changed(current);
		}
		if (current.epoch() != assign.expectedEpoch() || current.state() == ProcessState.FAILED) {
			return refused(current);
		}
		ProcessRecord replacedReplica = (assign.replacedReplica() != null) ? this.records.get(assign.replacedReplica())
				: null;
		if (replacedReplica != null && replacedReplica.replicaNumber() > 0
				&& replacedReplica.node().equals(assign.node()) && replacedReplica.process().equals(current.id())) {
			drop(replacedReplica);
		}
		byte[] handover = (assign.handover() != null) ? assign.handover() : current.handover();
		long epoch = nextEpoch(assign.node(), assign.token());
		if (handover == null && assign.replacedReplica() == null) {
			handover = this.checkpoints.state(current.id());
		}
		else if (handover != null) {
			this.checkpoints.replace(current.id(), epoch, handover);
		}
		return changed(put(current.assigned(assign.node(), epoch, assign.token(), handover)));
	}

	private Outcome replace(SlotOperation.Replace replace, ProcessRecord current) {
		if (current.token() == replace.token()) {
			return changed(current);
		}
		Outcome assigned = assign(new SlotOperation.Assign(current.id(), replace.expectedEpoch(), replace.node(),
				replace.token(), replace.handover()), current);
		ProcessRecord record = this.records.get(current.id());
		if (!assigned.done() || record == null) {
			return assigned;
		}
		dropReplicas(current.id());
		return changed(put(record.withSpec(replace.spec(), record.revision())));
	}

	private Outcome replicate(SlotOperation.Replicate replicate, @Nullable ProcessRecord current) {
		if (current != null) {
			boolean repeated = current.token() == replicate.token() && current.node().equals(replicate.node());
			return repeated ? changed(current) : refused(current);
		}
		ProcessRecord process = this.records.get(ReplicaId.process(replicate.id()));
		if (process == null || process.incarnation() != replicate.incarnation()
				|| process.state() == ProcessState.FAILED || !ReplicaId.isAdditionalReplica(replicate.id())) {
			return refused(null);
		}
		return changed(put(process.replicated(replicate.id(), replicate.node(),
				nextEpoch(replicate.node(), replicate.token()), replicate.token())));
	}

	/**
	 * Store a record with a new status or restart count. If the first instance of a
	 * process has permanently failed, a replica on another node that has not failed is
	 * promoted in its place.
	 */
	private ProcessRecord amend(ProcessRecord amended) {
		ProcessRecord successor = (amended.state() == ProcessState.FAILED) ? findSuccessor(amended) : null;
		if (successor == null) {
			return put(amended);
		}
		long epoch = nextEpoch(successor.node(), successor.token());
		put(amended.renumbered(successor.id(), epoch));
		return put(amended.replacedBy(successor, epoch));
	}

	private @Nullable ProcessRecord findSuccessor(ProcessRecord first) {
		for (String id : this.replicas.of(first.id())) {
			ProcessRecord replica = this.records.get(id);
			if (replica != null && replica.state() != ProcessState.FAILED && !replica.node().equals(first.node())) {
				return replica;
			}
		}
		return null;
	}

	private Outcome stopped(ProcessRecord current) {
		this.tombstones.addPredecessorsOf(current);
		return removed(current);
	}

	private Outcome removed(ProcessRecord current) {
		this.tombstones.add(current.process(), current.incarnation());
		return abandoned(current);
	}

	private Outcome abandoned(ProcessRecord current) {
		drop(current);
		dropReplicas(current.id());
		this.revision++;
		return new Outcome(true, current.epoch(), this.revision, null, current);
	}

	private Outcome restore(ProcessRecord record, @Nullable ProcessRecord current) {
		boolean unknown = record.revision() > this.revision || record.revision() <= this.incompleteUpToRevision;
		boolean newer = current == null || current.revision() < record.revision();
		if (!unknown || !newer || !canAdd(record)) {
			return refused(current);
		}
		this.revision = Math.max(this.revision, record.revision());
		return done(put(record));
	}

	/**
	 * Return whether a record may be added. It is rejected if the slot has a tombstone
	 * for its incarnation. The record of an additional replica is also rejected unless
	 * the slot has the first instance of the same incarnation.
	 */
	private boolean canAdd(ProcessRecord record) {
		if (this.tombstones.contains(record) || this.tombstones.isReplaced(record)) {
			return false;
		}
		ProcessRecord process = this.records.get(record.process());
		return record.replicaNumber() == 0 || (process != null && process.incarnation() == record.incarnation());
	}

	private Outcome addTombstone(String id, long incarnation, @Nullable ProcessRecord current) {
		if (current != null && current.incarnation() == incarnation) {
			return removed(current);
		}
		this.tombstones.add(id, incarnation);
		return new Outcome(true, 0, this.revision, null, null);
	}

	private SlotReply rejoin(SlotCommand.Rejoin rejoin) {
		boolean blank = this.revision == 0;
		this.revision = Math.max(this.revision, rejoin.knownRevision() + MAX_UNSEEN_REVISIONS);
		if (blank) {
			// A slot at revision 0 may have lost all its records, so mark it as
			// incomplete. change() detects data loss by a low revision, and cannot do so
			// now that the revision has been raised
			this.incompleteUpToRevision = this.revision;
		}
		rejoin.removed().forEach((id, incarnation) -> addTombstone(id, incarnation, this.records.get(id)));
		Set<String> authoritative = Set.copyOf(rejoin.authoritative());
		Map<String, Outcome> outcomes = new HashMap<>();
		for (ProcessRecord theirs : sortByReplicaNumber(rejoin.records())) {
			ProcessRecord ours = this.records.get(theirs.id());
			outcomes.put(theirs.id(), canAdd(theirs)
					? changed(rejoin(theirs, ours, authoritative.contains(theirs.id()))) : refused(ours));
		}
		return reply(rejoin.records().stream().map((theirs) -> outcomes.get(theirs.id())).toList(), List.of());
	}

	/**
	 * Sort records so that each replica follows the first instance of its process.
	 */
	private static List<ProcessRecord> sortByReplicaNumber(Collection<ProcessRecord> records) {
		return records.stream().sorted(Comparator.comparingInt(ProcessRecord::replicaNumber)).toList();
	}

	private ProcessRecord rejoin(ProcessRecord theirs, @Nullable ProcessRecord ours, boolean authoritative) {
		if (authoritative && ours != null && !ours.hasSameAssignmentAs(theirs)) {
			dropReplicas(theirs.id());
			revisionAbove(theirs);
			return put(theirs.withEpoch(nextEpoch(theirs.node(), theirs.token())));
		}
		boolean continued = ours != null && ours.incarnation() == theirs.incarnation()
				&& ours.node().equals(theirs.node()) && ours.epoch() < theirs.epoch() && ours.handover() == null;
		// If both records assign the same incarnation to the same node, prefer the
		// rejoining node's record when its epoch is higher. Do not prefer it if this
		// slot's record holds handover state, which would be lost
		return continued ? put(theirs.withRevision(revisionAbove(theirs))) : merge(theirs, ours);
	}

	private ProcessRecord put(ProcessRecord record) {
		ProcessRecord before = this.records.put(record.id(), record);
		if (before != null) {
			this.digest -= Slots.digest(before.id(), before.revision());
		}
		this.replicas.add(record.id());
		this.digest += Slots.digest(record.id(), record.revision());
		return record;
	}

	private void drop(ProcessRecord record) {
		this.records.remove(record.id());
		this.checkpoints.remove(record.id());
		this.replicas.remove(record.id());
		this.digest -= Slots.digest(record.id(), record.revision());
	}

	private void dropReplicas(String process) {
		for (String replica : this.replicas.of(process)) {
			ProcessRecord record = this.records.get(replica);
			if (record != null) {
				drop(record);
			}
		}
	}

	private static Outcome done(ProcessRecord record) {
		return new Outcome(true, record.epoch(), record.revision(), record.handover(), null);
	}

	private static Outcome changed(ProcessRecord record) {
		return new Outcome(true, record.epoch(), record.revision(), record.handover(), record.withoutHandover());
	}

	private static Outcome refused(@Nullable ProcessRecord current) {
		return new Outcome(false, (current != null) ? current.epoch() : 0, (current != null) ? current.revision() : 0,
				null, current);
	}

	/**
	 * Merge the other side's copy of this slot after a network partition has healed. A
	 * process that was removed on either side is removed. If both sides have a record for
	 * an id, the record of this side wins, because the nodes of this side stay in the
	 * cluster while those of the other side must rejoin. If the losing record has a
	 * higher epoch, the winning record gets a new epoch above both. Every changed record
	 * gets a new revision, so that all registries notice the change.
	 * @param other the slot of the side that joins this one, which is not modified
	 */
	public void merge(Slot other) {
		this.revision = Math.max(this.revision, other.revision);
		// A value of 0 means that a slot has never lost records. If that is true of
		// either side, it is true of the merged slot, because that side has all records
		// from before the partition
		this.incompleteUpToRevision = (this.incompleteUpToRevision == 0 || other.incompleteUpToRevision == 0) ? 0
				: Math.max(this.incompleteUpToRevision, other.incompleteUpToRevision);
		for (ProcessRecord ours : List.copyOf(this.records.values())) {
			if (other.tombstones.contains(ours) && this.records.containsKey(ours.id())) {
				removed(ours);
			}
			else if (ours.replicaNumber() == 0 && other.tombstones.isReplaced(ours)) {
				abandoned(ours);
			}
		}
		for (ProcessRecord theirs : sortByReplicaNumber(other.records.values())) {
			if (canAdd(theirs) && !isNodeOccupied(theirs)) {
				ProcessRecord ours = this.records.get(theirs.id());
				ProcessRecord merged = merge(theirs, ours);
				if (ours == null) {
					this.checkpoints.copyFrom(theirs.id(), other.checkpoints);
				}
				else if (ours.epoch() == theirs.epoch() && ours.token() == theirs.token()
						&& this.checkpoints.copyIfLater(theirs.id(), ours.epoch(), other.checkpoints)) {
					// The handover state of this side is stale, but would take precedence
					// over the checkpoint
					put(merged.withHandover(theirs.handover()));
				}
			}
		}
		this.tombstones.addAll(other.tombstones);
	}

	/**
	 * Return whether a record from the other side of a network partition would put a
	 * second instance of a process on one node. That is the case for an additional
	 * replica that is unknown on this side, if its node already has an instance of the
	 * process here.
	 */
	private boolean isNodeOccupied(ProcessRecord theirs) {
		if (theirs.replicaNumber() == 0 || this.records.containsKey(theirs.id())) {
			return false;
		}
		return read(List.of(theirs.process())).stream().anyMatch((ours) -> ours.node().equals(theirs.node()));
	}

	private ProcessRecord merge(ProcessRecord theirs, @Nullable ProcessRecord ours) {
		if (ours == null) {
			return put(theirs.withRevision(revisionAbove(theirs)));
		}
		if (ours.epoch() < theirs.epoch()) {
			revisionAbove(theirs);
			return put(ours.withEpoch(nextEpoch(ours.node(), ours.token())));
		}
		return (ours.revision() != theirs.revision()) ? put(ours.withRevision(revisionAbove(theirs))) : ours;
	}

	/**
	 * Advance the revision of this slot past the revision of the given record, which
	 * comes from the other side of a network partition.
	 * @return the new revision of this slot
	 */
	private long revisionAbove(ProcessRecord theirs) {
		this.revision = Math.max(this.revision, theirs.revision()) + 1;
		return this.revision;
	}

	public void writeTo(WireWriter writer) {
		writer.writeLong(this.revision).writeLong(this.incompleteUpToRevision);
		writer.writeAll(this.records.values(), (to, record) -> record.writeTo(to));
		this.tombstones.writeDigestsTo(writer);
		this.checkpoints.writeTo(writer);
		this.tombstones.writeChecksumsTo(writer);
	}

	public static Slot readFrom(WireReader reader) {
		Slot slot = new Slot();
		slot.revision = WireFields.readRevision(reader);
		slot.incompleteUpToRevision = WireFields.readRevision(reader);
		reader.readAll(ProcessRecord::readFrom).forEach(slot::put);
		List<Long> tombstoneDigests = reader.readAll(WireReader::readLong);
		slot.checkpoints.readFrom(reader);
		slot.tombstones.readFrom(tombstoneDigests, reader);
		return slot;
	}

}
