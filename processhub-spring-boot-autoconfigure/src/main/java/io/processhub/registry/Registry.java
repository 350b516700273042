/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.registry;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.ReplicaIndex;
import io.processhub.directory.Slots;

/**
 * This node's in-memory cache of the whole directory, which records where each process
 * runs. Like the directory, it is divided into slots (hash partitions of the ids).
 * <p>
 * Changes may arrive in any order and more than once. For each id, the change with the
 * highest revision wins. A removed id keeps a tombstone for a while, so that late updates
 * for it are recognized as stale. An id can be started again after its removal; each such
 * start is a new <em>incarnation</em> of the id. This class is thread-safe, and lookups
 * of records take no lock.
 */
public final class Registry {

	private final SlotCache[] slots = new SlotCache[Slots.COUNT];

	private final Index byNode = new Index();

	private final Index byTag = new Index();

	private final MetadataIndex byMetadata = new MetadataIndex();

	private final AtomicInteger size = new AtomicInteger();

	private final AtomicInteger replicas = new AtomicInteger();

	private final AtomicInteger failed = new AtomicInteger();

	private final Listener listener;

	/**
	 * Create an empty registry.
	 * @param listener notified of each change that is applied
	 */
	public Registry(Listener listener) {
		this.listener = listener;
		for (int i = 0; i < this.slots.length; i++) {
			this.slots[i] = new SlotCache();
		}
	}

	/**
	 * Return the record with a process id or a replica id, or {@code null} if there is
	 * none.
	 */
	public @Nullable ProcessRecord get(String id) {
		return this.slots[Slots.of(id)].records.get(id);
	}

	/**
	 * Return the records of the additional replicas of a process, ordered by replica
	 * number. The list is empty for most processes.
	 */
	public List<ProcessRecord> replicas(String process) {
		SlotCache slot = this.slots[Slots.of(process)];
		List<String> ids = slot.replicas.of(process);
		return ids.isEmpty() ? List.of() : ids.stream().map(slot.records::get).filter(Objects::nonNull).toList();
	}

	/**
	 * Return whether any process has additional replicas.
	 */
	public boolean hasReplicas() {
		return this.replicas.get() > 0;
	}

	/**
	 * Return the record of the instance of a process that is assigned to a node. If nodes
	 * had different views of the cluster, several instances of the process may be
	 * assigned to the same node. In that case, return replica 0 if it is among them, and
	 * otherwise the replica that was assigned last.
	 * @param node the node id
	 * @return the record, or {@code null} if no instance is assigned to the node
	 */
	public @Nullable ProcessRecord on(String node, String process) {
		ProcessRecord first = get(process);
		if (first != null && first.node().equals(node)) {
			return first;
		}
		ProcessRecord found = null;
		for (ProcessRecord replica : replicas(process)) {
			if (replica.node().equals(node) && (found == null || found.epoch() < replica.epoch())) {
				found = replica;
			}
		}
		return found;
	}

	/**
	 * Return the number of processes, not counting additional replicas.
	 */
	public int size() {
		return this.size.get();
	}

	/**
	 * Return the number of permanently failed processes.
	 */
	public int failed() {
		return this.failed.get();
	}

	/**
	 * Perform an action for one record of each process, that of replica 0. The records
	 * may change concurrently.
	 */
	public void forEach(Consumer<ProcessRecord> action) {
		forEachInstance((record) -> {
			if (record.replicaNumber() == 0) {
				action.accept(record);
			}
		});
	}

	/**
	 * Perform an action for each record, including those of additional replicas. The
	 * records may change concurrently.
	 */
	public void forEachInstance(Consumer<ProcessRecord> action) {
		for (SlotCache slot : this.slots) {
			slot.records.values().forEach(action);
		}
	}

	/**
	 * Return a snapshot of the records that are assigned to a node, including replicas.
	 * @param node the node id
	 */
	public List<ProcessRecord> onNode(String node) {
		return records(this.byNode.ids(node), (record) -> record.node().equals(node));
	}

	/**
	 * Return the number of instances that are assigned to the node with the given id.
	 */
	public int countOnNode(String node) {
		return this.byNode.count(node);
	}

	/**
	 * Return a snapshot of the ids of the nodes that have processes assigned to them.
	 */
	public List<String> nodes() {
		return this.byNode.keys();
	}

	/**
	 * Return a snapshot of the processes with a tag, without additional replicas.
	 */
	public List<ProcessRecord> withTag(String tag) {
		return records(this.byTag.ids(tag), (record) -> tag.equals(record.spec().tag()));
	}

	/**
	 * Return a snapshot of the processes with a metadata entry, without additional
	 * replicas.
	 */
	public List<ProcessRecord> withMetadata(String key, String value) {
		return records(this.byMetadata.of(key, this::forEachLocked).ids(value),
				(record) -> value.equals(record.spec().metadata().get(key)));
	}

	/**
	 * Return a snapshot of the processes with a metadata key, without additional
	 * replicas.
	 */
	public List<ProcessRecord> withMetadata(String key) {
		return records(this.byMetadata.of(key, this::forEachLocked).allIds(),
				(record) -> record.spec().metadata().containsKey(key));
	}

	private void forEachLocked(Consumer<ProcessRecord> action) {
		for (SlotCache slot : this.slots) {
			synchronized (slot) {
				slot.records.values().stream().filter((record) -> record.replicaNumber() == 0).forEach(action);
			}
		}
	}

	private List<ProcessRecord> records(Collection<String> ids, Predicate<ProcessRecord> filter) {
		List<ProcessRecord> found = new ArrayList<>(ids.size());
		for (String id : ids) {
			ProcessRecord record = get(id);
			if (record != null && filter.test(record)) {
				found.add(record);
			}
		}
		return found;
	}

	/**
	 * Apply a change, unless the registry already has the same or a later revision of its
	 * id.
	 * @return whether the change was applied
	 */
	public boolean apply(RegistryChange change) {
		SlotCache slot = this.slots[Slots.of(change.id())];
		synchronized (slot) {
			slot.revision = Math.max(slot.revision, change.revision());
			ProcessRecord before = slot.records.get(change.id());
			long known = slot.latestRevision(before, change.id());
			if (change.revision() <= known) {
				slot.addTombstone(change, false);
				return false;
			}
			change(slot, before, change);
			return true;
		}
	}

	/**
	 * Raise the highest known revision of a slot to at least the given value. Callers
	 * pass an epoch from the process store or from a register, so that new epochs are
	 * higher than that one, even after a full cluster restart.
	 */
	public void advanceRevision(int slot, long revision) {
		SlotCache replica = this.slots[slot];
		synchronized (replica) {
			replica.revision = Math.max(replica.revision, revision);
		}
	}

	/**
	 * Overwrite the cached record of an id with one that was read from the directory.
	 * Unlike {@link #apply}, this accepts a lower revision than the cached one. It has no
	 * effect if the cached record has changed after the read, which is the case if its
	 * revision is above {@code slotRevision}.
	 * @param change the record or removal according to the directory
	 * @param slotRevision the revision of the slot at the time of the read
	 */
	public void correct(RegistryChange change, long slotRevision) {
		SlotCache slot = this.slots[Slots.of(change.id())];
		synchronized (slot) {
			slot.revision = Math.max(slot.revision, slotRevision);
			ProcessRecord before = slot.records.get(change.id());
			long known = slot.latestRevision(before, change.id());
			boolean same = (before != null) ? known == change.revision() && change.record() != null
					: change.record() == null && known > 0;
			if (known <= slotRevision && !same) {
				change(slot, before, change);
			}
		}
	}

	private void change(SlotCache slot, @Nullable ProcessRecord before, RegistryChange change) {
		ProcessRecord after = change.record();
		this.listener.changing(before, change);
		if (before != null) {
			slot.digest -= Slots.digest(before.id(), before.revision());
		}
		if (after != null) {
			slot.digest += Slots.digest(after.id(), after.revision());
			slot.records.put(after.id(), after);
			slot.replicas.add(after.id());
			slot.removals.remove(after.id());
		}
		else {
			slot.records.remove(change.id());
			slot.replicas.remove(change.id());
			slot.removals.put(change.id(), change.revision());
			slot.addTombstone(change, true);
		}
		count(change.id(), ((after != null) ? 1 : 0) - ((before != null) ? 1 : 0));
		this.byNode.move(change.id(), (before != null) ? before.node() : null, (after != null) ? after.node() : null);
		if (!ReplicaId.isAdditionalReplica(change.id())) {
			this.failed.addAndGet((isFailed(after) ? 1 : 0) - (isFailed(before) ? 1 : 0));
			this.byTag.move(change.id(), (before != null) ? before.spec().tag() : null,
					(after != null) ? after.spec().tag() : null);
			this.byMetadata.changed(change.id(), before, after);
			dropReplicas(slot, change);
		}
		this.listener.changed(before, change);
	}

	private static boolean isFailed(@Nullable ProcessRecord record) {
		return record != null && record.state() == ProcessState.FAILED;
	}

	private void count(String id, int more) {
		if (more != 0) {
			(ReplicaId.isAdditionalReplica(id) ? this.replicas : this.size).addAndGet(more);
		}
	}

	/**
	 * Drop the records of a process's additional replicas if the change removes the
	 * process, or replaces it with a new process that has the same id.
	 */
	private void dropReplicas(SlotCache slot, RegistryChange change) {
		ProcessRecord process = change.record();
		for (String id : slot.replicas.of(change.id())) {
			ProcessRecord replica = slot.records.get(id);
			if (replica != null && replica.revision() < change.revision()
					&& (process == null || process.incarnation() != replica.incarnation())) {
				change(slot, replica, RegistryChange.removal(id, change.revision()));
			}
		}
	}

	/**
	 * Replace the contents of a slot with the records from the directory, whether or not
	 * they are newer.
	 * @param records all records of the slot
	 * @param revision the revision of the slot
	 */
	public void replace(int slot, Collection<ProcessRecord> records, long revision) {
		SlotCache replica = this.slots[slot];
		synchronized (replica) {
			replica.removals.clear();
			Set<String> forgotten = new HashSet<>(replica.records.keySet());
			for (ProcessRecord record : records) {
				forgotten.remove(record.id());
				ProcessRecord before = replica.records.get(record.id());
				if (before == null || before.revision() != record.revision() || before.epoch() != record.epoch()) {
					change(replica, before, RegistryChange.of(record));
				}
			}
			for (String id : forgotten) {
				ProcessRecord current = replica.records.get(id);
				if (current != null) {
					change(replica, current, RegistryChange.removal(id, revision));
				}
			}
			// Forget the removals that the loop above has recorded. They are not real
			// removals from the directory, and would cause later updates of those ids to
			// be rejected
			replica.removals.clear();
			replica.revision = revision;
		}
	}

	/**
	 * Return whether an id is known to have been removed after the given revision.
	 */
	public boolean isRemovedAfter(String id, long revision) {
		SlotCache slot = this.slots[Slots.of(id)];
		synchronized (slot) {
			return slot.removedAt(id) > revision;
		}
	}

	/**
	 * Return the highest revision of a slot that this node has seen.
	 */
	public long revision(int slot) {
		SlotCache replica = this.slots[slot];
		synchronized (replica) {
			return replica.revision;
		}
	}

	/**
	 * Return the checksum of the ids and revisions of the records in a slot. Two copies
	 * of the slot can be compared by this value.
	 */
	public long digest(int slot) {
		SlotCache replica = this.slots[slot];
		synchronized (replica) {
			return replica.digest;
		}
	}

	/**
	 * Return a snapshot of a slot's records and recently removed ids, in the form of the
	 * changes that would reproduce it.
	 */
	public List<RegistryChange> snapshot(int slot) {
		SlotCache replica = this.slots[slot];
		synchronized (replica) {
			List<RegistryChange> changes = new ArrayList<>(replica.records.size() + replica.removals.size());
			replica.records.values().forEach((record) -> changes.add(RegistryChange.of(record)));
			replica.removals.forEach((id, revision) -> changes.add(RegistryChange.removal(id, revision)));
			return changes;
		}
	}

	/**
	 * Return the tombstones of a slot: for each process id that was removed recently, the
	 * incarnation that was removed last. An id is included even if it has been started
	 * again since.
	 */
	public Map<String, Long> removed(int slot) {
		SlotCache replica = this.slots[slot];
		synchronized (replica) {
			return new HashMap<>(replica.tombstones);
		}
	}

	/**
	 * Return the older tombstones of the ids in a slot that were removed more than once.
	 * For each id, these are the removed incarnations other than the last one, which
	 * {@link #removed(int)} returns.
	 */
	public Map<String, Set<Long>> removedBefore(int slot) {
		SlotCache replica = this.slots[slot];
		synchronized (replica) {
			Map<String, Set<Long>> removed = new HashMap<>();
			replica.earlierTombstones.forEach((id, incarnations) -> removed.put(id, new TreeSet<>(incarnations)));
			return removed;
		}
	}

	/**
	 * Return the most recently removed incarnation of a process id, even if the id has
	 * been started again since.
	 * @return the incarnation, or 0 if no recent removal is known
	 */
	public long removed(String id) {
		SlotCache replica = this.slots[Slots.of(id)];
		synchronized (replica) {
			return replica.tombstones.getOrDefault(id, 0L);
		}
	}

	/**
	 * Remember that the process of a record has been removed, so that
	 * {@code hasTombstone} returns {@code true} for its incarnation. The cached record of
	 * the id is not changed.
	 * @param record the record of the process or of a replica
	 */
	public void addTombstone(ProcessRecord record) {
		SlotCache slot = this.slots[Slots.of(record.id())];
		synchronized (slot) {
			slot.addTombstone(RegistryChange.removal(record.process(), 0, record.incarnation()), false);
		}
	}

	/**
	 * Return whether the incarnation of a record was removed recently. The removal of
	 * another process with the same id does not count.
	 * @param record the record of the process or of a replica
	 */
	public boolean hasTombstone(ProcessRecord record) {
		return hasTombstone(record.process(), record.incarnation());
	}

	/**
	 * Return whether an incarnation of a process was removed recently.
	 */
	public boolean hasTombstone(String id, long incarnation) {
		SlotCache slot = this.slots[Slots.of(id)];
		synchronized (slot) {
			return slot.hasTombstone(id, incarnation);
		}
	}

	/**
	 * Evict the tombstones that already existed at the previous call of this method. The
	 * method is called periodically, so a tombstone is kept for one to two periods.
	 */
	public void purgeTombstones() {
		for (SlotCache slot : this.slots) {
			synchronized (slot) {
				slot.purge();
			}
		}
	}

	/**
	 * Notified of each change that is applied. A listener runs under the lock of the
	 * slot, so it must be fast and must not call back into the registry.
	 */
	@FunctionalInterface
	public interface Listener {

		/**
		 * Called before a change becomes visible to readers.
		 * @param before the current record, or {@code null} if there is none
		 */
		default void changing(@Nullable ProcessRecord before, RegistryChange change) {
		}

		/**
		 * Called after a change has been applied.
		 * @param before the previous record, or {@code null} if there was none
		 */
		void changed(@Nullable ProcessRecord before, RegistryChange change);

	}

	/**
	 * The local copy of one slot.
	 */
	private static final class SlotCache {

		/**
		 * The maximum number of entries for one id in {@link #earlierTombstones}.
		 */
		private static final int MAX_EARLIER_TOMBSTONES = 16;

		private final Map<String, ProcessRecord> records = new ConcurrentHashMap<>();

		private final ReplicaIndex replicas = new ReplicaIndex();

		/**
		 * The revision at which each id was removed, used to reject late updates.
		 */
		private final Map<String, Long> removals = new HashMap<>();

		/**
		 * The last removed incarnation of each id. It is kept in case the other side of a
		 * network partition has missed the removal.
		 */
		private final Map<String, Long> tombstones = new HashMap<>();

		/**
		 * For an id that was started and removed several times, the removed incarnations
		 * other than the last one. They are kept because the other side of a network
		 * partition may still run one of them.
		 */
		private final Map<String, Set<Long>> earlierTombstones = new HashMap<>();

		private Map<String, Long> purgeableRemovals = Map.of();

		private Map<String, Long> purgeableTombstones = Map.of();

		private long revision;

		private long digest;

		private long removedAt(String id) {
			long removed = this.removals.getOrDefault(id, 0L);
			return ReplicaId.isAdditionalReplica(id)
					? Math.max(removed, this.removals.getOrDefault(ReplicaId.process(id), 0L)) : removed;
		}

		/**
		 * Return the revision of the latest known change of an id, which is that of its
		 * record or of its removal.
		 */
		private long latestRevision(@Nullable ProcessRecord current, String id) {
			return (current != null) ? current.revision() : removedAt(id);
		}

		private void addTombstone(RegistryChange removal, boolean latest) {
			if (removal.incarnation() == 0) {
				return;
			}
			// Record the tombstone even if this removal arrived too late to be applied
			// ('latest' is false). The newer change that overtook it may not have said
			// which incarnation was removed
			Long other = latest ? this.tombstones.put(removal.id(), removal.incarnation())
					: this.tombstones.putIfAbsent(removal.id(), removal.incarnation());
			if (other != null && other != removal.incarnation()) {
				Set<Long> before = this.earlierTombstones.computeIfAbsent(removal.id(), (id) -> new LinkedHashSet<>());
				before.add(latest ? other : removal.incarnation());
				if (before.size() > MAX_EARLIER_TOMBSTONES) {
					before.remove(before.iterator().next());
				}
			}
		}

		private boolean hasTombstone(String id, long incarnation) {
			return Long.valueOf(incarnation).equals(this.tombstones.get(id))
					|| this.earlierTombstones.getOrDefault(id, Set.of()).contains(incarnation);
		}

		private void purge() {
			this.purgeableRemovals.forEach(this.removals::remove);
			this.purgeableRemovals = Map.copyOf(this.removals);
			this.purgeableTombstones.forEach(this.tombstones::remove);
			this.purgeableTombstones = Map.copyOf(this.tombstones);
			this.earlierTombstones.keySet().retainAll(this.tombstones.keySet());
		}

	}

}
