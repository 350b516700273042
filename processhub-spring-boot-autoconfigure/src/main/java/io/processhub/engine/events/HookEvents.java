/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.events;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessInfo;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.placement.ProcessLookup;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.hook.ChildrenMigrated;
import io.processhub.hook.CoordinatorShutdown;
import io.processhub.hook.ForwardedMigration;
import io.processhub.hook.HookDispatcher;
import io.processhub.hook.HookKey;
import io.processhub.hook.LockStateUpdated;
import io.processhub.hook.PostChildrenStart;
import io.processhub.hook.PostClusterJoin;
import io.processhub.hook.PostClusterLeave;
import io.processhub.hook.PostNodesRedistribution;
import io.processhub.hook.PreChildrenRedistribution;
import io.processhub.hook.PreChildrenStart;
import io.processhub.hook.PreClusterJoin;
import io.processhub.hook.PreClusterLeave;
import io.processhub.hook.PreNodesRedistribution;
import io.processhub.hook.ProcessRestarted;
import io.processhub.hook.ProcessStartups;
import io.processhub.hook.RegistryInserted;
import io.processhub.hook.RegistryRemoved;
import io.processhub.hook.StartCause;
import io.processhub.observation.HubMonitor;
import io.processhub.registry.Registry;
import io.processhub.registry.RegistryChange;
import io.processhub.strategy.HubView;

/**
 * Publishes the events of this node to hooks, and records them in the metrics, the event
 * history and the log.
 */
public final class HookEvents {

	private final HubContext context;

	private final Registry registry;

	private final HubMonitor monitor;

	private final History history;

	private final MembershipLog membershipLog;

	private final ProcessLookup lookup;

	private final HookDispatcher hooks;

	private HubView view;

	/**
	 * The nodes for which {@code PRE_CLUSTER_LEAVE} has been published, and that have
	 * neither departed nor begun to accept processes again.
	 */
	private final Set<HubNode> leaving = new HashSet<>();

	/**
	 * The current nodes that have accepted processes at some time. Used so that a node
	 * that accepts processes again, for example after an undrain, is not recorded as
	 * newly joined.
	 */
	private final Set<HubNode> known = new HashSet<>();

	/**
	 * The nodes that have begun or ceased to accept processes, and for which processes
	 * have not been redistributed yet.
	 */
	private Redistribution pending = Redistribution.NONE;

	private boolean locked;

	public HookEvents(HubContext context, Registry registry, Nodes nodes, HubMonitor monitor, History history,
			MembershipLog membershipLog, HookDispatcher hooks, ProcessLookup lookup) {
		this.context = context;
		this.registry = registry;
		this.monitor = monitor;
		this.history = history;
		this.membershipLog = membershipLog;
		this.lookup = lookup;
		this.hooks = hooks;
		this.view = nodes.cluster().view();
	}

	/**
	 * Publish the events for the nodes that have joined or left.
	 */
	public synchronized void clusterChanged(Cluster after) {
		HubView before = this.view;
		HubView now = after.view();
		if (now.version() <= before.version()) {
			// Publish nothing, because the view is unchanged or another thread has
			// already published a newer one
			return;
		}
		this.view = now;
		List<HubNode> joined = without(now.targets(), before.targets());
		List<HubNode> left = without(before.targets(), now.targets());
		for (HubNode node : without(now.nodes(), before.nodes())) {
			this.hooks.tell(HookKey.PRE_CLUSTER_JOIN, () -> new PreClusterJoin(this.context.hubId(), node));
		}
		for (HubNode node : joined) {
			this.leaving.remove(node);
			if (!node.equals(now.local())) {
				this.hooks.tell(HookKey.POST_CLUSTER_JOIN,
						() -> new PostClusterJoin(this.context.hubId(), node, now.nodes()));
			}
		}
		List<HubNode> gone = without(before.nodes(), now.nodes());
		List<HubNode> going = new ArrayList<>(left);
		going.addAll(without(gone, going));
		for (HubNode node : going) {
			if (!node.equals(now.local()) && this.leaving.add(node)) {
				this.hooks.tell(HookKey.PRE_CLUSTER_LEAVE, () -> new PreClusterLeave(this.context.hubId(), node));
			}
		}
		for (HubNode node : gone) {
			this.leaving.remove(node);
			if (!node.equals(now.local())) {
				this.hooks.tell(HookKey.POST_CLUSTER_LEAVE,
						() -> new PostClusterLeave(this.context.hubId(), node, now.nodes()));
			}
		}
		if (before.targets().contains(now.local())) {
			recordMembership(before, now, joined, left, gone);
		}
		this.known.addAll(now.targets());
		this.known.retainAll(now.nodes());
		redistribute(joined, left);
	}

	/**
	 * Return a node that is present or has recently departed.
	 * @return the node, or {@code null} if this node does not know its name
	 */
	public @Nullable HubNode findNode(String id) {
		return this.history.findNode(id);
	}

	/**
	 * Record joining and leaving nodes in the history and the log. Called only while this
	 * node accepts processes, so the nodes that were already present when it joined are
	 * not recorded.
	 */
	private void recordMembership(HubView before, HubView now, List<HubNode> joined, List<HubNode> left,
			List<HubNode> gone) {
		History history = this.history;
		List<HubNode> fresh = without(joined, this.known);
		fresh.forEach(history::joined);
		gone.forEach((node) -> history.gone(node, before.targets().contains(node)));
		MembershipLog log = this.membershipLog;
		fresh.forEach(log::joined);
		joined.forEach(log::stayed);
		left.stream().filter((node) -> !gone.contains(node) && !node.equals(now.local())).forEach(log::leaving);
		gone.forEach((node) -> log.gone(node, before.targets().contains(node)));
	}

	private void redistribute(List<HubNode> joined, List<HubNode> left) {
		if (!joined.isEmpty() || !left.isEmpty()) {
			this.pending = this.pending.and(joined, left);
			this.hooks.tell(HookKey.PRE_NODES_REDISTRIBUTION,
					() -> new PreNodesRedistribution(this.context.hubId(), joined, left));
		}
	}

	private static List<HubNode> without(Collection<HubNode> nodes, Collection<HubNode> others) {
		return nodes.stream().filter((node) -> !others.contains(node)).toList();
	}

	/**
	 * Return the node changes for which processes have not been redistributed yet.
	 */
	public synchronized Redistribution pending() {
		return this.pending;
	}

	/**
	 * Publish that the redistribution is complete, unless the nodes have changed again in
	 * the meantime.
	 * @param done the value that {@link #pending()} returned before the redistribution
	 */
	public synchronized void redistributed(Redistribution done) {
		if (done == this.pending && done != Redistribution.NONE) {
			this.pending = Redistribution.NONE;
			this.hooks.tell(HookKey.POST_NODES_REDISTRIBUTION,
					() -> new PostNodesRedistribution(this.context.hubId(), done.joined(), done.left()));
		}
	}

	/**
	 * Publish whether the hub is locked, which means that processes are being migrated or
	 * taken over. Hooks are notified only of changes.
	 */
	public synchronized void locked(boolean locked) {
		if (this.locked != locked) {
			this.locked = locked;
			this.hooks.tell(HookKey.LOCK_STATE_UPDATED, () -> new LockStateUpdated(this.context.hubId(), locked));
		}
	}

	public void registryChanged(@Nullable ProcessRecord before, RegistryChange change) {
		ProcessRecord now = change.record();
		if (before == null && now != null && now.replicaNumber() == 0) {
			this.hooks.tell(HookKey.REGISTRY_INSERTED,
					() -> new RegistryInserted(this.context.hubId(), this.lookup.info(now)));
		}
		else if (before != null && now == null && before.replicaNumber() == 0) {
			this.hooks.tell(HookKey.REGISTRY_REMOVED, () -> new RegistryRemoved(this.context.hubId(), before.id()));
		}
	}

	public void restarted(String id, long epoch, int restarts) {
		this.hooks.tell(HookKey.PROCESS_RESTARTED,
				() -> new ProcessRestarted(this.context.hubId(), id, epoch, restarts));
	}

	public void forwarded(HubNode node, Supplier<List<String>> ids) {
		this.hooks.tell(HookKey.FORWARDED_MIGRATION,
				() -> new ForwardedMigration(this.context.hubId(), node, ids.get()));
	}

	/**
	 * Run a step once the hook handlers have completed or timed out. If that has already
	 * happened, or there are no handlers, the step runs immediately on the calling
	 * thread.
	 * @param notified completes when the handlers have completed or timed out
	 */
	public <T extends @Nullable Object> CompletionStage<T> afterHooks(CompletionStage<Void> notified,
			Supplier<? extends CompletionStage<T>> step) {
		return notified.toCompletableFuture().isDone() ? step.get()
				: notified.thenComposeAsync((done) -> step.get(), this.context.background());
	}

	/**
	 * Publish that processes are about to migrate away from this node.
	 * @return completes when all hooks have been notified
	 */
	public CompletionStage<Void> moving(HubNode node, Supplier<List<String>> ids) {
		return this.hooks.tellBefore(HookKey.PRE_CHILDREN_REDISTRIBUTION,
				() -> new PreChildrenRedistribution(this.context.hubId(), node, ids.get()));
	}

	/**
	 * Publish that the hub is stopping on this node.
	 * @return completes when all hooks have been notified
	 */
	public CompletionStage<Void> leaving(int processes) {
		return this.hooks.tellBefore(HookKey.COORDINATOR_SHUTDOWN,
				() -> new CoordinatorShutdown(this.context.hubId(), processes));
	}

	/**
	 * Publish that processes have migrated away from this node.
	 * @param node the node to which they have migrated
	 * @param aborted the number of other processes that stay because their migration was
	 * aborted
	 */
	public void moved(HubNode node, Collection<String> ids, int aborted, Duration duration) {
		this.monitor.moved(ids.size(), aborted, duration);
		this.membershipLog.movedAway(ids.size());
		if (!ids.isEmpty()) {
			this.hooks.tell(HookKey.CHILDREN_MIGRATED,
					() -> new ChildrenMigrated(this.context.hubId(), node, List.copyOf(ids)));
		}
	}

	/**
	 * Publish that instances are about to start on this node.
	 * @return completes when all hooks have been notified
	 */
	public CompletionStage<Void> starting(StartCause cause, Supplier<List<String>> ids) {
		return this.hooks.tellBefore(HookKey.PRE_CHILDREN_START,
				() -> new PreChildrenStart(this.context.hubId(), cause, ids.get()));
	}

	/**
	 * Publish which instances have started on this node and which have failed to start.
	 */
	public void started(StartCause cause, List<ProcessRecord> records, Map<String, Throwable> failures) {
		this.membershipLog.started(cause, records.size() - failures.size());
		count(cause, records, failures);
		boolean hooked = this.hooks.isHooked(HookKey.POST_CHILDREN_START)
				|| this.hooks.isHooked(HookKey.PROCESS_STARTUPS);
		if (!hooked || (records.isEmpty() && failures.isEmpty())) {
			return;
		}
		List<ProcessRecord> up = records.stream().filter((record) -> !failures.containsKey(record.process())).toList();
		this.hooks.tell(HookKey.POST_CHILDREN_START, () -> new PostChildrenStart(this.context.hubId(), cause,
				up.stream().map(ProcessRecord::process).toList(), failures));
		if (!up.isEmpty()) {
			this.hooks.tell(HookKey.PROCESS_STARTUPS, () -> new ProcessStartups(this.context.hubId(), processes(up)));
		}
	}

	/**
	 * Record that the directory has assigned processes of a lost node to this node.
	 * @param claimed the time on the monotonic clock at which this node requested the
	 * assignment
	 */
	public void assigned(long claimed) {
		this.membershipLog.assigned(claimed);
	}

	private void count(StartCause cause, List<ProcessRecord> records, Map<String, Throwable> failures) {
		int started = 0;
		int withState = 0;
		for (ProcessRecord record : records) {
			if (!failures.containsKey(record.process())) {
				started++;
				withState += (record.handover() != null) ? 1 : 0;
			}
		}
		this.monitor.started(cause, started, withState, failures.size());
	}

	private List<ProcessInfo> processes(List<ProcessRecord> records) {
		List<ProcessInfo> processes = new ArrayList<>();
		for (ProcessRecord record : records) {
			ProcessRecord first = (record.replicaNumber() == 0) ? record : this.registry.get(record.process());
			if (first != null) {
				processes.add(this.lookup.info(first));
			}
		}
		return processes;
	}

	/**
	 * A change to the set of nodes that accept processes.
	 *
	 * @param joined the nodes that have begun to accept processes
	 * @param left the nodes that no longer accept processes
	 */
	public record Redistribution(List<HubNode> joined, List<HubNode> left) {

		public static final Redistribution NONE = new Redistribution(List.of(), List.of());

		private Redistribution and(List<HubNode> joined, List<HubNode> left) {
			return new Redistribution(both(this.joined, left, joined), both(this.left, joined, left));
		}

		private static List<HubNode> both(List<HubNode> earlier, List<HubNode> revoked, List<HubNode> later) {
			List<HubNode> all = new ArrayList<>(without(earlier, revoked));
			all.addAll(later);
			return all;
		}

	}

}
