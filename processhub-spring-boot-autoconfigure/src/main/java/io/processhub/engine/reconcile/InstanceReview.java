/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.reconcile;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessState;
import io.processhub.StopReason;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.ReplicaId;
import io.processhub.engine.lifecycle.Activator;
import io.processhub.engine.placement.ReplicaPlan;
import io.processhub.engine.placement.UnreadableStates;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.replication.UnreachableStates;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.ReconcileTrigger;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Compares the instances on this node with the directory. Starts the instances that are
 * missing, and stops those that are not assigned to this node.
 */
public final class InstanceReview {

	private static final Log logger = EscapingLog.of(InstanceReview.class);

	private static final Duration BUSY_CHECK_INTERVAL = Duration.ofMillis(500);

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final BusyIds busy;

	private final ProcessSupervisor supervisor;

	private final NodeReadiness readiness;

	private final ReconcileTrigger trigger;

	private final UnreadableStates unreadable;

	private final UnreachableStates unreachable;

	private final Activator activator;

	/**
	 * The processes whose review is postponed because this node was starting, migrating
	 * or otherwise changing them ({@link BusyIds}).
	 */
	private final Set<String> postponed = new HashSet<>();

	public InstanceReview(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			BusyIds busy, ProcessSupervisor supervisor, NodeReadiness readiness, ReconcileTrigger trigger,
			UnreadableStates unreadable, UnreachableStates unreachable, Activator activator) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.busy = busy;
		this.supervisor = supervisor;
		this.readiness = readiness;
		this.trigger = trigger;
		this.unreadable = unreadable;
		this.unreachable = unreachable;
		this.activator = activator;
	}

	/**
	 * React to a registry change. Stops the instance of a process that was removed or
	 * assigned to another node, and triggers a sweep if the process should run here but
	 * does not.
	 * @param replicated whether the state of the process is replicated under a quorum
	 */
	public void registryChanged(RegistryChange change, boolean replicated) {
		if (!this.readiness.isRunning()) {
			return;
		}
		String process = ReplicaId.process(change.id());
		Assignment here = this.supervisor.assignment(process);
		ProcessRecord record = this.registry.on(this.context.node().id(), process);
		if (record != null) {
			boolean failed = record.state() == ProcessState.FAILED && here != null;
			boolean behind = InstanceCheck.of(here, record, this.context.node().id()).isBehind();
			if (failed || (behind && !this.busy.contains(process))) {
				// The local instance does not match its record, so let a sweep start,
				// stop or update it. Possible causes: the request to run the process was
				// lost; that request was retried after the process had permanently
				// failed; or the epoch was raised after a network partition
				this.trigger.sweep();
			}
			return;
		}
		ProcessRecord elsewhere = change.record();
		if (here != null && ReplicaId.isAdditionalReplica(change.id()) && this.registry.get(process) != null) {
			// Do not stop the replica yet, but let a sweep check the directory. Its
			// record may be gone only because it was promoted to replica 0, by a change
			// that has not arrived here yet
			this.trigger.sweep();
			return;
		}
		long since = (elsewhere != null) ? elsewhere.epoch() : change.revision();
		if (here != null && here.epoch() < since && !this.busy.contains(process)) {
			this.context.background().execute(() -> {
				if (elsewhere != null) {
					this.supervisor.stop(Map.of(process, here.epoch()), StopReason.FENCED);
				}
				else if (change.incarnation() != 0) {
					this.supervisor.stopRemoved(process, here.epoch());
				}
				else {
					this.supervisor.stopWithoutEntry(process, here.epoch(), replicated);
				}
			});
		}
	}

	/**
	 * Find the local instances that do not match the registry, read their records from
	 * the directory, and start or stop instances accordingly.
	 */
	CompletionStage<Void> review() {
		String local = this.context.node().id();
		Map<String, @Nullable Assignment> mismatched = new HashMap<>();
		for (String id : this.supervisor.ids()) {
			collectIfMismatched(id, this.registry.on(local, id), mismatched);
		}
		this.registry.onNode(local).forEach((record) -> collectIfMismatched(record.process(), record, mismatched));
		mismatched.keySet().removeIf(this::postponeIfBusy);
		// Read the local assignments again. A start or move that was in progress at the
		// first read may have finished before the busy check above, which would leave an
		// outdated assignment in the map
		mismatched.replaceAll((process, here) -> this.supervisor.assignment(process));
		if (mismatched.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		Set<String> records = new HashSet<>(mismatched.keySet());
		mismatched.keySet()
			.forEach((process) -> this.registry.replicas(process).forEach((replica) -> records.add(replica.id())));
		Set<String> starting = new HashSet<>(mismatched.keySet());
		starting.removeIf((process) -> isContinued(process, mismatched.get(process)));
		return this.directory.read(records, starting).thenAccept((replies) -> correct(mismatched, replies));
	}

	/**
	 * If another operation is working on a process, schedule its review for later.
	 * Skipping the review would not be safe, because that operation may leave the process
	 * without an instance. For example, a start runs no instance if it finds the process
	 * already assigned.
	 * @return whether the process is busy
	 */
	private boolean postponeIfBusy(String process) {
		if (!this.busy.contains(process)) {
			return false;
		}
		synchronized (this.postponed) {
			if (this.postponed.isEmpty()) {
				this.context.later(BUSY_CHECK_INTERVAL, this::checkPostponed);
			}
			this.postponed.add(process);
		}
		return true;
	}

	private void checkPostponed() {
		List<String> processes;
		synchronized (this.postponed) {
			processes = List.copyOf(this.postponed);
			this.postponed.clear();
		}
		if (!this.readiness.isRunning()) {
			return;
		}
		Map<String, @Nullable Assignment> mismatched = new HashMap<>();
		for (String process : processes) {
			if (!postponeIfBusy(process) && !isWaiting(process)) {
				collectIfMismatched(process, this.registry.on(this.context.node().id(), process), mismatched);
			}
		}
		if (!mismatched.isEmpty()) {
			this.trigger.sweep();
		}
	}

	private boolean isWaiting(String process) {
		return this.unreadable.whyWaiting(process) != null || this.unreachable.whyWaiting(process) != null;
	}

	/**
	 * Return whether the local instance keeps running with its in-memory state, according
	 * to the registry. If not, the caller also reads the last checkpoint from the
	 * directory, because the process may have run here before and a new instance must
	 * continue from it.
	 */
	private boolean isContinued(String process, @Nullable Assignment here) {
		String local = this.context.node().id();
		InstanceCheck check = InstanceCheck.of(here, this.registry.on(local, process), local);
		return check == InstanceCheck.RENEWED || check == InstanceCheck.AHEAD;
	}

	private void collectIfMismatched(String process, @Nullable ProcessRecord record,
			Map<String, @Nullable Assignment> mismatched) {
		Assignment here = this.supervisor.assignment(process);
		InstanceCheck check = InstanceCheck.of(here, record, this.context.node().id());
		if (check != InstanceCheck.CURRENT && check != InstanceCheck.ABSENT) {
			mismatched.put(process, here);
		}
	}

	/**
	 * Start or stop instances, or restore their records, according to the replies of the
	 * directory.
	 * @param mismatched the assignments of the instances at the time of the request, by
	 * process id
	 */
	private void correct(Map<String, @Nullable Assignment> mismatched,
			Map<String, DirectoryClient.RecordReply> replies) {
		if (!this.readiness.isRunning()) {
			// The hub has stopped in the meantime, so no instance must be started
			return;
		}
		String local = this.context.node().id();
		Map<String, ProcessRecord> records = new HashMap<>();
		replies.forEach((id, reply) -> {
			ProcessRecord record = reply.outcome().present();
			if (!this.busy.contains(id)) {
				this.synchronizer.learn(id, reply);
			}
			if (record != null && record.node().equals(local)) {
				records.merge(record.process(), record, ReplicaPlan::effectiveRecord);
			}
		});
		Map<String, Long> strays = new HashMap<>();
		List<ProcessRecord> missing = new ArrayList<>();
		List<ProcessRecord> ahead = new ArrayList<>();
		mismatched.forEach((process, here) -> {
			if (!replies.containsKey(process) || postponeIfBusy(process)) {
				return;
			}
			ProcessRecord record = records.get(process);
			InstanceCheck check = InstanceCheck.of(here, record, local);
			if (record != null && check.isBehind() && (here == null || here.epoch() < record.epoch())
					&& this.context.types().containsKey(record.spec().type())) {
				missing.add(record);
			}
			else if (here != null && check == InstanceCheck.STRAY && here.equals(this.supervisor.assignment(process))) {
				strays.put(process, here.epoch());
			}
			else if (here != null && record != null && check == InstanceCheck.AHEAD
					&& here.equals(this.supervisor.assignment(process))) {
				ahead.add(record.withAssignment(here.epoch(), here.token()));
			}
		});
		stop(strays);
		if (!ahead.isEmpty()) {
			this.synchronizer.restoreAssignments(ahead);
		}
		start(missing);
	}

	private void stop(Map<String, Long> strays) {
		if (!strays.isEmpty()) {
			logger.warn("Hub '%s' stops %d instances that are not assigned to this node".formatted(this.context.hubId(),
					strays.size()));
			this.supervisor.stop(strays, StopReason.FENCED).thenRun(this.trigger::sweep);
		}
	}

	private void start(List<ProcessRecord> missing) {
		if (missing.isEmpty()) {
			return;
		}
		String text = "Hub '%s' starts %d processes that are assigned to this node but do not run"
			.formatted(this.context.hubId(), missing.size());
		if (missing.stream().map(ProcessRecord::process).allMatch(this::isWaiting)) {
			logger.debug(text);
		}
		else {
			logger.warn(text);
		}
		this.activator.activate(missing);
	}

}
