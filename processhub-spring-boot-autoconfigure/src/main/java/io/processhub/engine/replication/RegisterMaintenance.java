/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;

/**
 * Keeps replicated state fully replicated when nodes join or leave. Fetches the holder
 * sets, which list the nodes that hold each state, from the other nodes, and replaces
 * holders that have left or are leaving. Unused registers are deleted by
 * {@link RegisterCleaner}.
 */
final class RegisterMaintenance {

	private static final Duration ROUND_INTERVAL = Duration.ofMillis(500);

	/**
	 * How long to wait after a change of the view before replacing the holders of a
	 * process that does not run here. A failover is likely to acquire the register and
	 * choose new holders in that time anyway.
	 */
	private static final Duration FAILOVER_GRACE = Duration.ofSeconds(1);

	/**
	 * For how long after a view change this node keeps retrying to start the processes
	 * whose state is on missing nodes. One retry is not enough, because other nodes may
	 * notice the change later.
	 */
	private static final Duration RETRY_PERIOD = Duration.ofSeconds(3);

	private static final int MAX_CONCURRENT_REPAIRS = 500;

	private final HubContext context;

	private final Nodes nodes;

	private final RegisterTable table;

	private final Roster roster;

	private final RegisterSynchronizer synchronizer;

	private final RegisterAcquirer acquirer;

	private final HolderSelector selector;

	private final StateLeases leases;

	private final BusyIds busy;

	private final RepairBackoff backoff;

	/**
	 * The processes whose state is being copied. A copy can outlast its round, and a
	 * second one would abort it.
	 */
	private final Set<String> copying = ConcurrentHashMap.newKeySet();

	/**
	 * Independent of the repairs, which can take many seconds. Until this node has
	 * synchronized, the loss of one more node may block the whole cluster.
	 */
	private final Rounds synchronizations;

	private final Rounds repairs;

	private volatile long changedAt;

	private volatile boolean closed;

	RegisterMaintenance(HubContext context, Nodes nodes, RegisterTable table, Roster roster,
			RegisterSynchronizer synchronizer, RegisterAcquirer acquirer, HolderSelector selector, StateLeases leases,
			BusyIds busy) {
		this.busy = busy;
		this.context = context;
		this.nodes = nodes;
		this.table = table;
		this.roster = roster;
		this.synchronizer = synchronizer;
		this.acquirer = acquirer;
		this.selector = selector;
		this.leases = leases;
		this.backoff = new RepairBackoff(table, context::now);
		this.synchronizations = new Rounds("Synchronization of the holder sets", this::synchronizationRound);
		this.repairs = new Rounds("Replication", this::repairRound);
	}

	void viewChanged() {
		this.changedAt = this.context.now();
		this.backoff.viewChanged();
		wake();
	}

	void wake() {
		this.synchronizations.trigger();
		wakeRepairs();
	}

	void wakeRepairs() {
		this.repairs.trigger();
	}

	void close() {
		this.closed = true;
	}

	private CompletionStage<Void> synchronizationRound() {
		CompletionStage<Void> synchronization = this.roster.isSynchronized() ? CompletableFuture.completedStage(null)
				: this.synchronizer.synchronize();
		return synchronization.whenComplete((done, failure) -> {
			if (!hasElapsed(RETRY_PERIOD)) {
				this.leases.retryWaiting();
			}
			if (!isSettled()) {
				this.synchronizations.repeat();
			}
		});
	}

	private CompletionStage<Void> repairRound() {
		// Check this first, because a synchronization may add holder sets during the
		// round
		boolean settled = isSettled();
		List<String> degraded = degraded(true);
		this.backoff.retain(degraded);
		return repair(degraded, 0).whenComplete((done, failure) -> {
			if (!settled || !degraded.isEmpty()) {
				this.repairs.repeat();
			}
		});
	}

	private boolean isSettled() {
		return hasElapsed(RETRY_PERIOD) && this.roster.isSynchronized();
	}

	private boolean isRunning() {
		return !this.closed && isActive(this.nodes.cluster());
	}

	private static boolean isActive(Cluster cluster) {
		return cluster.quorum() && cluster.replication().isUsed();
	}

	private boolean hasElapsed(Duration duration) {
		return this.context.now() - this.changedAt >= duration.toNanos();
	}

	/**
	 * Return whether other nodes still have to take over copies from this node.
	 */
	boolean hasCopiesToHandOff() {
		Cluster cluster = this.nodes.cluster();
		return isActive(cluster) && !cluster.view().targets().isEmpty() && !degraded(false).isEmpty();
	}

	/**
	 * Return the processes whose state this node holds and whose holders should be
	 * replaced.
	 * @param ownOnly whether to return only the processes for which this node is the
	 * {@linkplain #responsibleNode responsible node}
	 */
	private List<String> degraded(boolean ownOnly) {
		Cluster cluster = this.nodes.cluster();
		String local = this.context.node().id();
		Map<Placement, Boolean> optimal = new HashMap<>();
		List<String> degraded = new ArrayList<>();
		this.table.forEach((id, register) -> {
			HolderSet set = register.holders();
			if (set == null || register.copy() == null || !set.holders().contains(local)) {
				return;
			}
			List<String> holders = set.holders();
			boolean running = !holders.get(0).equals(local) || this.leases.active(id) != null;
			if ((!ownOnly || local.equals(responsibleNode(cluster, set)))
					&& !optimal.computeIfAbsent(new Placement(holders, running),
							(key) -> this.selector.isOptimal(cluster, holders, running))) {
				degraded.add(id);
			}
		});
		return degraded;
	}

	/**
	 * Return the node that maintains a holder set, which is the first holder that is
	 * present, or {@code null} if no holder is present.
	 */
	static @Nullable String responsibleNode(Cluster cluster, HolderSet set) {
		return set.holders().stream().filter((node) -> cluster.member(node) != null).findFirst().orElse(null);
	}

	private CompletionStage<Void> repair(List<String> ids, int from) {
		if (from >= ids.size() || this.closed) {
			return CompletableFuture.completedStage(null);
		}
		int to = Math.min(from + MAX_CONCURRENT_REPAIRS, ids.size());
		CompletableFuture<?>[] repairs = ids.subList(from, to)
			.stream()
			.map((id) -> repair(id).exceptionally((failure) -> null).toCompletableFuture())
			.toArray(CompletableFuture[]::new);
		// Wait with a timeout, because a repair that calls StateLease.renew() never
		// completes if another instance has taken over the process
		return TimeLimit
			.withTimeout(this.context, CompletableFuture.allOf(repairs), RegisterChannels.TIMEOUT, () -> null)
			.thenComposeAsync((repaired) -> repair(ids, to), this.context.background());
	}

	private CompletionStage<Void> repair(String id) {
		if (this.busy.contains(id)) {
			// Skip a process that is starting or migrating, because its new instance
			// chooses new holders anyway
			return CompletableFuture.completedStage(null);
		}
		StateLease lease = this.leases.active(id);
		if (lease != null) {
			return lease.isRenewing() ? CompletableFuture.completedStage(null)
					: lease.renew(() -> this.leases.active(id) == lease);
		}
		boolean leaving = !this.nodes.cluster().acceptsProcessesHere();
		boolean due = leaving || (hasElapsed(FAILOVER_GRACE) && !this.backoff.defers(id));
		if (!due || !this.copying.add(id)) {
			return CompletableFuture.completedStage(null);
		}
		return CompletableFuture.completedStage(id)
			.thenCompose(this::copyToNewHolders)
			.whenComplete((done, failure) -> this.copying.remove(id));
	}

	/**
	 * Copy the state of a process that does not run here to a new set of holders. The
	 * copy keeps its {@linkplain StateCopy#session() session}, which identifies the
	 * instance that wrote it. If that instance still runs on another node, it therefore
	 * does not conclude that it has been replaced.
	 */
	private CompletionStage<Void> copyToNewHolders(String id) {
		CompletionStage<RegisterAcquirer.Promises> prepared = this.acquirer.prepare(id, null);
		this.backoff.repairStarted(id);
		return prepared.thenCompose((promises) -> this.acquirer.read(promises).thenCompose((copy) -> {
			if (promises.holders() == null || copy == null) {
				return CompletableFuture.completedStage(null);
			}
			return this.acquirer.install(promises, null, copy).thenApply((installed) -> null);
		}));
	}

	/**
	 * Runs one round of a job at a time, as long as replication is active on this node.
	 */
	private final class Rounds {

		private final CoalescingTask task;

		private final AtomicBoolean scheduled = new AtomicBoolean();

		Rounds(String name, Supplier<CompletionStage<Void>> round) {
			HubContext context = RegisterMaintenance.this.context;
			this.task = new CoalescingTask(context.background(), name + " of hub '" + context.hubId() + "'",
					() -> isRunning() ? round.get() : CompletableFuture.completedStage(null));
		}

		void trigger() {
			this.task.trigger();
		}

		void repeat() {
			if (this.scheduled.compareAndSet(false, true)) {
				RegisterMaintenance.this.context.later(ROUND_INTERVAL, () -> {
					this.scheduled.set(false);
					trigger();
				});
			}
		}

	}

	private record Placement(List<String> holders, boolean running) {
	}

}
