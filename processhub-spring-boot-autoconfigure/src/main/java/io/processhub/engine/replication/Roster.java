/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.ListedMembers;
import io.processhub.engine.view.Nodes;

/**
 * Tracks which nodes are present and which are <em>missing</em>: gone from the cluster
 * without being known to have stopped. A missing node may still hold the newest
 * replicated state of a process. It stays missing until it returns, is known to have
 * restarted, or the quorum is reset. There is no timeout, because the node may be running
 * on the other side of a network partition.
 * <p>
 * Also tracks whether this node is <em>synchronized</em>, which means that it has copied
 * the {@code HolderSet} of each process from the other nodes since the nodes last
 * changed. Thread-safe.
 */
final class Roster {

	private static final int MAX_MISSING = 1000;

	private final Nodes nodes;

	private final RegisterTable table;

	private final Map<String, HubNode> missing = new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, HubNode> eldest) {
			return size() > MAX_MISSING;
		}

	};

	private final Set<String> lostSinceSync = new LinkedHashSet<>();

	/**
	 * The nodes that have restarted while they were missing, or
	 * {@linkplain #recordShutdown have shut down}, by name. Each name keeps the node that
	 * was recorded first. Such a node may have run processes on the other side of a
	 * network partition before its termination.
	 */
	private final Map<String, HubNode> terminatedSinceSync = new LinkedHashMap<>();

	private final Set<List<HubNode>> attemptedViews = new LinkedHashSet<>();

	private List<HubNode> present = List.of();

	private Set<String> presentAtSync = Set.of();

	private int largestAtSync;

	private volatile List<HubNode> missingOnThisSide = List.of();

	private int resets;

	private long listVersion;

	private long version;

	private long synchronizedVersion = -1;

	private long blockedVersion = -1;

	private boolean informed;

	private boolean uninterrupted;

	private boolean accompanied;

	private @Nullable HubNode firstShutdown;

	private volatile RosterReport report = new RosterReport(false, false, Set.of(), List.of(), List.of(), List.of(),
			Set.of(), 0, List.of(), ListStamp.NONE);

	Roster(Nodes nodes, RegisterTable table) {
		this.nodes = nodes;
		this.table = table;
	}

	RosterReport report() {
		return this.report;
	}

	/**
	 * Return the report for a reply.
	 * @param before the member list at the time when the request arrived
	 */
	RosterReport report(ListedMembers before) {
		return this.report.with(ListStamp.of(before, listed()));
	}

	ListedMembers listed() {
		return this.nodes.memberList().listed();
	}

	/**
	 * Return the nodes that this node or another present node reports as missing. This
	 * node may never have seen some of them.
	 */
	List<HubNode> missingOnThisSide() {
		return this.missingOnThisSide;
	}

	/**
	 * Return a number that changes whenever nodes join or leave, the member list changes,
	 * or the quorum is reset.
	 */
	synchronized long version() {
		return this.version;
	}

	/**
	 * Return whether this node has copied the holder sets (which nodes hold the state of
	 * each process) from the other nodes since the {@link #version()} last changed.
	 */
	synchronized boolean isSynchronized() {
		return this.synchronizedVersion == this.version;
	}

	/**
	 * Update the present and the missing nodes from the current cluster view.
	 * @return whether the {@link #version()} has changed
	 */
	synchronized boolean update() {
		Cluster cluster = this.nodes.cluster();
		int currentResets = this.nodes.quorumResets();
		List<HubNode> current = cluster.replication().isUsed() ? cluster.view().nodes() : List.of();
		ListedMembers listed = listed();
		if (current.equals(this.present) && currentResets == this.resets && listed.version() == this.listVersion) {
			return false;
		}
		this.listVersion = listed.version();
		// Record departed nodes as missing only if the cluster may have state: after a
		// synchronization has completed or been blocked, or a holder set has arrived.
		// Otherwise a node that leaves while a new cluster is forming would block the
		// start of that cluster
		boolean established = this.informed || this.blockedVersion >= 0 || this.table.hasHolderSets();
		for (HubNode node : this.present) {
			if (!established || cluster.member(node.id()) != null) {
				continue;
			}
			if (this.nodes.hasStopped(node.id())) {
				recordShutdown(node);
			}
			else {
				this.missing.put(node.id(), node);
				this.lostSinceSync.add(node.id());
				this.uninterrupted = false;
			}
		}
		if (currentResets != this.resets || current.isEmpty()) {
			this.missing.clear();
			this.terminatedSinceSync.clear();
			this.firstShutdown = null;
			this.attemptedViews.clear();
		}
		// 'informed' means that this node has copied the cluster's holder sets. Clear it
		// when a node that has always been alone first meets other nodes, because it has
		// not copied theirs yet
		this.informed &= !current.isEmpty() && (this.accompanied || current.size() == 1);
		this.accompanied |= current.size() > 1;
		this.uninterrupted &= this.informed;
		this.resets = currentResets;
		this.present = current;
		this.version++;
		publish();
		this.missingOnThisSide = this.report.missing();
		return true;
	}

	/**
	 * Record a shutdown, which matters only if several occur between two
	 * synchronizations. A missing node may then be the last one that knows a holder set.
	 * The first node to shut down never counts as lost, because a majority of all other
	 * nodes still overlaps with every majority of the whole view.
	 */
	private void recordShutdown(HubNode node) {
		if (this.firstShutdown == null) {
			this.firstShutdown = node;
			return;
		}
		this.terminatedSinceSync.putIfAbsent(node.name(), node);
		this.terminatedSinceSync.putIfAbsent(this.firstShutdown.name(), this.firstShutdown);
		this.lostSinceSync.add(node.id());
	}

	/**
	 * Record that another node is copying the holder sets from this one. That node may
	 * then run processes in its view even if this node never completes its own
	 * synchronization. The view is therefore remembered as an <em>attempted view</em>, of
	 * which a later synchronization also needs a majority.
	 * @param view the ids of the nodes in the view of the other node
	 * @return this node's report, to be sent in the reply
	 */
	synchronized RosterReport attempted(Set<String> view) {
		if (!isSynchronized() && view.equals(this.report.present()) && !isMinorityOfTwo(view)
				&& this.attemptedViews.add(this.present)) {
			publish();
		}
		return report(listed());
	}

	/**
	 * Return whether a view consists of two nodes that this node does not confirm as a
	 * majority. Such a view need not be remembered, because the other node cannot publish
	 * a holder set in that view without this node. If the view were remembered, a crash
	 * of the other node would block the cluster after the partition has healed.
	 */
	private boolean isMinorityOfTwo(Set<String> view) {
		return view.size() == 2 && !(this.informed && this.report.confirmsMajority(view));
	}

	/**
	 * Record that this node has copied all holder sets from the other nodes. Ignored if
	 * the roster has changed in the meantime.
	 * @param began the {@link #version()} at which the synchronization began
	 * @param missingElsewhere the nodes that the responding nodes report as missing
	 */
	synchronized void synchronizedWith(long began, Collection<HubNode> missingElsewhere) {
		if (began != this.version) {
			return;
		}
		inherit(missingElsewhere);
		this.informed = true;
		this.uninterrupted = true;
		this.lostSinceSync.clear();
		this.terminatedSinceSync.clear();
		this.firstShutdown = null;
		this.presentAtSync = this.report.present();
		this.largestAtSync = this.nodes.largestSize();
		this.attemptedViews.clear();
		this.synchronizedVersion = began;
		publish();
		if (this.listVersion > 0) {
			this.nodes.memberList().synchronizedAt(this.listVersion);
		}
	}

	/**
	 * Record that this node cannot synchronize, because missing nodes may know newer
	 * holder sets than the present nodes do. See {@link #isBlocked()}.
	 * @param began the {@link #version()} at which the synchronization began
	 * @param missingElsewhere the nodes that the responding nodes report as missing
	 */
	synchronized void blocked(long began, Collection<HubNode> missingElsewhere) {
		if (began == this.version) {
			inherit(missingElsewhere);
			this.blockedVersion = began;
			publish();
		}
	}

	/**
	 * Record the nodes that other nodes report as missing. A newly joined or readmitted
	 * node adds them to its own missing nodes, so that they are not forgotten when the
	 * reporting nodes restart.
	 */
	private void inherit(Collection<HubNode> missingElsewhere) {
		this.missingOnThisSide = List.copyOf(missingElsewhere);
		if (!isInformed()) {
			missingElsewhere.forEach((node) -> this.missing.put(node.id(), node));
		}
	}

	/**
	 * Return whether this node has copied the holder sets since it started or, under a
	 * member list, since it last became a member.
	 */
	synchronized boolean isInformed() {
		ListedMembers listed = listed();
		return this.informed && (!listed.isInEffect() || listed.inSync());
	}

	/**
	 * Forget the missing nodes that hold no state. A member list does not count them, and
	 * nodes with changing names would otherwise stay missing forever.
	 */
	void forgetMissingWithoutState() {
		long began = version();
		Set<String> unused = this.report.missing().stream().map(HubNode::id).collect(Collectors.toSet());
		if (unused.isEmpty() || !isSynchronized() || !listed().inSync()) {
			return;
		}
		this.table.forEach((id, register) -> {
			if (register.holders() != null) {
				register.holders().holders().forEach(unused::remove);
			}
		});
		synchronized (this) {
			if (began == this.version) {
				this.missing.keySet().removeAll(unused);
				publish();
			}
		}
	}

	/**
	 * Return whether synchronization is blocked by missing nodes. Until they return, this
	 * node cannot acquire the replicated state of any process.
	 */
	synchronized boolean isBlocked() {
		return this.blockedVersion == this.version && !isSynchronized();
	}

	private void publish() {
		Set<String> ids = new LinkedHashSet<>();
		this.present.forEach((node) -> ids.add(node.id()));
		this.missing.keySet().removeAll(ids);
		for (HubNode node : this.missing.values().stream().filter(this::hasRestarted).toList()) {
			this.missing.remove(node.id());
			this.terminatedSinceSync.putIfAbsent(node.name(), node);
		}
		Set<String> terminated = this.terminatedSinceSync.values()
			.stream()
			.filter((node) -> !node.equals(this.firstShutdown))
			.map(HubNode::id)
			.collect(Collectors.toSet());
		this.lostSinceSync.removeIf((node) -> !this.missing.containsKey(node) && !terminated.contains(node));
		this.report = new RosterReport(this.informed, this.uninterrupted, ids, List.copyOf(this.missing.values()),
				List.copyOf(this.lostSinceSync), List.copyOf(this.terminatedSinceSync.values()), this.presentAtSync,
				this.largestAtSync, pruneAttemptedViews(ids, terminated), ListStamp.NONE);
	}

	/**
	 * Remove stopped and restarted nodes from the views that {@link #attempted} has
	 * recorded, so that a majority of those views can be reached without them. A node
	 * that still counts as lost is not removed, because it may have run processes on the
	 * other side of a network partition.
	 * @return the node ids of each view
	 */
	private List<Set<String>> pruneAttemptedViews(Set<String> presentIds, Set<String> terminatedIds) {
		List<List<HubNode>> views = List.copyOf(this.attemptedViews);
		this.attemptedViews.clear();
		views.forEach((view) -> this.attemptedViews.add(view.stream()
			.filter((node) -> presentIds.contains(node.id()) || terminatedIds.contains(node.id())
					|| mayHaveRunElsewhere(node))
			.toList()));
		return this.attemptedViews.stream()
			.<Set<String>>map(
					(view) -> view.stream().map(HubNode::id).collect(Collectors.toCollection(LinkedHashSet::new)))
			.toList();
	}

	/**
	 * Return whether an absent node may have run processes on another side. The restarted
	 * nodes are looked up by name, because a node can restart more than once.
	 */
	private boolean mayHaveRunElsewhere(HubNode node) {
		return !this.nodes.hasStopped(node.id())
				&& (!hasRestarted(node) || this.terminatedSinceSync.containsKey(node.name()));
	}

	/**
	 * Return whether a node has restarted, which is assumed if exactly one present node,
	 * other than this one, has its name. A name that several present nodes share does not
	 * indicate a restart.
	 */
	private boolean hasRestarted(HubNode node) {
		List<HubNode> successors = this.present.stream().filter((each) -> each.name().equals(node.name())).toList();
		return successors.size() == 1 && !this.nodes.cluster().isHere(successors.get(0));
	}

}
