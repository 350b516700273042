/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.reconcile;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

import org.apache.commons.logging.Log;

import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.engine.events.HookEvents;
import io.processhub.engine.events.Observer;
import io.processhub.engine.lifecycle.Activator;
import io.processhub.engine.lifecycle.PreviousNodes;
import io.processhub.engine.placement.Loads;
import io.processhub.engine.placement.Replicas;
import io.processhub.engine.records.DirectoryCommit;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.EscapingLog;
import io.processhub.observation.HubActivity;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.HubObservation;
import io.processhub.registry.Registry;
import io.processhub.state.UnreadableStateException;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.time.Backoff;

/**
 * Takes over the processes of departed nodes (failover). Each surviving node claims the
 * processes that now belong on it, and the directory lets only one claim per process
 * succeed.
 */
public final class Takeover {

	private static final Log logger = EscapingLog.of(Takeover.class);

	/**
	 * A record that is still orphaned after this time is probably one that no node can
	 * take over.
	 */
	private static final Duration RECENT_DEPARTURE = Duration.ofSeconds(5);

	private static final Backoff SWEEP_BACKOFF = Backoff.fixed(Duration.ofMillis(100));

	/**
	 * The slots for which a sweep is scheduled.
	 */
	private final Set<Integer> slotsToSweep = new TreeSet<>();

	private final HubContext context;

	private final Registry registry;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	private final Replicas replicas;

	private final HubMonitor monitor;

	private final Observer observer;

	private final HookEvents events;

	private final Loads loads;

	private final Activator activator;

	private final ReconcileTrigger trigger;

	public Takeover(HubContext context, Registry registry, Synchronizer synchronizer, Nodes nodes, BusyIds busy,
			ProcessSupervisor supervisor, Replicas replicas, HubMonitor monitor, Observer observer, HookEvents events,
			Loads loads, Activator activator, ReconcileTrigger trigger) {
		this.context = context;
		this.registry = registry;

		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.busy = busy;
		this.supervisor = supervisor;
		this.replicas = replicas;
		this.monitor = monitor;
		this.observer = observer;
		this.events = events;
		this.loads = loads;
		this.activator = activator;
		this.trigger = trigger;
	}

	/**
	 * Find the processes that the registry assigns to departed nodes and that now belong
	 * on this node.
	 */
	List<ProcessRecord> findInherited() {
		Cluster cluster = this.loads.takeover();
		List<ProcessRecord> mine = new ArrayList<>();
		for (String node : this.registry.nodes()) {
			if (cluster.member(node) == null && this.nodes.isDeparted(node)) {
				for (ProcessRecord record : this.registry.onNode(node)) {
					if (belongsHere(cluster, record)) {
						mine.add(record);
					}
				}
			}
		}
		if (!mine.isEmpty()) {
			this.events.locked(true);
		}
		return mine;
	}

	/**
	 * Return whether the registry still assigns processes to a node that has just
	 * departed, although the hub has the quorum to take them over.
	 */
	public boolean isPending() {
		return this.nodes.cluster().quorum() && this.registry.nodes()
			.stream()
			.map(this.nodes::departedAt)
			.anyMatch((since) -> since != null && this.context.now() - since < RECENT_DEPARTURE.toNanos());
	}

	private boolean belongsHere(Cluster cluster, ProcessRecord record) {
		return record.replicaNumber() == 0 && this.context.node().id().equals(this.replicas.successor(cluster, record));
	}

	/**
	 * Take over processes whose node is gone.
	 * @param records the last known records of the processes
	 * @return completes when the directory has processed the claims; fails if the
	 * directory did not respond
	 */
	CompletionStage<Void> takeOver(Collection<ProcessRecord> records) {
		return takeOver(records, Screening.NONE);
	}

	CompletionStage<Void> takeOver(Collection<ProcessRecord> records, Screening screening) {
		Map<String, ProcessRecord> orphans = new LinkedHashMap<>();
		Cluster cluster = this.nodes.cluster();
		List<ProcessRecord> reassigned = new ArrayList<>();
		for (ProcessRecord record : records) {
			if (this.synchronizer.removeIfStopped(record)) {
				continue;
			}
			ProcessRecord known = this.registry.get(record.id());
			if (known != null && known.incarnation() == record.incarnation() && known.epoch() > record.epoch()
					&& cluster.member(known.node()) != null) {
				// Do not claim the process: according to the registry, it has already
				// been reassigned to a live node, and a claim would replace that instance
				// with one that has older state. Restore the newer assignment instead, in
				// case the directory has lost it
				reassigned.add(known);
			}
			else if (record.state() != ProcessState.FAILED && this.context.types().get(record.spec().type()) != null
					&& cluster.fitsHere(record.spec()) && mayClaim(record) && this.busy.tryMark(record.id())) {
				orphans.put(record.id(), record);
			}
		}
		this.synchronizer.restoreIfLost(reassigned);
		return claim(orphans, screening);
	}

	/**
	 * Return whether a process may be claimed now, and otherwise examine its slot again
	 * soon. A node that has returned resumes its processes, and a claim would discard
	 * their state.
	 */
	private boolean mayClaim(ProcessRecord record) {
		String node = record.node();
		if (node.equals(this.context.node().id())
				|| (!this.nodes.mayHaveReturned(node) && this.nodes.cluster().member(node) == null)) {
			return true;
		}
		sweepLater(List.of(Slots.of(record.process())));
		return false;
	}

	/**
	 * Assign processes to this node and start them with the state that the directory
	 * holds.
	 * @param orphans the last known records by id. The caller must have marked them as
	 * busy, and this method removes the marks
	 * @return completes when the directory has processed the claims; fails if the
	 * directory did not respond
	 */
	CompletionStage<Void> claim(Map<String, ProcessRecord> orphans) {
		return claim(orphans, Screening.NONE);
	}

	private CompletionStage<Void> claim(Map<String, ProcessRecord> orphans, Screening screening) {
		if (orphans.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		long from = this.context.now();
		long token = this.context.token();
		List<SlotOperation> assignments = new ArrayList<>(orphans.size());
		orphans.values().forEach((record) -> assignments.add(assignment(record, token)));
		HubObservation observation = this.observer.operation(HubActivity.TAKEOVER, orphans::keySet, null);
		Set<String> unanswered = new HashSet<>(orphans.keySet());
		List<ProcessRecord> taken = Collections.synchronizedList(new ArrayList<>());
		Map<String, Throwable> failures = new ConcurrentHashMap<>();
		List<CompletableFuture<?>> starts = new ArrayList<>();
		Predicate<String> wanted = (id) -> mayClaim(Objects.requireNonNull(orphans.get(id)));
		PreviousNodes previous = (record) -> Objects.requireNonNullElse(orphans.get(record.id()), record).node();
		return this.synchronizer.commitBySlot(assignments, wanted, (commit) -> {
			List<ProcessRecord> accepted = accepted(commit, from);
			retryOutdatedClaims(orphans, commit);
			starts.add(screening.screen(accepted, (active) -> {
				taken.addAll(active);
				return this.activator.activate(active, previous).thenAccept(failures::putAll);
			}).toCompletableFuture());
		}, (answered) -> {
			unanswered.removeAll(answered);
			this.busy.unmark(answered);
		}).whenComplete((nothing, failure) -> {
			this.busy.unmark(unanswered);
			CompletableFuture.allOf(starts.toArray(CompletableFuture[]::new)).thenRun(() -> {
				report(orphans, taken, failures, from);
				if (failure != null) {
					observation.end(failure);
				}
				else {
					Observer.end(observation, taken.size(), failures, null);
				}
			});
		});
	}

	/**
	 * Return the operation that assigns a process to this node. If this node already has
	 * a replica of the process, that replica is promoted to the first instance.
	 */
	private SlotOperation assignment(ProcessRecord orphan, long token) {
		String local = this.context.node().id();
		ProcessRecord here = this.registry.on(local, orphan.id());
		Assignment running = this.supervisor.assignment(orphan.id());
		if (here == null || here.replicaNumber() == 0) {
			return new SlotOperation.Assign(orphan.id(), orphan.epoch(), local, token, null);
		}
		long continued = (running != null && InstanceCheck.of(running, here, local) == InstanceCheck.CURRENT)
				? running.token() : token;
		return new SlotOperation.Assign(orphan.id(), orphan.epoch(), local, continued, null, here.id());
	}

	/**
	 * Schedule a sweep for the processes that are still assigned to a node that is gone,
	 * because the directory did not have the claimed epoch. This happens while a lost
	 * record is being restored, and no further event would trigger its failover. Do the
	 * same for the processes that the lost node has already assigned to this node,
	 * because {@link InstanceReview} ignores a registry change that arrives during the
	 * claim.
	 */
	private void retryOutdatedClaims(Map<String, ProcessRecord> orphans, DirectoryCommit commit) {
		Cluster cluster = this.nodes.cluster();
		List<Integer> slots = new ArrayList<>();
		commit.replies().forEach((id, reply) -> {
			ProcessRecord claimed = orphans.get(id);
			ProcessRecord current = reply.outcome().present();
			ProcessRecord known = this.registry.get(id);
			boolean outdated = !reply.done() && claimed != null
					&& (current == null || current.epoch() != claimed.epoch());
			if (outdated && known != null
					&& (cluster.member(known.node()) == null || known.node().equals(this.context.node().id()))) {
				slots.add(Slots.of(known.process()));
			}
		});
		sweepLater(slots);
	}

	/**
	 * Sweep slots after a short delay, or as soon as this node may act again.
	 */
	synchronized void sweepLater(Collection<Integer> slots) {
		boolean scheduled = !this.slotsToSweep.isEmpty();
		if (this.slotsToSweep.addAll(slots) && !scheduled) {
			this.context.retryLater(SWEEP_BACKOFF, () -> this.trigger.sweep(takeSlotsToSweep()));
		}
	}

	private synchronized List<Integer> takeSlotsToSweep() {
		List<Integer> slots = List.copyOf(this.slotsToSweep);
		this.slotsToSweep.clear();
		return slots;
	}

	private List<ProcessRecord> accepted(DirectoryCommit commit, long from) {
		List<ProcessRecord> taken = new ArrayList<>();
		for (String id : commit.replies().keySet()) {
			ProcessRecord current = commit.acceptedOrRefresh(id);
			if (current != null) {
				taken.add(current);
				commit.publishReplacedReplicas(current);
			}
		}
		if (!taken.isEmpty()) {
			this.events.assigned(from);
		}
		return taken;
	}

	private void report(Map<String, ProcessRecord> orphans, List<ProcessRecord> taken, Map<String, Throwable> failures,
			long from) {
		recordDowntime(taken.size() - failures.size(), orphans.values());
		if (!taken.isEmpty() && logger.isDebugEnabled()) {
			logger.debug("Hub '%s' took over %d processes in %d ms".formatted(this.context.hubId(),
					taken.size() - failures.size(), (this.context.now() - from) / 1_000_000));
		}
		Map<String, Throwable> others = new LinkedHashMap<>(failures);
		// Leave processes with unreadable state out of the warning, because
		// ProcessRedirector handles and logs them
		others.keySet().removeAll(UnreadableStateException.filter(failures).keySet());
		if (!others.isEmpty()) {
			Map.Entry<String, Throwable> first = others.entrySet().iterator().next();
			logger.warn("Hub '%s' could not take over %d processes, the first is '%s': %s"
				.formatted(this.context.hubId(), others.size(), first.getKey(), first.getValue()));
		}
	}

	/**
	 * Record how long the processes were down, measured from the departure of their
	 * previous nodes. Nothing is recorded if those nodes are still present.
	 */
	private void recordDowntime(int running, Collection<ProcessRecord> orphans) {
		if (running == 0) {
			return;
		}
		long now = this.context.now();
		orphans.stream()
			.map(ProcessRecord::node)
			.distinct()
			.map(this.nodes::departedAt)
			.filter(Objects::nonNull)
			.mapToLong((since) -> now - since)
			.max()
			.ifPresent((nanos) -> this.monitor.takenOver(running, Duration.ofNanos(nanos)));
	}

	/**
	 * Selects the claimed processes that are activated.
	 */
	@FunctionalInterface
	interface Screening {

		Screening NONE = (claimed, activation) -> activation.apply(claimed);

		/**
		 * Pass processes to the activation, and dispose of the others.
		 * @return completes when every process has been dealt with
		 */
		CompletionStage<?> screen(List<ProcessRecord> claimed,
				Function<List<ProcessRecord>, CompletionStage<?>> activation);

	}

}
