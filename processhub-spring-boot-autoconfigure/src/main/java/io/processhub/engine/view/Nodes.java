/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.ProcessHubException;
import io.processhub.cluster.Membership;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.logging.EscapingLog;
import io.processhub.strategy.DistributionStrategy;
import io.processhub.strategy.HubView;
import io.processhub.strategy.PartitionToleranceStrategy;
import io.processhub.strategy.RedundancyStrategy;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;
import io.processhub.time.HubScheduler;

/**
 * Tracks which members of the cluster are nodes of the hub, and the status of each. Every
 * node announces itself to the others when its status changes, when a member joins, and
 * at regular intervals.
 */
public final class Nodes {

	private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(1);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(250));

	private static final int QUICK_RETRIES = 3;

	/**
	 * The number of unanswered announcements, spanning more than a minute, after which a
	 * member is assumed not to run the hub.
	 */
	private static final int MAX_UNANSWERED = 10;

	private static final int MAX_DEPARTED = 1000;

	private static final Log logger = EscapingLog.of(Nodes.class);

	private final String hub;

	private final Membership membership;

	private final Requests requests;

	private final HubScheduler scheduler;

	private final RandomGenerator random;

	private final ViewCalculator views;

	private final Listener listener;

	private final Map<String, NodeRecord> known = new HashMap<>();

	private final Map<String, Integer> silent = new HashMap<>();

	private final AnnouncementRoundRobin roundRobin = new AnnouncementRoundRobin();

	/**
	 * The time at which this node first asked each new member for its announcement, by
	 * member id.
	 */
	private final Map<String, Long> asked = new HashMap<>();

	private final Set<String> seen = new HashSet<>();

	/**
	 * The time at which this node noticed the departure of each node, by node id.
	 */
	private final Map<String, Long> departed = new LinkedHashMap<>() {
		@Override
		protected boolean removeEldestEntry(Map.Entry<String, Long> eldest) {
			return size() > MAX_DEPARTED;
		}
	};

	/**
	 * The ids of the nodes whose hub is known to have stopped.
	 */
	private final Set<String> stopped = Collections.newSetFromMap(new LinkedHashMap<>() {

		@Override
		protected boolean removeEldestEntry(Map.Entry<String, Boolean> eldest) {
			return size() > MAX_DEPARTED;
		}

	});

	private final Quorum quorum;

	private final MemberListQuorum memberList;

	/**
	 * The member id under which this node has recorded the lost nodes. A merge changes
	 * the id.
	 */
	private String memberOfHistory;

	private final Heartbeats heartbeats;

	private final Withdrawal withdrawal;

	private final boolean demandsQuorum;

	/**
	 * How long a new member may take to announce itself before it no longer counts
	 * towards the quorum.
	 */
	private final Duration announcementTimeout;

	private NodeRecord self;

	/**
	 * Whether this node has stepped aside, which means that it could accept processes but
	 * leaves them to other nodes.
	 */
	private boolean steppedAside;

	/**
	 * Whether this node has stepped aside because a user drained it, rather than because
	 * the application is shutting down.
	 */
	private boolean drained;

	private long quorumGainedAt;

	private volatile Cluster cluster;

	private volatile Map<String, HubNode> nodesById;

	public Nodes(HubContext context, NodeTraits traits, Membership membership, SharedSettings sharedSettings,
			DistributionStrategy distribution, RedundancyStrategy redundancy,
			PartitionToleranceStrategy partitionTolerance, Requests requests, Listener listener) {
		HubNode local = context.node();
		this.hub = context.hubId();
		this.membership = membership;
		this.scheduler = context.scheduler();
		this.random = context.random();
		this.views = new ViewCalculator(distribution, redundancy, context.types());
		this.requests = requests;
		this.listener = listener;
		this.quorum = new Quorum(partitionTolerance);
		this.memberList = new MemberListQuorum(context, membership, partitionTolerance.usesMemberList());
		this.heartbeats = new Heartbeats(this.membership, requests);
		this.withdrawal = new Withdrawal(this.hub, membership);
		this.demandsQuorum = partitionTolerance.demandsQuorum();
		this.announcementTimeout = membership.heartbeatTimeout().plus(membership.heartbeatInterval());
		Set<String> types = context.types()
			.values()
			.stream()
			.filter((type) -> traits.has(type.labels()))
			.map(ProcessType::name)
			.collect(Collectors.toUnmodifiableSet());
		// Use the clock as the initial version, so that it supersedes the announcements
		// of an earlier run of the hub on this member
		this.self = new NodeRecord(local, Status.JOINING, context.now(), types,
				partitionTolerance.usesMemberList() ? sharedSettings.withMemberList() : sharedSettings, false, traits);
		HubView view = new HubView(0, local, List.of(local), List.of());
		this.cluster = new Cluster(view, distribution.placement(view), 1, false,
				Map.of(local.id(), this.membership.local()), Map.of(), false, 0, Map.of(), SharedSettings.NONE,
				new Topology(Map.of(local.id(), traits), List.of(), context.types()), ReplicatedTypes.NONE, false);
		this.nodesById = Map.of(local.id(), local);
		this.memberOfHistory = membership.local();
	}

	public Cluster cluster() {
		return this.cluster;
	}

	public MemberListQuorum memberList() {
		return this.memberList;
	}

	public synchronized Announcement self() {
		Quorum.Snapshot history = this.quorum.snapshot(this.scheduler.nanoTime(), this.cluster.quorum());
		// A request can arrive between a merge and resetAfterMerge(). The nodes that were
		// lost before the merge may have shut down in order
		boolean merged = !this.memberOfHistory.equals(this.membership.local());
		return new Announcement(this.self,
				merged ? new Quorum.Snapshot(history.resets(), history.largest(), Map.of()) : history);
	}

	/**
	 * Fail if the hub has a node with another protocol version.
	 */
	public synchronized void requireSameProtocol() {
		this.known.forEach((member, record) -> {
			if (record.isForeign()) {
				throw new ProcessHubException(this.hub, null,
						NodeComparison.describeForeign(this.hub, record, this.membership.address(member)));
			}
		});
	}

	public HubNode node(String nodeId) {
		HubNode node = this.nodesById.get(nodeId);
		return (node != null) ? node : new HubNode(nodeId, nodeId);
	}

	/**
	 * Return whether a node is still starting, or has yet to accept processes for the
	 * first time.
	 */
	public synchronized boolean isJoining(String nodeId) {
		return this.known.getOrDefault(this.cluster.member(nodeId), this.self).status() == Status.JOINING;
	}

	/**
	 * Return the oldest node that declares each static process, by process id.
	 */
	public synchronized Map<String, HubNode> staticProcesses() {
		Map<String, HubNode> oldest = new HashMap<>();
		for (HubNode node : this.cluster.view().nodes()) {
			this.known.getOrDefault(this.cluster.member(node.id()), this.self)
				.sharedSettings()
				.staticProcesses()
				.forEach((id) -> oldest.putIfAbsent(id, node));
		}
		return oldest;
	}

	/**
	 * Return whether a node keeps the processes of a type in the store.
	 */
	public synchronized boolean stores(String nodeId, String type) {
		return this.known.getOrDefault(this.cluster.member(nodeId), this.self).sharedSettings().stores(type);
	}

	/**
	 * Return whether a node was once present and has since departed.
	 */
	public synchronized boolean isDeparted(String nodeId) {
		return this.departed.containsKey(nodeId);
	}

	/**
	 * Return whether a missing node may be one of the members that have joined since its
	 * departure, and whose announcements are still expected. A node returns from a
	 * partition under a new member id. A side that has had its quorum since the departure
	 * does not wait, because the node may have rejoined only to force a failover (see
	 * {@code Withdrawal}).
	 */
	public synchronized boolean mayHaveReturned(String nodeId) {
		Long since = this.departed.get(nodeId);
		return (since == null || this.quorumGainedAt - since >= 0) && !this.cluster.complete() && !hasStopped(nodeId)
				&& this.asked.entrySet()
					.stream()
					.filter((each) -> since == null || each.getValue() - since >= 0)
					.map(Map.Entry::getKey)
					.anyMatch((member) -> !this.known.containsKey(member) && !this.membership.lacksHub(member)
							&& isExpected(member));
	}

	/**
	 * Return whether a node has left the cluster, even if the view still contains it.
	 */
	public boolean hasLeft(HubNode node) {
		String member = this.cluster.member(node.id());
		return member == null || !this.membership.members().contains(member);
	}

	/**
	 * Return when this node noticed the departure of another node.
	 * @return the time on the monotonic clock, or {@code null} if the node is present or
	 * was never known
	 */
	public synchronized @Nullable Long departedAt(String nodeId) {
		return this.departed.get(nodeId);
	}

	/**
	 * Return whether a node has disappeared between two views without shutting down.
	 */
	public boolean hasLostNode(Cluster before, Cluster after) {
		return before.others().stream().anyMatch((node) -> after.member(node.id()) == null && !hasStopped(node.id()));
	}

	/**
	 * Return whether a node has recently disappeared without shutting down, and has not
	 * returned.
	 */
	public synchronized boolean hasLostNodeWithin(Duration period) {
		long now = this.scheduler.nanoTime();
		return this.departed.entrySet()
			.stream()
			.anyMatch((node) -> now - node.getValue() < period.toNanos() && !hasStopped(node.getKey()))
				|| this.cluster.others().stream().anyMatch(this::hasLeft);
	}

	/**
	 * Change the status of this node and announce it to all other members.
	 * @return see {@link #announce()}
	 */
	public CompletableFuture<Boolean> changeStatus(Status status) {
		synchronized (this) {
			this.steppedAside = false;
			this.drained = false;
			this.self = this.self.with(status);
		}
		refresh();
		return announce();
	}

	/**
	 * Start accepting processes, unless this node has already stepped aside.
	 * @return see {@link #announce()}
	 */
	public CompletableFuture<Boolean> acceptProcesses() {
		synchronized (this) {
			if (!this.steppedAside) {
				this.self = this.self.with(Status.UP);
			}
		}
		refresh();
		return announce();
	}

	/**
	 * Stop accepting processes. This node accepts them again if no other node does.
	 * @return see {@link #announce()}
	 */
	public CompletableFuture<Boolean> stepAside() {
		return stepAside(false);
	}

	/**
	 * Stop accepting processes at the request of a user. This node accepts them again if
	 * no other node does.
	 * @return see {@link #announce()}
	 */
	public CompletableFuture<Boolean> drain() {
		return stepAside(true);
	}

	/**
	 * Return whether a user has drained this node.
	 */
	public synchronized boolean isDrained() {
		return this.drained;
	}

	private CompletableFuture<Boolean> stepAside(boolean drained) {
		synchronized (this) {
			this.steppedAside = true;
			this.drained = drained;
			this.self = this.self.with(Status.LEAVING).withDrained(drained);
		}
		refresh();
		return announce();
	}

	/**
	 * Announce which stored process types this node currently cannot run.
	 * @param types the names of the types, or an empty list once the node can reach the
	 * store again
	 * @return see {@link #announce()}
	 */
	public CompletableFuture<Boolean> announceTypesWithoutStore(List<String> types) {
		synchronized (this) {
			this.self = this.self.withTraits(this.self.traits().withTypesWithoutStore(types));
		}
		refresh();
		return announce();
	}

	/**
	 * Announce this node to all other members.
	 * @return completes when every member has replied or timed out, with {@code true} if
	 * all nodes that were expected to reply did so
	 */
	public CompletableFuture<Boolean> announce() {
		List<CompletableFuture<Boolean>> replies = new ArrayList<>();
		for (String member : this.membership.members()) {
			if (!member.equals(this.membership.local())) {
				replies.add(announceTo(member));
			}
		}
		return CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new))
			.thenApply((all) -> replies.stream().allMatch(CompletableFuture::join));
	}

	/**
	 * Repeat the announcement to the members that have not replied, and to the next
	 * members in round-robin order.
	 */
	public void announceAgain() {
		Set<String> missed;
		synchronized (this) {
			missed = new TreeSet<>(this.silent.keySet());
		}
		this.roundRobin.next(this.membership.members(), this.membership.local(), missed).forEach(this::announceTo);
	}

	private CompletableFuture<Boolean> announceTo(String member) {
		if (this.withdrawal.isActive()) {
			return CompletableFuture.completedFuture(false);
		}
		Announcement current;
		NodeRecord before;
		synchronized (this) {
			current = self();
			before = this.known.get(member);
		}
		return this.requests.ask(member, MessageKind.ANNOUNCE, 64, REPLY_TIMEOUT, current::writeTo)
			.handle((reply, failure) -> {
				if (failure == null) {
					learn(member, Announcement.readFrom(reply), before);
				}
				else {
					unanswered(member);
				}
				return failure == null || before == null || !before.isExpectedToReply();
			});
	}

	private void unanswered(String member) {
		boolean again;
		synchronized (this) {
			int silence = this.silent.merge(member, 1, Integer::sum);
			again = silence < QUICK_RETRIES && !this.known.containsKey(member);
			if (silence == QUICK_RETRIES && !this.known.containsKey(member)) {
				logger.info("Member at %s does not take part in hub '%s', or not yet"
					.formatted(this.membership.address(member), this.hub));
			}
		}
		if (again && this.membership.members().contains(member)) {
			this.scheduler.schedule(BACKOFF.delay(0, this.random), () -> announceTo(member));
		}
		else {
			refresh();
		}
	}

	/**
	 * Forget which nodes have departed and exchange announcements with all members again.
	 * Called when a network partition has healed and this node has joined the other side,
	 * where different nodes are present.
	 * @return see {@link #announce()}
	 */
	public CompletableFuture<Boolean> resetAfterMerge() {
		synchronized (this) {
			this.departed.clear();
			// Reset the counts of unanswered announcements. Keep those that have reached
			// MAX_UNANSWERED: these members are assumed not to run the hub, and a healed
			// partition does not change that
			this.silent.values().removeIf((silence) -> silence < MAX_UNANSWERED);
			this.quorum.clearLost();
			this.memberOfHistory = this.membership.local();
		}
		refresh();
		return announce();
	}

	/**
	 * Apply the announcement of a member, unless it is outdated.
	 */
	public void learn(String member, Announcement announcement) {
		learn(member, announcement, null);
	}

	/**
	 * Apply the announcement of a member, unless it is outdated.
	 * @param basis if the announcement replies to a request from this node, the member's
	 * record at the time of that request; otherwise {@code null}. If that record is still
	 * the current one, the reply replaces it regardless of the versions
	 */
	private void learn(String member, Announcement announcement, @Nullable NodeRecord basis) {
		NodeRecord record = announcement.record();
		synchronized (this) {
			this.quorum.merge(announcement.history(), this.scheduler.nanoTime());
			NodeRecord before = this.known.get(member);
			if (before == null || before == basis || before.version() - record.version() < 0) {
				learn(member, record, before);
			}
		}
		refresh();
	}

	private void learn(String member, NodeRecord record, @Nullable NodeRecord before) {
		if (before == null || !before.node().equals(record.node())) {
			NodeComparison.log(this.hub, this.self, record, this.membership.address(member));
		}
		if (before != null && !before.node().equals(record.node())) {
			this.departed.putIfAbsent(before.node().id(), this.scheduler.nanoTime());
			this.stopped.add(before.node().id());
		}
		this.known.put(member, record);
		this.quorum.heard(member, this.scheduler.nanoTime());
		this.silent.remove(member);
		if (record.status() == Status.DOWN) {
			this.departed.putIfAbsent(record.node().id(), this.scheduler.nanoTime());
			this.stopped.add(record.node().id());
		}
		else {
			this.departed.remove(record.node().id());
		}
	}

	/**
	 * Send a heartbeat to the other nodes and check which of them are unresponsive.
	 * @return whether the quorum must be recalculated
	 */
	public boolean beat() {
		Cluster current = this.cluster;
		this.withdrawal.beat(current, this.memberList.isRefused());
		// While this node is withdrawn (see Withdrawal), send heartbeats to all members
		// rather than only to the known nodes, so that the nodes find each other again
		// even if all of them have withdrawn
		boolean found = this.heartbeats.beat(this.withdrawal.isActive()
				? this.membership.members()
					.stream()
					.filter((member) -> !member.equals(this.membership.local()))
					.toList()
				: current.others().stream().map((node) -> current.member(node.id())).filter(Objects::nonNull).toList());
		this.heartbeats.membersWithoutHeartbeats().forEach(this::announceTo);
		return found;
	}

	/**
	 * Record a heartbeat from a member.
	 */
	public void alive(String member) {
		if (this.demandsQuorum) {
			this.quorum.heard(member, this.scheduler.nanoTime());
			if (this.heartbeats.alive(member)) {
				refresh();
			}
		}
	}

	/**
	 * Record that a message has arrived from a member.
	 */
	public void heard(String member) {
		boolean withdrawn = this.withdrawal.heard(member, this::required);
		if (this.heartbeats.heard(member) || withdrawn) {
			refresh();
		}
		if (withdrawn) {
			announce();
		}
	}

	/**
	 * Return whether a member is suspected to be down because its heartbeats are overdue.
	 * Only a hub that requires a quorum sends heartbeats.
	 */
	public boolean isSilent(String member) {
		return this.heartbeats.isSilent(member);
	}

	/**
	 * Return whether this node has withdrawn from the hub after losing its quorum (see
	 * {@code Withdrawal}). A withdrawn node must not reply to announcements.
	 */
	public boolean isWithdrawn() {
		return this.withdrawal.isActive();
	}

	/**
	 * Reset the quorum on this node and on the others, so that it is calculated from the
	 * nodes that are present now.
	 * @return see {@link #announce()}
	 */
	public CompletableFuture<Boolean> resetQuorum() {
		this.withdrawal.end();
		synchronized (this) {
			this.quorum.reset(this.cluster.view().nodes());
		}
		refresh();
		return announce();
	}

	/**
	 * Recalculate the view from the current members and notify the listener.
	 */
	public void refresh() {
		long now = this.scheduler.nanoTime();
		Cluster before;
		Cluster after;
		boolean needed;
		List<String> newMembers = new ArrayList<>();
		synchronized (this) {
			// An outdated list would make a node that has just joined appear lost
			List<String> members = this.membership.members();
			Set<String> current = new HashSet<>(members);
			before = this.cluster;
			Map<String, HubNode> missed = new LinkedHashMap<>();
			this.known.entrySet().removeIf((entry) -> {
				boolean gone = !current.contains(entry.getKey()) && this.seen.contains(entry.getKey());
				if (gone && !isElsewhere(entry.getKey(), entry.getValue().node(), current)) {
					this.departed.putIfAbsent(entry.getValue().node().id(), now);
					if (Quorum.countsAsLost(entry.getValue())) {
						missed.put(entry.getKey(), entry.getValue().node());
					}
				}
				return gone;
			});
			this.quorum.recordLost(missed, this.known, this.self.node(), now);
			this.seen.clear();
			this.seen.addAll(members);
			this.silent.keySet().retainAll(current);
			this.asked.keySet().retainAll(current);
			for (String member : members) {
				if (!member.equals(this.membership.local()) && !this.known.containsKey(member)
						&& this.asked.putIfAbsent(member, now) == null) {
					newMembers.add(member);
				}
			}
			if (before.quorum()) {
				this.quorum.expireLost(now);
			}
			after = calculateCluster(members, before);
			needed = this.steppedAside && after.view().targets().isEmpty();
			if (needed) {
				// No other node accepts processes, so return to UP and accept them again.
				// Do not go back to LEAVING later, because two stopping nodes would then
				// hand their processes back and forth forever
				this.steppedAside = false;
				this.drained = false;
				this.self = this.self.with(Status.UP);
				after = calculateCluster(members, before);
			}
			if (after.quorum() && !before.quorum()) {
				this.quorumGainedAt = now;
			}
			this.cluster = after;
			this.nodesById = after.nodesById();
		}
		this.requests.membersChanged();
		if (self().record().status() != Status.DOWN) {
			newMembers.forEach(this::announceTo);
		}
		if (this.demandsQuorum && !newMembers.isEmpty()) {
			this.scheduler.schedule(this.announcementTimeout, this::refresh);
		}
		this.listener.changed(before, after);
		if (needed) {
			announce();
		}
	}

	private boolean isElsewhere(String formerMember, HubNode node, Set<String> members) {
		return this.known.entrySet()
			.stream()
			.anyMatch((other) -> !other.getKey().equals(formerMember) && other.getValue().node().equals(node)
					&& members.contains(other.getKey()));
	}

	private Cluster calculateCluster(List<String> members, Cluster before) {
		Map<String, NodeRecord> current = new LinkedHashMap<>();
		List<HubNode> unknown = new ArrayList<>();
		for (String member : members) {
			NodeRecord record = member.equals(this.membership.local()) ? this.self : this.known.get(member);
			if (record != null && record.status() != Status.DOWN) {
				current.put(member, record);
			}
			else if (record == null && !this.membership.lacksHub(member)
					&& this.silent.getOrDefault(member, 0) < MAX_UNANSWERED) {
				unknown.add(new HubNode(member, this.membership.address(member)));
			}
		}
		this.quorum.seen(current.values().stream().map(NodeRecord::node).toList());
		List<NodeRecord> silent = current.entrySet()
			.stream()
			.filter((each) -> each.getValue() != this.self && this.heartbeats.isSilent(each.getKey()))
			.map(Map.Entry::getValue)
			.toList();
		Cluster cluster = this.views.calculate(this.self, current, unknown.isEmpty(), before);
		// Once this node is DOWN, keep its last quorum flag. It runs no more processes,
		// and a new calculation would no longer count the node itself
		boolean quorum = (this.self.status() == Status.DOWN) ? before.quorum() : this.quorum.hasQuorum(cluster.view(),
				cluster.foreign().values(), silent,
				before.quorum() ? unknown.stream().filter((member) -> isExpected(member.id())).toList() : List.of());
		cluster = cluster.with(quorum, silent.size());
		if (this.self.sharedSettings().usesMemberList() && this.self.status() != Status.DOWN) {
			cluster = this.memberList.apply(before, cluster, silent.stream().map(NodeRecord::node).toList(),
					current.entrySet()
						.stream()
						.anyMatch((each) -> hasOtherQuorumStrategy(each.getKey(), each.getValue())));
			if (this.memberList.listed().isQuorum(Set.of(this.self.node().id()))) {
				this.withdrawal.end();
			}
		}
		return this.withdrawal.isActive() ? cluster.withQuorum(false, false) : cluster;
	}

	private boolean hasOtherQuorumStrategy(String member, NodeRecord record) {
		return !record.sharedSettings().usesMemberList()
				&& (this.heartbeats.sendsHeartbeats(member) || !record.sharedSettings().replicatedTypes().isEmpty());
	}

	/**
	 * Return whether a member has joined or returned less than
	 * {@code announcementTimeout} ago. For that long, it counts towards the quorum
	 * although it has not announced itself yet.
	 */
	private boolean isExpected(String member) {
		return this.scheduler.nanoTime() - this.asked.getOrDefault(member, 0L) < this.announcementTimeout.toNanos();
	}

	/**
	 * Return whether a node is known to have stopped and lost its in-memory state, as
	 * opposed to being unreachable.
	 */
	public synchronized boolean hasStopped(String nodeId) {
		return this.stopped.contains(nodeId);
	}

	/**
	 * Return whether the given nodes would have a quorum if all other nodes were lost.
	 */
	public synchronized boolean isQuorum(Set<String> nodeIds) {
		ListedMembers listed = this.memberList.listed();
		if (listed.isInEffect()) {
			return listed.isQuorum(nodeIds);
		}
		Cluster current = this.cluster;
		List<NodeRecord> others = Stream.concat(Stream.of(this.self), this.known.values().stream())
			.filter((record) -> !nodeIds.contains(record.node().id()) && current.member(record.node().id()) != null)
			.toList();
		return this.quorum.hasQuorum(current.view(), current.foreign().values(), others, List.of());
	}

	/**
	 * Return whether a hypothetical side of a network partition would have a quorum.
	 * @param side the nodes on that side, which need not be present
	 * @param lost the number of nodes that the side would have lost
	 * @param largest the largest cluster size that the side would know
	 */
	public synchronized boolean isQuorumOf(List<HubNode> side, int lost, int largest) {
		return !side.isEmpty() && this.quorum.hasQuorum(new HubView(0, side.get(0), side, side), lost, largest);
	}

	/**
	 * Return the largest number of nodes that were present at the same time since the
	 * last quorum reset.
	 */
	public synchronized int largestSize() {
		return this.quorum.largest();
	}

	/**
	 * Return how many times the quorum has been reset in the cluster.
	 */
	public synchronized int quorumResets() {
		return this.quorum.resets();
	}

	/**
	 * Return the number of nodes that are required for a quorum.
	 */
	public synchronized int required() {
		ListedMembers listed = this.memberList.listed();
		return listed.isInEffect() ? listed.required().size() : this.quorum.required(cluster().view());
	}

	/**
	 * Called after each update of the view, on any thread.
	 */
	@FunctionalInterface
	public interface Listener {

		void changed(Cluster before, Cluster after);

	}

}
