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
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessUnavailableException;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.records.InstanceCheck;
import io.processhub.engine.support.BusyIds;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.engine.writer.Fence;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.supervisor.BatchListener;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.supervisor.StartFunction;
import io.processhub.supervisor.definition.Activation;
import io.processhub.supervisor.persistence.Assignment;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The entry point to the replication of {@code CLUSTER} state for the rest of the engine.
 */
public final class ReplicatedStates {

	/**
	 * The interval at which {@link #clean()} is to be called.
	 */
	public static final Duration CLEAN_INTERVAL = Duration.ofSeconds(15);

	private static final int BATCH = 500;

	private static final Duration BATCH_TIMEOUT = Duration.ofMillis(500);

	private final HubContext context;

	private final Registry registry;

	private final Nodes nodes;

	private final BusyIds busy;

	private final Fence fence;

	private final Roster roster;

	private final RegisterChannels channels;

	private final RegisterSynchronizer synchronizer;

	private final StateLeases leases;

	private final RegisterMaintenance maintenance;

	private final RegisterCleaner cleaner;

	private final UnreachableStates unreachable;

	public ReplicatedStates(HubContext context, Registry registry, DirectoryClient directory, Nodes nodes,
			Requests requests, BusyIds busy, Fence fence, int backupCount) {
		this.context = context;
		this.registry = registry;
		this.nodes = nodes;
		this.busy = busy;
		this.fence = fence;
		RegisterTable table = new RegisterTable(context.scheduler().currentTimeMillis(),
				(type) -> nodes.cluster().replication().allows(type));
		HolderSelector selector = new HolderSelector(backupCount);
		RemovedIncarnations removed = new RemovedIncarnations(context, registry, directory);
		this.roster = new Roster(nodes, table);
		this.channels = new RegisterChannels(context, nodes, requests, table, this.roster, removed);
		this.synchronizer = new RegisterSynchronizer(context, nodes, requests, table, this.roster);
		RegisterAcquirer acquirer = new RegisterAcquirer(context, nodes, table, this.channels, selector, removed);
		this.leases = new StateLeases(context, registry, nodes, table, acquirer,
				new EpochRaiser(context, registry, directory, busy, fence.trigger()), fence);
		this.maintenance = new RegisterMaintenance(context, nodes, table, this.roster, this.synchronizer, acquirer,
				selector, this.leases, busy);
		this.cleaner = new RegisterCleaner(context, registry, nodes, table, this.channels, removed);
		this.unreachable = new UnreachableStates(table, this.roster);
	}

	public UnreachableStates unreachable() {
		return this.unreachable;
	}

	/**
	 * Return whether the state of a process type is replicated at the moment.
	 * @param type the name of the type
	 * @return whether this node and all others that have the type replicate it
	 */
	public boolean isReplicated(String type) {
		return isReplicated(this.nodes.cluster(), type);
	}

	private boolean isReplicated(Cluster cluster, String type) {
		return cluster.replication().isReplicated(type) && this.context.types().containsKey(type);
	}

	/**
	 * Return whether a process on this node waits for a write that has failed repeatedly.
	 * @return whether the replication of a state is being retried
	 */
	public boolean isFailing() {
		return this.leases.isFailing();
	}

	/**
	 * Take ownership of the replicated state (the register) of each process, in batches,
	 * and start the processes with their newest state.
	 * @param activations processes of replicated types that are to run here
	 * @param start passes activations to the supervisor
	 * @return completes with the failures by process id
	 */
	public CompletionStage<Map<String, Throwable>> acquireAndStart(List<Activation> activations, StartFunction start,
			BatchListener<Throwable> listener) {
		Map<String, Throwable> failures = new ConcurrentHashMap<>();
		List<CompletableFuture<?>> starts = new ArrayList<>();
		CompletionStage<?> previous = CompletableFuture.completedStage(null);
		// Mark the processes as busy, so that the reconciler does not consider them
		// missing while their registers are being acquired
		this.busy.mark(ids(activations));
		for (int from = 0; from < activations.size(); from += BATCH) {
			List<Activation> batch = activations.subList(from, Math.min(from + BATCH, activations.size()));
			CompletionStage<List<Acquisition>> acquired = previous.thenCompose((done) -> awaitBriefly(acquire(batch)));
			starts.add(
					acquired.thenCompose((all) -> startAcquired(all, start, listener, failures)).toCompletableFuture());
			previous = acquired;
		}
		return CompletableFuture.allOf(starts.toArray(CompletableFuture[]::new)).thenApply((all) -> failures);
	}

	private List<Acquisition> acquire(List<Activation> batch) {
		return batch.stream()
			.map((activation) -> new Acquisition(activation,
					isRunning(activation) ? CompletableFuture.completedFuture(activation.forRunningInstance())
							: this.leases.acquire(activation).toCompletableFuture()))
			.toList();
	}

	/**
	 * Wait for the acquisitions, but at most for {@link #BATCH_TIMEOUT}, so that an
	 * acquisition that is being retried does not hold up the others.
	 */
	private CompletionStage<List<Acquisition>> awaitBriefly(List<Acquisition> acquisitions) {
		CompletableFuture<Void> all = CompletableFuture
			.allOf(acquisitions.stream().map(Acquisition::result).toArray(CompletableFuture[]::new));
		return TimeLimit.withTimeout(this.context, all, BATCH_TIMEOUT, () -> null)
			.handleAsync((done, failure) -> acquisitions, this.context.background());
	}

	/**
	 * Start the processes whose registers have been acquired. Wait again for the
	 * remaining acquisitions, and start those processes as they become ready.
	 */
	private CompletionStage<?> startAcquired(List<Acquisition> acquisitions, StartFunction start,
			BatchListener<Throwable> listener, Map<String, Throwable> failures) {
		List<Activation> ended = new ArrayList<>();
		List<Activation> ready = new ArrayList<>();
		List<Acquisition> pending = new ArrayList<>();
		for (Acquisition acquisition : acquisitions) {
			if (!acquisition.result().isDone()) {
				pending.add(acquisition);
				continue;
			}
			ended.add(acquisition.activation());
			try {
				Activation acquired = acquisition.result().join();
				this.leases.checkNotMoved(acquired);
				ready.add(acquired);
			}
			catch (CompletionException | ProcessUnavailableException ex) {
				String id = acquisition.activation().spec().id();
				failures.put(id, FailureCode.unwrap(ex));
				listener.finished(id, FailureCode.unwrap(ex));
			}
		}
		CompletionStage<Void> started = start(ended, ready, start, listener).thenAccept(failures::putAll);
		return pending.isEmpty() ? started
				: started.thenCombine(
						awaitBriefly(pending).thenCompose((later) -> startAcquired(later, start, listener, failures)),
						(first, second) -> null);
	}

	/**
	 * Return whether an instance is already running for this assignment and is not
	 * suspended. Such an instance keeps its current state.
	 */
	private boolean isRunning(Activation activation) {
		ProcessSupervisor supervisor = this.fence.supervisor();
		String id = activation.spec().id();
		return InstanceCheck.isContinued(supervisor.assignment(id), activation.token())
				&& !supervisor.isSuspended(id, activation.replica().number());
	}

	private CompletionStage<Map<String, Throwable>> start(List<Activation> batch, List<Activation> ready,
			StartFunction start, BatchListener<Throwable> listener) {
		Map<String, Activation> byId = new HashMap<>();
		ready.forEach((activation) -> byId.put(activation.spec().id(), activation));
		// A lease ignores the start of its instance until the activation has ended
		CompletableFuture<Void> activated = new CompletableFuture<>();
		try {
			return ready.isEmpty() ? CompletableFuture.completedStage(Map.of()) : start.start(ready, (id, failure) -> {
				if (failure == null) {
					activated.thenRun(() -> this.leases.started(Objects.requireNonNull(byId.get(id))));
				}
				listener.finished(id, failure);
			});
		}
		finally {
			batch.forEach(this.leases::activated);
			this.busy.unmark(ids(batch));
			activated.complete(null);
		}
	}

	private static List<String> ids(List<Activation> activations) {
		return activations.stream().map((activation) -> activation.spec().id()).toList();
	}

	/**
	 * Write the state of a process whose type is replicated.
	 * @param id the process id
	 * @param assignment returns the assignment of the instance, or {@code null} once it
	 * has ended
	 * @param state the serialized state, or {@code null} if there is none
	 * @return completes when all holders have the state; never if another instance has
	 * started
	 */
	public CompletionStage<Void> save(String id, Supplier<@Nullable Assignment> assignment, byte @Nullable [] state) {
		return this.leases.write(id, assignment, state);
	}

	/**
	 * Return whether this node has a lease on the replicated state of a process. If so,
	 * the ownership of the process must be checked with {@link #confirm}.
	 * @param id the process id
	 * @return {@code false} if the instance has never used its replicated state
	 */
	public boolean hasLease(String id) {
		return this.leases.contains(id);
	}

	/**
	 * Check that an instance is still the owner of its process.
	 * @param id the process id
	 * @param assignment returns the assignment of the instance, or {@code null} once it
	 * has ended
	 * @return completes when all holders have confirmed it; never if another instance has
	 * started
	 */
	public CompletionStage<Void> confirm(String id, Supplier<@Nullable Assignment> assignment) {
		return this.leases.confirm(id, assignment);
	}

	/**
	 * Store the final state of a suspended instance in this node's copy of the replicated
	 * state, where the next instance finds it. For a background process, the final state
	 * is newer than its last checkpoint.
	 * @param id the process id
	 * @param state the serialized state
	 */
	public void leave(String id, byte[] state) {
		this.leases.leave(id, state);
	}

	public Consumer<WireWriter> executeCommands(WireReader request) {
		return this.channels.execute(request);
	}

	public Consumer<WireWriter> serveHolderSets(WireReader request) {
		return this.synchronizer.serve(request);
	}

	public void clusterChanged(Cluster before, Cluster after) {
		boolean switched = !before.replication().equals(after.replication());
		if (switched) {
			this.leases.closeUnreplicated();
			this.cleaner.deleteUnreplicated();
			this.fence.supervisor()
				.states()
				.requestSnapshots(this.registry.onNode(this.context.node().id())
					.stream()
					.filter((record) -> isReplicated(before, record.spec().type()) != isReplicated(after,
							record.spec().type()))
					.map(ProcessRecord::id)
					.toList());
		}
		boolean changed = this.roster.update() || before.view() != after.view() || before.quorum() != after.quorum();
		if ((changed || switched) && after.replication().isUsed()) {
			this.maintenance.viewChanged();
		}
	}

	public void registryChanged(RegistryChange change) {
		if (change.record() == null && change.incarnation() != 0) {
			this.cleaner.stopped(change.id(), change.incarnation());
		}
	}

	/**
	 * Release unused leases and registers, and replace lost holders. This is called
	 * periodically, to catch the cases that were missed when the view or the registry
	 * changed.
	 */
	public void clean() {
		Cluster cluster = this.nodes.cluster();
		if (cluster.replication().isUsed() && cluster.quorum()) {
			this.leases.forgetGone();
			this.cleaner.clean();
			this.roster.forgetMissingWithoutState();
			this.maintenance.wake();
		}
	}

	/**
	 * Wait until this starting node has fetched the holder sets, which list the nodes
	 * that hold the state of each process. Until then, the cluster may not survive the
	 * loss of another node. Completes immediately if there is no quorum, or if the holder
	 * sets cannot be fetched because nodes are missing.
	 * @param deadline the monotonic time at which to stop waiting
	 * @return completes when the holder sets have been copied, or at the deadline
	 */
	public CompletionStage<Void> catchUp(long deadline) {
		return TimeLimit.await(this.context, () -> {
			Cluster cluster = this.nodes.cluster();
			boolean possible = cluster.replication().isUsed() && cluster.quorum() && !this.roster.isBlocked();
			return !possible || this.roster.isInformed();
		}, deadline);
	}

	/**
	 * Wait until the state that this leaving node holds has been copied to other nodes.
	 * @param deadline the monotonic time at which to stop waiting
	 * @return completes when the state has been copied, or at the deadline
	 */
	public CompletionStage<Void> handOff(long deadline) {
		return TimeLimit.await(this.context, () -> {
			boolean pending = this.maintenance.hasCopiesToHandOff();
			if (pending) {
				this.maintenance.wakeRepairs();
			}
			return !pending;
		}, deadline);
	}

	public void close() {
		this.maintenance.close();
	}

	private record Acquisition(Activation activation, CompletableFuture<Activation> result) {
	}

}
