/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.records;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.cluster.Membership;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.SlotReply;
import io.processhub.directory.Slots;
import io.processhub.directory.WireFields;
import io.processhub.engine.protocol.Frame;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.observation.HubMonitor;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.strategy.SynchronizationStrategy;
import io.processhub.strategy.SynchronizationStrategy.Relay;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * Keeps the registries in sync with the directory. Publishes the changes that this node
 * makes, compares digests at regular intervals, and fetches the slots that differ.
 */
public final class Synchronizer {

	private static final int BATCH = 8192;

	private static final Duration RECHECK_DELAY = Duration.ofMillis(500);

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Nodes nodes;

	private final Membership membership;

	private final HubMonitor monitor;

	private final Requests requests;

	private final NodeReadiness readiness;

	private final SynchronizationStrategy synchronization;

	private final Consumer<Collection<String>> withoutState;

	private final ProcessSupervisor supervisor;

	private final UndetectedLosses undetected;

	private final Set<Integer> suspects = new HashSet<>();

	/**
	 * The time at which the registry was first found to differ from the directory, by
	 * slot.
	 */
	private final Map<Integer, Long> behind = new ConcurrentHashMap<>();

	public Synchronizer(HubContext context, Registry registry, DirectoryClient directory, Nodes nodes,
			Membership membership, HubMonitor monitor, Requests requests, NodeReadiness readiness,
			SynchronizationStrategy synchronization, Consumer<Collection<String>> withoutState,
			ProcessSupervisor supervisor) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.nodes = nodes;
		this.membership = membership;
		this.monitor = monitor;
		this.requests = requests;
		this.readiness = readiness;
		this.synchronization = synchronization;
		this.withoutState = withoutState;
		this.supervisor = supervisor;
		this.undetected = new UndetectedLosses(context, nodes, registry, directory, supervisor, this);
	}

	/**
	 * Return for how long the registry has differed from the directory.
	 */
	public Duration lag() {
		long now = this.context.now();
		return Duration.ofNanos(this.behind.values().stream().mapToLong((since) -> now - since).max().orElse(0));
	}

	/**
	 * Change the directory, then update the registry of this node and publish the changes
	 * to the other nodes.
	 * @param handler evaluates the replies and selects the changes to publish
	 * @return completes with the result of the handler once the changes are published
	 */
	public <T> CompletionStage<T> commit(Collection<? extends SlotOperation> operations,
			Function<DirectoryCommit, T> handler) {
		return this.directory.change(operations).thenApply((replies) -> {
			DirectoryCommit commit = new DirectoryCommit(this, replies);
			T result = handler.apply(commit);
			applyAndPublish(commit.changes());
			return result;
		});
	}

	/**
	 * Change the directory as {@link #commit} does, but call the handler for each group
	 * of slots as soon as they have answered. The calls do not overlap.
	 * @param wanted tests whether the operation for an id is still to be sent, because it
	 * may have waited for the owner of its slot
	 * @param published receives the ids of each group once its changes are in the
	 * registry
	 * @return completes when all replies have been handled; exceptionally if any slot has
	 * failed
	 */
	public CompletionStage<Void> commitBySlot(Collection<SlotOperation> operations, Predicate<String> wanted,
			Consumer<DirectoryCommit> handler, Consumer<Set<String>> published) {
		return new SlotwiseChange(this.context, this.directory, wanted, (replies) -> {
			DirectoryCommit commit = new DirectoryCommit(this, replies);
			handler.accept(commit);
			applyAndPublish(commit.changes());
			published.accept(replies.keySet());
		}).send(operations);
	}

	/**
	 * Apply changes to the local registry, and publish them to the other nodes. This node
	 * must already have made the changes in the directory.
	 */
	public void applyAndPublish(List<RegistryChange> changes) {
		changes.forEach(this.registry::apply);
		publish(changes);
	}

	/**
	 * Notify the other nodes of changes that this node has made in the directory.
	 */
	public void publish(List<RegistryChange> changes) {
		publish(changes, Set.of());
	}

	/**
	 * Notify the other nodes of changes that this node has made in the directory.
	 * @param withoutState the ids of the processes that have started without their
	 * previous state
	 */
	public void publish(List<RegistryChange> changes, Set<String> withoutState) {
		this.withoutState.accept(withoutState);
		if (changes.isEmpty() || this.readiness.isRecovering()) {
			return;
		}
		List<HubNode> others = this.nodes.cluster().others();
		for (int from = 0; from < changes.size() && !others.isEmpty(); from += BATCH) {
			List<RegistryChange> batch = changes.subList(from, Math.min(from + BATCH, changes.size()));
			List<String> startedWithoutState = batch.stream()
				.map(RegistryChange::id)
				.filter(withoutState::contains)
				.toList();
			byte[] frame = Requests.write(MessageKind.CHANGES, batch.size() * 64, (writer) -> {
				writer.writeAll(batch, (to, change) -> change.writeTo(to));
				writer.writeAll(startedWithoutState, WireWriter::writeString);
			});
			switch (this.synchronization.channel()) {
				case MESSAGES -> spread(others, frame);
				case REPLICATED_MAP -> {
					this.requests.broadcast(frame);
					this.monitor.synchronizing((long) frame.length * others.size());
				}
			}
		}
	}

	/**
	 * Send a message to nodes by the route that the synchronization strategy chooses.
	 */
	private void spread(List<HubNode> nodes, byte[] frame) {
		Cluster cluster = this.nodes.cluster();
		List<HubNode> current = nodes.stream().filter((node) -> cluster.member(node.id()) != null).toList();
		for (Relay relay : this.synchronization.relays(current, this.context.random())) {
			String member = cluster.member(relay.node().id());
			if (member == null) {
				continue;
			}
			this.monitor.synchronizing(frame.length);
			if (relay.others().isEmpty()) {
				this.requests.sendOneWay(member, frame);
			}
			else {
				this.requests.sendOneWay(member, MessageKind.RELAY, frame.length + 24 * relay.others().size(),
						(writer) -> writer.writeAll(relay.others(), (to, node) -> to.writeString(node.id()))
							.writeBytes(frame));
			}
		}
	}

	/**
	 * Apply a relayed message and forward it to further nodes.
	 * @param message the ids of the nodes to forward to, followed by the relayed message
	 */
	public void relay(WireReader message) {
		Set<String> ids = new HashSet<>(message.readAll(WireFields::readName));
		byte[] relayed = message.readBytes();
		Frame frame = Frame.read(relayed);
		switch (frame.kind()) {
			case CHANGES -> changed(frame.body());
			case DIGESTS -> compare(frame.body());
			default -> throw new WireException("Message " + frame.kind() + " must not be relayed");
		}
		spread(this.nodes.cluster().others().stream().filter((node) -> ids.contains(node.id())).toList(), relayed);
	}

	/**
	 * Apply the changes that another node has published.
	 */
	public void changed(WireReader message) {
		List<RegistryChange> changes = message.readAll(RegistryChange::readFrom);
		List<String> withoutState = message.readAll(WireFields::readProcess);
		changes.forEach(this.registry::apply);
		this.withoutState.accept(withoutState);
	}

	/**
	 * Load the whole directory into the registry.
	 */
	public CompletionStage<?> load() {
		return fetch(Slots.all());
	}

	/**
	 * Load the whole directory into the registry after a network partition has healed,
	 * and send its digests to the other nodes so that they check their registries too.
	 */
	public CompletionStage<Void> loadMerged() {
		return fetch(Slots.all()).thenAccept((replies) -> publishDigests(this.nodes.cluster(), replies));
	}

	/**
	 * Read slots of the directory and merge them with the registry.
	 */
	CompletionStage<Map<Integer, SlotReply>> fetch(Collection<Integer> slots) {
		return this.directory.ask(slots, new SlotCommand.ReadAll()).thenApply((replies) -> {
			replies.forEach(this::merge);
			return replies;
		});
	}

	/**
	 * Fetch slots, and wait until the records that they have lost are restored.
	 */
	CompletionStage<Void> repair(Collection<Integer> slots) {
		return this.directory.ask(slots, new SlotCommand.ReadAll())
			.thenCompose((replies) -> CompletableFuture.allOf(replies.entrySet()
				.stream()
				.map((reply) -> merge(reply.getKey(), reply.getValue()).toCompletableFuture())
				.toArray(CompletableFuture[]::new)));
	}

	/**
	 * Compare digests of the directory with the registry, and send the digests of the
	 * slots that this node is responsible for to the other nodes.
	 * @return completes when the digests have been sent
	 */
	public CompletionStage<Void> publishDigests() {
		Cluster cluster = this.nodes.cluster();
		List<Integer> own = responsibleSlots(cluster);
		boolean all = this.synchronization.comparesOnEveryNode();
		return this.directory.ask(all ? Slots.all() : own, new SlotCommand.Digest()).thenAccept((replies) -> {
			compare(replies);
			Map<Integer, SlotReply> published = new HashMap<>(replies);
			published.keySet().retainAll(own);
			publishDigests(cluster, published);
		});
	}

	private void publishDigests(Cluster cluster, Map<Integer, SlotReply> replies) {
		if (replies.isEmpty()) {
			return;
		}
		spread(cluster.others(), Requests.write(MessageKind.DIGESTS, replies.size() * 20, (writer) -> {
			writer.writeInt(replies.size());
			replies
				.forEach((slot, reply) -> writer.writeInt(slot).writeLong(reply.revision()).writeLong(reply.digest()));
		}));
	}

	/**
	 * Return the directory slots for which this node publishes digests and looks for
	 * orphaned processes. If every member of the cluster runs the hub, the owner of a
	 * slot is responsible for it. Otherwise, the slots are divided evenly among the
	 * nodes. A joining node may not do this work yet, so the other nodes then also divide
	 * all slots among themselves.
	 */
	public List<Integer> responsibleSlots(Cluster cluster) {
		List<HubNode> nodes = cluster.view().nodes();
		List<Integer> own = (nodes.size() == this.membership.members().size()) ? this.directory.ownedSlots()
				: shareAmong(nodes);
		List<HubNode> joined = nodes.stream().filter((node) -> !this.nodes.isJoining(node.id())).toList();
		return (joined.size() == nodes.size()) ? own
				: Stream.concat(own.stream(), shareAmong(joined).stream()).distinct().toList();
	}

	private List<Integer> shareAmong(List<HubNode> nodes) {
		int rank = nodes.indexOf(this.context.node());
		return IntStream.range(0, Slots.COUNT)
			.filter((slot) -> slot % Math.max(1, nodes.size()) == rank)
			.boxed()
			.toList();
	}

	/**
	 * Compare the registry with the digests that another node has sent.
	 */
	public void compare(WireReader message) {
		int count = message.readCount();
		Map<Integer, SlotReply> replies = new HashMap<>();
		for (int i = 0; i < count; i++) {
			int slot = message.readInt();
			SlotReply reply = new SlotReply(message.readLong(), 0, message.readLong(), List.of(), List.of());
			if (slot >= 0 && slot < Slots.COUNT) {
				replies.put(slot, reply);
			}
		}
		compare(replies);
	}

	private void compare(Map<Integer, SlotReply> digests) {
		boolean first;
		synchronized (this.suspects) {
			first = this.suspects.isEmpty();
			digests.forEach((slot, reply) -> {
				if (differs(slot, reply)) {
					this.suspects.add(slot);
				}
			});
			first &= !this.suspects.isEmpty();
		}
		if (first) {
			this.context.later(RECHECK_DELAY, this::recheck);
		}
	}

	/**
	 * Return whether the digest of a slot differs from the registry, and track since when
	 * it has differed.
	 */
	private boolean differs(int slot, SlotReply reply) {
		boolean differs = this.registry.digest(slot) != reply.digest();
		if (differs) {
			this.behind.putIfAbsent(slot, this.context.now());
		}
		else {
			this.behind.remove(slot);
		}
		return differs;
	}

	private void recheck() {
		Set<Integer> slots;
		synchronized (this.suspects) {
			slots = new TreeSet<>(this.suspects);
			this.suspects.clear();
		}
		this.directory.ask(slots, new SlotCommand.Digest()).thenAccept((replies) -> {
			List<Integer> different = new ArrayList<>();
			replies.forEach((slot, reply) -> {
				if (differs(slot, reply)) {
					different.add(slot);
				}
			});
			if (!different.isEmpty()) {
				fetch(different);
			}
		});
	}

	/**
	 * Merge a slot of the directory with the registry. The registry receives the newer
	 * records of the slot, and the records that the slot has lost are written back to the
	 * directory.
	 * @return completes when the lost records have been written back
	 */
	private CompletionStage<Void> merge(int slot, SlotReply reply) {
		this.behind.remove(slot);
		Map<String, ProcessRecord> there = new HashMap<>();
		for (ProcessRecord record : reply.records()) {
			there.put(record.id(), record);
			this.registry.apply(RegistryChange.of(record));
		}
		List<SlotOperation> lost = new ArrayList<>();
		// A blank slot cannot tell whether it has lost data
		if (reply.revision() == 0 || reply.incompleteUpToRevision() > 0) {
			this.registry.removed(slot)
				.forEach((id, incarnation) -> lost.add(new SlotOperation.MarkRemoved(id, incarnation)));
			lost.addAll(removedBefore(slot));
		}
		for (RegistryChange known : this.registry.snapshot(slot)) {
			ProcessRecord current = there.get(known.id());
			ProcessRecord record = known.record();
			if (known.revision() <= reply.revision() && known.revision() > reply.incompleteUpToRevision()) {
				correct(known.id(), current, reply.revision());
			}
			else if (record != null && (current == null || current.revision() < record.revision())) {
				lost.add(restoration(record, current));
			}
			else if (record == null && current != null && current.replicaNumber() == 0
					&& this.registry.hasTombstone(current)) {
				// The registry knows that the process was removed, but the directory
				// still has it, because the only copy of the slot with the removal was
				// lost. Repeat the removal
				lost.add(new SlotOperation.MarkRemoved(current.id(), current.incarnation()));
			}
			else if (record == null && current != null) {
				this.undetected.adoptIfHidden(current);
			}
		}
		if (!lost.isEmpty()) {
			// Sort by replica number, because the directory restores an additional
			// replica only if it has the first instance of the process
			lost.sort(Comparator.comparingInt((operation) -> ReplicaId.number(operation.id())));
			return restore(lost);
		}
		return CompletableFuture.completedStage(null);
	}

	/**
	 * Return the operation that restores a record which the directory has lost.
	 * <p>
	 * After the loss, a failover may have assigned the process to another live node.
	 * Revisions do not show which of the two assignments is newer, so the lost one is
	 * restored only if it {@link #prevails}. Otherwise the operation deliberately carries
	 * the directory's own record. The directory rejects it, and the reply to the
	 * rejection corrects the registry of this node.
	 */
	private SlotOperation restoration(ProcessRecord lost, @Nullable ProcessRecord current) {
		boolean competing = current != null && current.incarnation() == lost.incarnation()
				&& current.token() != lost.token() && this.nodes.cluster().member(current.node()) != null;
		return new SlotOperation.Restore((current != null && competing && !prevails(lost, current)) ? current : lost);
	}

	/**
	 * Return whether an assignment that the directory has lost should replace the one
	 * that it has now. This is the case if this node runs an instance of the lost
	 * assignment, or if the current assignment names this node but has no running
	 * instance here.
	 */
	private boolean prevails(ProcessRecord lost, ProcessRecord current) {
		Assignment here = this.supervisor.assignment(lost.process());
		boolean runsCurrent = InstanceCheck.isContinued(here, current)
				&& !this.supervisor.isSuspended(current.process(), current.replicaNumber());
		return InstanceCheck.isContinued(here, lost)
				|| (current.node().equals(this.context.node().id()) && !runsCurrent);
	}

	/**
	 * Return the operations that restore the registry's records of the given processes,
	 * in case the directory has lost them.
	 * @return completes with the operations, immediately if none of the processes is in
	 * the registry
	 */
	public CompletionStage<List<SlotOperation>> restorations(Collection<String> ids) {
		List<String> known = ids.stream().filter((id) -> this.registry.get(id) != null).toList();
		if (known.isEmpty()) {
			return CompletableFuture.completedStage(List.of());
		}
		return this.directory.read(known).thenApply((replies) -> {
			List<SlotOperation> restorations = new ArrayList<>();
			replies.forEach((id, reply) -> {
				ProcessRecord record = this.registry.get(id);
				if (record != null) {
					restorations.add(restoration(record, reply.outcome().present()));
				}
			});
			return restorations;
		});
	}

	/**
	 * Correct the registry from a reply of the directory.
	 * @return the record that now applies, or {@code null} if the process was removed
	 */
	private @Nullable ProcessRecord correct(String id, @Nullable ProcessRecord current, long slotRevision) {
		ProcessRecord known = this.registry.get(id);
		if (current == null && known != null && this.undetected.restoreIfRunning(known, slotRevision)) {
			return known;
		}
		if (current != null && known == null && removeIfStopped(current)) {
			return null;
		}
		this.registry.correct((current != null) ? RegistryChange.of(current) : RegistryChange.removal(id, slotRevision),
				slotRevision);
		return current;
	}

	/**
	 * Repeat the removal of a record if this node knows that its process was stopped,
	 * because the directory may have lost the removal.
	 * @param current the record in the directory
	 * @return whether the process was stopped
	 */
	public boolean removeIfStopped(ProcessRecord current) {
		return this.undetected.removeIfStopped(current);
	}

	/**
	 * Return a stage that completes when this node is no longer restoring the records of
	 * the given local instances.
	 */
	public CompletionStage<Void> whenRestored(Collection<String> ids) {
		return this.undetected.whenDecided(ids);
	}

	/**
	 * Write records from the registry back to the directory if it has lost them. If it
	 * has not, the registry is corrected instead.
	 */
	public void restoreIfLost(List<ProcessRecord> records) {
		if (!records.isEmpty()) {
			restore(records.stream().<SlotOperation>map(SlotOperation.Restore::new).toList());
		}
	}

	CompletionStage<Void> restore(List<SlotOperation> lost) {
		return this.directory.change(lost).thenAccept((replies) -> {
			for (SlotOperation operation : lost) {
				DirectoryClient.RecordReply reply = replies.get(operation.id());
				if (reply != null && !reply.done()) {
					// Correct the registry, because the directory has removed the process
					// or has a newer record
					correct(operation.id(), reply.outcome().present(), reply.slotRevision());
				}
			}
		});
	}

	/**
	 * Read the records of processes from the directory and apply them to the registry.
	 * Records that the directory has lost are restored first.
	 * @return the replies by process id
	 */
	public CompletionStage<Map<String, DirectoryClient.RecordReply>> resolve(Collection<String> ids) {
		return this.directory.read(ids).thenCompose((replies) -> {
			List<SlotOperation> lost = new ArrayList<>();
			replies.forEach((id, reply) -> {
				ProcessRecord known = this.registry.get(id);
				if (known != null && reply.hasLost(known)) {
					lost.add(restoration(known, reply.outcome().present()));
				}
				else {
					learn(id, reply);
				}
			});
			CompletableFuture<Void> decided = this.undetected.whenDecided(ids);
			if (lost.isEmpty() && decided.isDone()) {
				return CompletableFuture.completedStage(replies);
			}
			return restore(lost).thenCompose((restored) -> decided).thenCompose((done) -> this.directory.read(ids));
		});
	}

	/**
	 * Refresh the registry, which may lag slightly, by reading the given processes from
	 * the directory.
	 * @return completes with the records of the processes that exist
	 */
	public CompletionStage<List<ProcessRecord>> learn(Collection<String> ids) {
		return this.directory.read(ids).thenCompose((replies) -> {
			List<ProcessRecord> current = new ArrayList<>();
			replies.forEach((id, reply) -> {
				ProcessRecord record = learn(id, reply);
				if (record != null) {
					current.add(record);
				}
			});
			return this.undetected.whenDecided(ids).thenApply((decided) -> {
				current
					.removeIf((record) -> Objects.requireNonNull(replies.get(record.id())).outcome().present() == null
							&& this.registry.get(record.id()) == null);
				return current;
			});
		});
	}

	/**
	 * Apply a reply of the directory to the registry. A process that is missing from the
	 * directory is treated as removed, unless the directory has lost it. A lost record is
	 * restored, even if the directory still has an older one.
	 * @return the current record, or {@code null} if the process was removed
	 */
	public @Nullable ProcessRecord learn(String id, DirectoryClient.RecordReply reply) {
		ProcessRecord known = this.registry.get(id);
		if (known != null && reply.hasLost(known)) {
			restore(List.of(restoration(known, reply.outcome().present())));
			return known;
		}
		ProcessRecord current = correct(id, reply.outcome().present(), reply.slotRevision());
		if (current != null && known == null) {
			this.undetected.adoptIfHidden(current);
		}
		return current;
	}

	/**
	 * Return the registry changes that remove the replicas which the first instance
	 * (replica 0) has replaced. A replica is replaced when the first instance is assigned
	 * to its node.
	 * @param first the current record of the first instance
	 */
	List<RegistryChange> replacedBy(ProcessRecord first) {
		return this.registry.replicas(first.id())
			.stream()
			.filter((replica) -> replica.node().equals(first.node()) && replica.revision() < first.revision())
			.map((replica) -> RegistryChange.removal(replica.id(), first.revision()))
			.toList();
	}

	public List<SlotOperation> removedBefore(int slot) {
		List<SlotOperation> removed = new ArrayList<>();
		this.registry.removedBefore(slot)
			.forEach((id, incarnations) -> incarnations
				.forEach((incarnation) -> removed.add(new SlotOperation.MarkRemoved(id, incarnation))));
		return removed;
	}

	/**
	 * Restore the records of processes whose assignments the directory has lost.
	 * @return completes when the reply of the directory has been applied to the registry
	 */
	public CompletionStage<Void> restoreAssignments(Collection<ProcessRecord> records) {
		return this.directory.rejoin(records, this.membership.local()).thenAccept((replies) -> {
			addTombstones(records, replies);
			replies.forEach(this::learn);
		});
	}

	/**
	 * Add tombstones to the registry for the processes that the directory refused to
	 * restore because they had been removed. This keeps them from being restored if the
	 * directory later loses its own tombstones.
	 */
	public void addTombstones(Collection<ProcessRecord> records, Map<String, DirectoryClient.RecordReply> replies) {
		for (ProcessRecord record : records) {
			DirectoryClient.RecordReply reply = replies.get(record.id());
			if (record.replicaNumber() == 0 && reply != null && !reply.done()) {
				this.registry.addTombstone(record);
			}
		}
	}

}
