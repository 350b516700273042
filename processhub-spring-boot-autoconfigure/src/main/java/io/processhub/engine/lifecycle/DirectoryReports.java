/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessState;
import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.Synchronizer;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;

/**
 * Reports restarts, terminations and failures of local processes to the directory.
 * Reports are collected briefly, sent as a batch, and retried until the directory has
 * accepted them.
 */
public final class DirectoryReports {

	private static final Log logger = EscapingLog.of(DirectoryReports.class);

	private static final Duration BATCH_DELAY = Duration.ofMillis(50);

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final Synchronizer synchronizer;

	private final Nodes nodes;

	private final BusyIds busy;

	private final BiConsumer<String, List<ProcessRecord>> successors;

	private final StoredProcesses stored;

	private final Map<String, SlotOperation> pending = new HashMap<>();

	private boolean scheduled;

	/**
	 * Create a reporter.
	 * @param successors receives a node id and the replicas on that node that the
	 * directory has promoted to first instance
	 */
	public DirectoryReports(HubContext context, Registry registry, DirectoryClient directory, Synchronizer synchronizer,
			Nodes nodes, BusyIds busy, BiConsumer<String, List<ProcessRecord>> successors, StoredProcesses stored) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.synchronizer = synchronizer;
		this.nodes = nodes;
		this.busy = busy;
		this.successors = successors;
		this.stored = stored;
	}

	public void restarted(String id, long epoch, int restarts) {
		report(new SlotOperation.UpdateStatus(recordId(id, epoch), epoch, ProcessState.RUNNING, restarts));
		settled(id, epoch);
	}

	/**
	 * Report that an instance has terminated, which ends its process on all nodes.
	 */
	public void ended(String id, long epoch) {
		ProcessRecord record = this.registry.get(recordId(id, epoch));
		report((record != null && record.replicaNumber() > 0)
				? new SlotOperation.RemoveIncarnation(id, record.incarnation()) : new SlotOperation.Remove(id, epoch));
	}

	public void failed(String id, long epoch, int restarts) {
		logger.warn("Process '%s' of hub '%s' permanently failed after %d restarts".formatted(id, this.context.hubId(),
				restarts));
		report(new SlotOperation.UpdateStatus(recordId(id, epoch), epoch, ProcessState.FAILED, restarts));
	}

	public boolean hasOtherInstance(String id, long epoch) {
		ProcessRecord first = this.registry.get(id);
		return first != null && first.epoch() == epoch
				&& this.registry.replicas(id)
					.stream()
					.anyMatch((record) -> record.state() == ProcessState.RUNNING
							&& this.nodes.cluster().member(record.node()) != null);
	}

	/**
	 * Have the directory promote a running replica, by reporting the permanent failure of
	 * the first instance again. This is needed if the replica was not yet known when the
	 * failure was first reported.
	 * @param first the record of the failed first instance
	 */
	void promoteReplica(ProcessRecord first) {
		report(new SlotOperation.UpdateStatus(first.id(), first.epoch(), ProcessState.FAILED, first.restarts()));
	}

	/**
	 * Report that an instance has started, so that the directory can discard the handover
	 * state that it kept for the instance.
	 * @param epoch the epoch of the instance's assignment
	 */
	public void settled(String id, long epoch) {
		report(new SlotOperation.ClearHandover(recordId(id, epoch), epoch));
	}

	/**
	 * Report the state of an instance that is slow to stop, so that the directory keeps
	 * it as the handover state for the next instance.
	 */
	public void salvaged(String id, long epoch, byte[] state) {
		report(new SlotOperation.Checkpoint(recordId(id, epoch), epoch, SlotOperation.Checkpoint.HANDOVER, state));
	}

	/**
	 * Return the record id of the instance of a process that has the given epoch.
	 */
	private String recordId(String process, long epoch) {
		for (ProcessRecord replica : this.registry.replicas(process)) {
			if (replica.epoch() == epoch) {
				return replica.id();
			}
		}
		return process;
	}

	private synchronized void report(SlotOperation operation) {
		if (this.pending.put(key(operation), operation) == null) {
			this.busy.mark(List.of(operation.id()));
		}
		schedule();
	}

	private static String key(SlotOperation operation) {
		return operation.id() + (changesHandover(operation) ? "/handover" : "/status");
	}

	private static boolean changesHandover(SlotOperation operation) {
		return operation instanceof SlotOperation.ClearHandover || operation instanceof SlotOperation.Checkpoint;
	}

	private void schedule() {
		if (!this.scheduled) {
			this.scheduled = true;
			this.context.later(BATCH_DELAY, this::flush);
		}
	}

	/**
	 * Send the collected reports to the directory now.
	 * @return a stage that completes when the request has succeeded or failed
	 */
	public CompletionStage<Void> flush() {
		List<SlotOperation> operations;
		synchronized (this) {
			this.scheduled = false;
			operations = new ArrayList<>(this.pending.values());
			this.pending.clear();
		}
		if (operations.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		List<SlotOperation> handovers = operations.stream().filter(DirectoryReports::changesHandover).toList();
		List<SlotOperation> others = operations.stream().filter((each) -> !changesHandover(each)).toList();
		return send(others).thenCompose((done) -> send(handovers));
	}

	private CompletionStage<Void> send(List<SlotOperation> operations) {
		if (operations.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		return this.directory.change(operations).handle((replies, failure) -> {
			if (failure != null) {
				requeue(operations);
				return null;
			}
			List<RegistryChange> changes = new ArrayList<>();
			Map<String, List<ProcessRecord>> successors = new HashMap<>();
			for (SlotOperation operation : operations) {
				apply(operation, replies.get(operation.id()), changes, successors);
			}
			changes.forEach(this.registry::apply);
			this.busy.unmark(operations.stream().map(SlotOperation::id).toList());
			this.synchronizer.publish(changes);
			successors.forEach(this.successors);
			return null;
		});
	}

	private synchronized void requeue(List<SlotOperation> operations) {
		for (SlotOperation operation : operations) {
			if (this.pending.putIfAbsent(key(operation), operation) != null) {
				this.busy.unmark(List.of(operation.id()));
			}
		}
		schedule();
	}

	private void apply(SlotOperation operation, DirectoryClient.@Nullable RecordReply reply,
			List<RegistryChange> changes, Map<String, List<ProcessRecord>> successors) {
		if (reply == null || !reply.done()) {
			return;
		}
		ProcessRecord current = reply.outcome().present();
		if (current != null && (operation instanceof SlotOperation.Remove
				|| operation instanceof SlotOperation.RemoveIncarnation)) {
			changes.add(RegistryChange.removal(operation.id(), reply.outcome().revision(), current.incarnation()));
			this.stored.removeEnded(List.of(current.withRevision(reply.outcome().revision())));
		}
		else if (operation instanceof SlotOperation.UpdateStatus amend && current != null) {
			if (current.state() == amend.state()) {
				changes.add(RegistryChange.of(current));
			}
			else {
				this.registry.apply(RegistryChange.of(current));
				successors.computeIfAbsent(current.node(), (node) -> new ArrayList<>())
					.add(current.withHandover(reply.outcome().handover()));
			}
		}
	}

}
