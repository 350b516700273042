/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.StopReason;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.engine.writer.Fence;
import io.processhub.logging.ErrorText;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.registry.Registry;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.persistence.Assignment;

/**
 * Manages the {@linkplain StateLease leases} of the instances on this node. Acquires a
 * lease before an instance starts, and routes the writes of the instance to that lease.
 * Thread-safe.
 */
final class StateLeases {

	private static final Log logger = EscapingLog.of(StateLeases.class);

	private static final long ANY_EPOCH = 0;

	private static final int ATTEMPTS_BEFORE_WARNING = 20;

	private static final Duration RESTART_DELAY = Duration.ofMillis(500);

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final RegisterTable table;

	private final RegisterAcquirer acquirer;

	private final EpochRaiser epochs;

	private final Fence fence;

	private final Map<String, Entry> entries = new ConcurrentHashMap<>();

	/**
	 * The processes that are assigned to this node but cannot start, because their newest
	 * state may be on missing nodes.
	 */
	private final Set<String> waiting = ConcurrentHashMap.newKeySet();

	private final RateLimitedLog warnings;

	StateLeases(HubContext context, Registry registry, Nodes nodes, RegisterTable table, RegisterAcquirer acquirer,
			EpochRaiser epochs, Fence fence) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.table = table;
		this.acquirer = acquirer;
		this.epochs = epochs;
		this.fence = fence;
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	/**
	 * Acquire the lease for an instance that is about to start, and read the replicated
	 * state of its process. The caller must call {@link #activated} afterwards.
	 * @return completes with a copy of the activation that carries the newest state, or
	 * fails with a {@link ProcessUnavailableException}
	 */
	CompletionStage<Activation> acquire(Activation activation) {
		String id = activation.spec().id();
		ProcessRecord record = this.registry.get(id);
		if (record == null) {
			return CompletableFuture.failedStage(unavailable(id, "it was stopped"));
		}
		Entry entry = new Entry(newLease(record, activation.epoch(), activation.token()), new CompletableFuture<>());
		Entry before;
		synchronized (this.entries) {
			before = this.entries.get(id);
			if (before != null && before.activating && before.lease.token() == activation.token()
					&& !before.acquired.isCompletedExceptionally()) {
				return before.acquired;
			}
			before = this.entries.put(id, entry);
		}
		long previousSession = 0;
		if (before != null) {
			before.lease.close(false);
			previousSession = (before.started && before.lease.token() == activation.token()) ? before.lease.session()
					: 0;
		}
		attempt(entry, activation, previousSession, 1);
		return entry.acquired;
	}

	private StateLease newLease(ProcessRecord record, long epoch, long token) {
		return new StateLease(this.context, this.acquirer, record.withAssignment(epoch, token), this::superseded);
	}

	private void attempt(Entry entry, Activation activation, long previousSession, int number) {
		String id = entry.lease.id();
		ProcessRecord record = this.registry.get(id);
		if (this.entries.get(id) != entry || record == null || !record.node().equals(this.context.node().id())
				|| record.token() != activation.token()) {
			entry.acquired.completeExceptionally(unavailable(id, "it was stopped or moved"));
		}
		else if (!this.nodes.cluster().quorum()) {
			entry.acquired.completeExceptionally(this.context.noQuorumException(id));
		}
		else if (!this.nodes.cluster().replication().allows(entry.lease.type())) {
			this.entries.remove(id, entry);
			entry.acquired.complete(activation);
		}
		else {
			entry.lease.acquire(activation.handover()).whenComplete((copy, failure) -> {
				if (failure == null) {
					this.waiting.remove(id);
					// 'continued' means that the previous instance on this node wrote the
					// newest copy. If a different instance wrote it, any state left in
					// local memory is stale, and withLoadedState() overrides that state
					boolean continued = previousSession != 0 && copy.session() == previousSession;
					entry.acquired.complete((continued || copy.session() == 0) ? activation.withHandover(copy.state())
							: activation.withLoadedState(copy.state()));
				}
				else if (FailureCode.unwrap(failure) instanceof OutdatedEpochException outdated) {
					this.epochs.raiseAbove(outdated.higherEpoch(), activation);
					entry.acquired.completeExceptionally(outdated);
				}
				else if (RegisterException.reasonOf(failure) == RegisterException.Reason.TRANSIENT) {
					if (number == ATTEMPTS_BEFORE_WARNING) {
						this.warnings.warn(() -> "Process '%s' in hub '%s' has not started yet because %s".formatted(id,
								this.context.hubId(), ErrorText.message(FailureCode.unwrap(failure))));
					}
					this.context.later(this.context.delay(StateLease.BACKOFF, number - 1),
							() -> attempt(entry, activation, previousSession, number + 1));
				}
				else {
					refused(entry, failure);
				}
			});
		}
	}

	private void refused(Entry entry, Throwable failure) {
		String id = entry.lease.id();
		ProcessUnavailableException error = unavailable(id, ErrorText.message(FailureCode.unwrap(failure)));
		if (RegisterException.reasonOf(failure) == RegisterException.Reason.UNREACHABLE && this.waiting.add(id)) {
			this.warnings.warn(() -> ErrorText.message(error));
		}
		entry.acquired.completeExceptionally(error);
	}

	private ProcessUnavailableException unavailable(String id, String reason) {
		return new ProcessUnavailableException(this.context.hubId(), id,
				"Process '%s' in hub '%s' cannot start because %s".formatted(id, this.context.hubId(), reason));
	}

	/**
	 * Check that a process has not moved while its activation waited for the rest of a
	 * batch. The instance would otherwise start with an outdated state, and run until it
	 * is fenced.
	 * @throws ProcessUnavailableException if the process is assigned to another node, or
	 * if another node has acquired its register
	 */
	void checkNotMoved(Activation activation) {
		String id = activation.spec().id();
		ProcessRecord record = this.registry.get(id);
		if (record == null || this.fence.supervisor().contains(id)) {
			return;
		}
		if (!record.node().equals(this.context.node().id())) {
			throw unavailable(id, "it was moved");
		}
		if (isAcquiredElsewhere(id)) {
			// Retry the start later, in case the process remains assigned to this node
			this.context.later(RESTART_DELAY, this.fence.trigger()::sweep);
			throw unavailable(id, "another node has acquired its state");
		}
	}

	/**
	 * Return whether the copy that a lease has written to this node has been replaced, or
	 * dropped for other holders.
	 */
	private boolean isAcquiredElsewhere(String id) {
		Entry entry = this.entries.get(id);
		RegisterTable.Register register = this.table.find(id);
		if (entry == null || entry.isAcquiring() || register == null || register.holders() == null) {
			return false;
		}
		StateCopy copy = register.copy();
		return copy == null || copy.session() != entry.lease.session();
	}

	/**
	 * Finish an {@link #acquire}, once the activation has been passed to the supervisor
	 * or has failed. The lease is dropped if it could not be acquired.
	 */
	void activated(Activation activation) {
		String id = activation.spec().id();
		Entry entry = this.entries.get(id);
		if (entry != null && entry.lease.token() == activation.token() && entry.acquired.isDone()) {

			entry.activating = false;
			if (entry.acquired.isCompletedExceptionally()) {
				this.entries.remove(id, entry);
			}
			closeIfUnreplicated(id, entry);
		}
	}

	/**
	 * Record that an instance has started.
	 */
	void started(Activation activation) {
		Entry entry = this.entries.get(activation.spec().id());
		if (entry != null && entry.lease.token() == activation.token() && !entry.activating) {
			entry.started = true;
		}
	}

	/**
	 * Replicate the state of an instance through its lease.
	 * @return completes when all holders have the state; never completes if another
	 * instance has acquired the lease
	 */
	CompletionStage<Void> write(String id, Supplier<@Nullable Assignment> assignment, byte @Nullable [] state) {
		Assignment current = assignment.get();
		ProcessRecord record = this.registry.get(id);
		if (current != null && record != null && !this.entries.containsKey(id)) {
			// The instance has no lease, because it started before replication was
			// enabled for its type. Create one now. Its first write succeeds only if no
			// other instance has replicated a state for the process
			Entry entry = new Entry(newLease(record, current.epoch(), current.token()), new CompletableFuture<>());
			entry.activating = false;
			if (this.entries.putIfAbsent(id, entry) == null && closeIfUnreplicated(id, entry)) {
				return CompletableFuture.completedStage(null);
			}
		}
		StateLease lease = leaseOf(id, current);
		return (lease != null) ? lease.write(state, () -> assignment.get() != null) : new CompletableFuture<>();
	}

	/**
	 * Check that no other instance of the process has acquired the lease.
	 * @return completes when all nodes that hold the state have confirmed the lease;
	 * never completes if another instance has acquired it
	 */
	CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment) {
		StateLease lease = leaseOf(id, assignment.get());
		return (lease != null) ? lease.confirm(() -> assignment.get() != null) : new CompletableFuture<>();
	}

	/**
	 * Return the lease of an instance. If it has none, stop the instance and return
	 * {@code null}: it has not read the replicated state, so its own state may be stale.
	 * The next instance starts with the newest state.
	 */
	private @Nullable StateLease leaseOf(String id, @Nullable Assignment assignment) {
		Entry entry = this.entries.get(id);
		if (assignment == null) {
			return null;
		}
		if (entry == null || entry.lease.token() != assignment.token() || entry.isAcquiring()) {
			stop(id, assignment, assignment.epoch());
			return null;
		}
		return entry.lease;
	}

	private void superseded(StateLease lease) {
		Entry entry = this.entries.get(lease.id());
		Assignment assignment = this.fence.supervisor().assignment(lease.id());
		// Another instance has acquired the lease, so stop the local one. Do not stop it
		// while it is suspended for a migration: if it resumes, its next write fails and
		// stops it
		if (entry != null && entry.lease == lease && assignment != null && assignment.token() == lease.token()
				&& !this.fence.supervisor().isSuspended(lease.id(), assignment.replica())) {
			stop(lease.id(), assignment, ANY_EPOCH);
		}
	}

	private void stop(String id, Assignment assignment, long epoch) {
		if (this.registry.get(id) != null) {
			this.fence.stop(id, epoch, StopReason.FENCED);
		}
		else {
			this.fence.stopWithoutEntry(id, assignment.epoch(), true);
		}
	}

	boolean isFailing() {
		return this.entries.values().stream().anyMatch((entry) -> entry.lease.isFailing());
	}

	boolean contains(String id) {
		return this.entries.containsKey(id);
	}

	/**
	 * Return the lease of a process that runs or is starting on this node.
	 */
	@Nullable StateLease active(String id) {
		Entry entry = this.entries.get(id);
		return (entry != null && (entry.activating || this.fence.supervisor().contains(id))) ? entry.lease : null;
	}

	/**
	 * Write the final state of a suspended instance to this node's copy of the register
	 * only, without replicating it. The next instance reads it from there when it
	 * acquires the register.
	 */
	void leave(String id, byte[] state) {
		Entry entry = this.entries.get(id);
		Assignment assignment = this.fence.supervisor().assignment(id);
		if (entry != null && assignment != null && assignment.token() == entry.lease.token() && !entry.isAcquiring()) {
			this.table.advance(id, entry.lease.session(), entry.lease.stage(state), state);
		}
	}

	void retryWaiting() {
		if (!this.waiting.isEmpty()) {
			this.fence.trigger().sweep();
		}
	}

	/**
	 * Close the leases of types that are no longer replicated. Their pending writes
	 * succeed, because the directory receives the same states.
	 */
	void closeUnreplicated() {
		this.entries.forEach(this::closeIfUnreplicated);
	}

	private boolean closeIfUnreplicated(String id, Entry entry) {
		if (this.nodes.cluster().replication().allows(entry.lease.type()) || entry.isAcquiring()) {
			return false;
		}
		this.entries.remove(id, entry);
		entry.lease.close(true);
		return true;
	}

	/**
	 * Close the leases of the processes that are no longer on this node, and stop
	 * tracking those processes as waiting.
	 */
	void forgetGone() {
		String local = this.context.node().id();
		this.waiting.removeIf((id) -> this.registry.on(local, id) == null);
		this.entries.forEach((id, entry) -> {
			if (active(id) == null && this.registry.on(local, id) == null && this.entries.remove(id, entry)) {
				entry.lease.close(false);
			}
		});
	}

	private static final class Entry {

		private final StateLease lease;

		private final CompletableFuture<Activation> acquired;

		/**
		 * {@code true} until the activation has been passed to the supervisor.
		 */
		private volatile boolean activating = true;

		/**
		 * Whether an instance has started with the lease.
		 */
		private volatile boolean started;

		Entry(StateLease lease, CompletableFuture<Activation> acquired) {
			this.lease = lease;
			this.acquired = acquired;
		}

		boolean isAcquiring() {
			return this.activating && (!this.acquired.isDone() || this.acquired.isCompletedExceptionally());
		}

	}

}
