/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.records;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.ProcessSupervisor;

/**
 * Repairs the effects of a data loss that a slot has not detected. A slot detects a loss
 * only if a node that knows a lost revision sends a change before the slot has issued
 * that revision again.
 */
final class UndetectedLosses {

	private static final long NO_EPOCH = 0;

	/**
	 * How long after the loss of a node a missing record is suspected to be lost. At
	 * other times, a missing tombstone has more likely been evicted by a very large stop.
	 */
	private static final Duration LOSS_PERIOD = Duration.ofSeconds(30);

	private static final Duration WATCH_INTERVAL = Duration.ofMillis(500);

	private final Map<String, CompletableFuture<Void>> pending = new ConcurrentHashMap<>();

	private final HubContext context;

	private final Nodes nodes;

	private final Registry registry;

	private final DirectoryClient directory;

	private final ProcessSupervisor supervisor;

	private final Synchronizer synchronizer;

	UndetectedLosses(HubContext context, Nodes nodes, Registry registry, DirectoryClient directory,
			ProcessSupervisor supervisor, Synchronizer synchronizer) {
		this.context = context;
		this.nodes = nodes;
		this.registry = registry;
		this.directory = directory;
		this.supervisor = supervisor;
		this.synchronizer = synchronizer;
	}

	/**
	 * Handle a missing record of a process that runs on this node. A stop leaves a
	 * tombstone, so the record is restored unless the slot has a tombstone for it.
	 * @param known the record in the registry
	 * @param slotRevision the revision of the slot when it lacked the record
	 * @return whether the registry must keep the record until the slot has replied
	 */
	boolean restoreIfRunning(ProcessRecord known, long slotRevision) {
		if (known.revision() > slotRevision || !isRunning(known) || !this.nodes.hasLostNodeWithin(LOSS_PERIOD)) {
			return false;
		}
		CompletableFuture<Void> decided = new CompletableFuture<>();
		if (this.pending.putIfAbsent(known.id(), decided) == null) {
			CompletableFuture.completedStage(known)
				.thenCompose((record) -> decide(record, slotRevision))
				.whenComplete((done, failure) -> {
					// After a failure, the next comparison of digests finds the record
					// again
					this.pending.remove(known.id());
					decided.complete(null);
				});
		}
		return true;
	}

	/**
	 * Return a future that completes when {@link #restoreIfRunning} has decided about the
	 * records of the given processes.
	 */
	CompletableFuture<Void> whenDecided(Collection<String> ids) {
		return CompletableFuture
			.allOf(ids.stream().map(this.pending::get).filter(Objects::nonNull).toArray(CompletableFuture[]::new));
	}

	private CompletionStage<Void> decide(ProcessRecord known, long slotRevision) {
		// The restoration raises the revision of the slot, so let the slot first detect
		// any further loss
		return this.directory.change(reportRevision(known.id()))
			.thenCompose((refused) -> this.directory.removed(known.id(), List.of(known.incarnation())))
			.thenCompose((removed) -> {
				if (!removed.isEmpty() || !isRunning(known)) {
					this.registry.correct(RegistryChange.removal(known.id(), slotRevision), slotRevision);
				}
				// A suspended instance only keeps its record in the registry until it
				// resumes, because the target of its move may already run the process
				else if (!this.supervisor.isSuspended(known.id(), 0)) {
					return this.synchronizer.restoreAssignments(List.of(known)).thenRun(() -> restored(known));
				}
				return CompletableFuture.completedStage(null);
			});
	}

	/**
	 * Return whether the instance of a record is on this node and shows that the record
	 * should exist. The instance may be starting, restarting or suspended for a move. The
	 * records of additional replicas and of passivated processes are dropped without a
	 * tombstone, so their instances prove nothing.
	 */
	private boolean isRunning(ProcessRecord known) {
		String id = known.id();
		return known.replicaNumber() == 0 && this.supervisor.epoch(id) == known.epoch()
				&& InstanceCheck.isContinued(this.supervisor.assignment(id), known)
				&& !this.supervisor.mayHaveBeenPassivated(id) && !this.registry.hasTombstone(known)
				&& !this.registry.isRemovedAfter(id, known.revision());
	}

	private void restored(ProcessRecord known) {
		ProcessRecord restored = this.registry.get(known.id());
		if (restored != null && !this.registry.hasTombstone(restored)) {
			this.synchronizer.publish(List.of(RegistryChange.of(restored)));
		}
		watchForStop(known, this.context.now() + LOSS_PERIOD.toNanos());
	}

	/**
	 * Remove a restored process again if another node reports that it has stopped the
	 * process. The reported removal has a lower revision than the restored record, and
	 * only leaves a tombstone in the registry.
	 */
	private void watchForStop(ProcessRecord known, long deadline) {
		ProcessRecord current = this.registry.get(known.id());
		if (current == null || current.incarnation() != known.incarnation() || this.context.now() - deadline > 0) {
			return;
		}
		if (this.registry.hasTombstone(known)) {
			this.directory.change(List.of(new SlotOperation.MarkRemoved(known.id(), known.incarnation())))
				.thenAccept((replies) -> replies.forEach((id, reply) -> {
					if (reply.outcome().present() != null) {
						this.synchronizer.applyAndPublish(
								List.of(RegistryChange.removal(id, reply.outcome().revision(), known.incarnation())));
					}
				}));
		}
		this.context.later(WATCH_INTERVAL, () -> watchForStop(known, deadline));
	}

	boolean removeIfStopped(ProcessRecord current) {
		boolean stopped = current.replicaNumber() == 0 && this.registry.isRemovedAfter(current.id(), current.revision())
				&& this.registry.hasTombstone(current);
		if (stopped) {
			// Do not publish the removal, because its new revision could hide a later
			// process with the same id, which the slot has lost too
			this.directory.change(List.of(new SlotOperation.MarkRemoved(current.id(), current.incarnation())));
		}
		return stopped;
	}

	/**
	 * Handle a record that the registry rejects, because an earlier process with the same
	 * id was removed at a higher revision, which the slot has lost.
	 * @param current the record in the directory
	 */
	void adoptIfHidden(ProcessRecord current) {
		if (this.registry.isRemovedAfter(current.id(), current.revision()) && !this.registry.hasTombstone(current)) {
			// The refusal corrects the registry
			this.synchronizer.restore(reportRevision(current.id()));
		}
	}

	/**
	 * Return a change that a slot always refuses. Like every change, it carries the
	 * highest revision that this node knows, from which the slot detects a loss.
	 */
	private static List<SlotOperation> reportRevision(String id) {
		return List.of(new SlotOperation.ClearHandover(id, NO_EPOCH));
	}

}
