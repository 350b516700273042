/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.cluster.Membership;
import io.processhub.engine.support.HubContext;
import io.processhub.time.HubScheduler;

/**
 * Decides whether this node has a quorum under {@code store-quorum}, from the newest
 * member list that it knows. {@link MemberListUpdater} reads and changes the list.
 * Thread-safe.
 */
public final class MemberListQuorum {

	/**
	 * How long a side that has lost members keeps its processes running while it tries to
	 * replace the list.
	 */
	static final Duration GRACE_PERIOD = Duration.ofSeconds(3);

	/**
	 * How long the members of a side may take to join another side, which they do one by
	 * one.
	 */
	static final Duration MERGE_TIME = Duration.ofSeconds(5);

	private static final Duration MIN_EXPIRY = Duration.ofSeconds(10);

	private final HubNode local;

	private final HubScheduler clock;

	private final Membership membership;

	private final boolean enabled;

	private final Duration expiry;

	private final Set<String> left = new HashSet<>();

	private final Set<String> candidates = new HashSet<>();

	/**
	 * The last known member id of each listed or reachable node, by node id.
	 */
	private final Map<String, String> memberIds = new HashMap<>();

	private Set<String> memberIdsBeforeMerge = Set.of();

	private MemberList list = MemberList.NONE;

	private MemberList listBeforeMerge = MemberList.NONE;

	private String member;

	private long mergedAt;

	private boolean reloadPending;

	private boolean registryOutdated;

	private @Nullable Long renewedAt;

	private @Nullable Long renewedBeforeMerge;

	private Set<String> reachable;

	private long synchronizedAt;

	private boolean hadQuorum;

	private int secondsUnlisted;

	private boolean starting = true;

	private boolean adopting;

	private boolean shuttingDown;

	private boolean previousStrategyHasQuorum;

	private @Nullable Long incompleteSince;

	/**
	 * Whether this node was removed from the list since it last reached all members.
	 */
	private boolean removed;

	private @Nullable Long lastStoreReply;

	private long lastTick;

	private long lastTickMillis;

	private int pauses;

	private int confirmedPauses;

	private @Nullable String storeFailure;

	private volatile ListedMembers listed = ListedMembers.NONE;

	MemberListQuorum(HubContext context, Membership membership, boolean enabled) {
		this.local = context.node();
		this.clock = context.scheduler().housekeeping();
		this.membership = membership;
		this.member = membership.local();
		this.enabled = enabled;
		this.expiry = Collections.max(List.of(MIN_EXPIRY, membership.heartbeatTimeout()));
		this.reachable = Set.of(this.local.id());
	}

	/**
	 * Return how long a list must have had no heartbeat before any node may replace it.
	 */
	Duration expiry() {
		return this.expiry;
	}

	public ListedMembers listed() {
		return this.listed;
	}

	synchronized MemberListView view() {
		return new MemberListView(this.local, this.list, Set.copyOf(this.left), this.reachable, this.synchronizedAt,
				isRefused(), isConfirmed(), this.adopting, this.shuttingDown, Set.copyOf(this.candidates));
	}

	/**
	 * Apply the member list to a new snapshot of the cluster.
	 * @param cluster the snapshot, with the quorum that applies while the list is not in
	 * effect
	 * @param silent the unresponsive nodes
	 * @param othersHaveQuorum whether a node without {@code store-quorum} has another
	 * quorum strategy
	 */
	synchronized Cluster apply(Cluster before, Cluster cluster, List<HubNode> silent, boolean othersHaveQuorum) {
		detectMerge();
		this.reachable = cluster.view()
			.nodes()
			.stream()
			.filter((node) -> !silent.contains(node))
			.map(HubNode::id)
			.collect(Collectors.toSet());
		this.reachable.forEach((node) -> this.memberIds.compute(node, (id, known) -> cluster.member(id)));
		this.adopting |= !cluster.sharedSettings().usesMemberList();
		this.previousStrategyHasQuorum |= othersHaveQuorum;
		MemberListView view = publish();
		if (this.adopting) {
			return cluster.withQuorum(cluster.quorum() || !this.previousStrategyHasQuorum, false);
		}
		if (view.hasLeft(this.local)) {
			return cluster.withQuorum(before.quorum(), before.undecided());
		}
		if (view.refused()) {
			return cluster.withQuorum(false, false);
		}
		if (view.hasAllMembers() && view.missingCandidates() == 0 && view.confirmed()) {
			this.hadQuorum = true;
			this.incompleteSince = null;
			this.removed = false;
			return cluster.withQuorum(true, false);
		}
		boolean grace = mayWinSoon(view) && before.quorum();
		return cluster.withQuorum(grace, grace || this.starting);
	}

	/**
	 * Return whether this side is likely to have the quorum in a moment, so that stopping
	 * its processes would do needless harm.
	 */
	private boolean mayWinSoon(MemberListView view) {
		long now = this.clock.nanoTime();
		if (this.incompleteSince == null) {
			this.incompleteSince = now;
		}
		// A member can admit a new node before the database has replied to that node
		boolean withoutStore = (this.lastStoreReply != null)
				? this.incompleteSince - this.lastStoreReply > GRACE_PERIOD.toNanos() : this.storeFailure != null;
		boolean isolated = this.reachable.size() == 1 && !view.hasAllMembers() && view.confirmed() && withoutStore;
		long missing = view.missing().size() + view.missingCandidates();
		return !this.removed && !isolated && 2 * missing <= view.required().size() + view.candidates().size()
				&& now - this.incompleteSince < GRACE_PERIOD.toNanos();
	}

	/**
	 * Return for how long this node has been missing members.
	 */
	synchronized Duration incompleteFor() {
		return Duration.ofNanos((this.incompleteSince != null) ? this.clock.nanoTime() - this.incompleteSince : 0);
	}

	private MemberListView publish() {
		MemberListView view = view();
		this.listed = this.adopting ? ListedMembers.NONE : ListedMembers.of(view);
		return view;
	}

	/**
	 * Merge the knowledge of another node. A node that has left needs no removal from the
	 * list, because its departure is only known together with the last list that it knew.
	 */
	synchronized void learn(MemberListView other) {
		setList((other.list().version() > this.list.version()) ? other.list() : this.list);
		propose(other.list().version(), other.candidates());
		this.left.addAll(other.left());
		learn(this.list);
	}

	/**
	 * Record that a node is about to admit others. This node may not learn the outcome of
	 * that write, so its quorum includes the candidates until it knows a newer list.
	 * @param version the version of the list that the write replaces
	 */
	synchronized void propose(long version, Set<String> candidates) {
		if (version == this.list.version()) {
			this.candidates.addAll(candidates);
		}
	}

	private void setList(MemberList stored) {
		detectMerge();
		if (stored.version() > this.list.version()) {
			this.candidates.clear();
			this.removed |= this.list.members().containsKey(this.local) && !stored.members().containsKey(this.local);
		}
		if (stored.version() >= this.list.version()) {
			this.list = stored;
		}
	}

	synchronized void learn(MemberList stored) {
		setList(stored);
		Long since = this.list.members().get(this.local);
		if (since != null) {
			this.secondsUnlisted = 0;
			this.synchronizedAt = Math.max(this.synchronizedAt, this.list.inSync().contains(this.local) ? since : 0);
		}
		Set<String> relevant = new HashSet<>(this.reachable);
		relevant.add(this.local.id());
		relevant.addAll(this.candidates);
		this.list.members().keySet().forEach((member) -> relevant.add(member.id()));
		this.list.inSync().forEach((node) -> relevant.add(node.id()));
		this.left.retainAll(relevant);
		this.memberIds.keySet().retainAll(relevant);
		publish();
	}

	/**
	 * Record that this node has renewed the heartbeat of its list.
	 * @param sent when the request was sent, on the monotonic clock
	 */
	synchronized void renewed(long sent) {
		detectMerge();
		this.renewedAt = sent;
	}

	private void detectMerge() {
		String current = this.membership.local();
		if (!current.equals(this.member)) {
			this.registryOutdated |= this.reloadPending && !wasMemberUntilMerge();
			this.reloadPending = true;
			this.member = current;
			this.listBeforeMerge = this.list;
			this.memberIdsBeforeMerge = Set.copyOf(this.memberIds.values());
			this.renewedBeforeMerge = this.renewedAt;
			this.mergedAt = this.clock.nanoTime();
		}
	}

	/**
	 * Return the ids of the members at the time when this node last joined another side
	 * of a network partition.
	 * @return the ids, or none unless this node has been a member ever since, or until
	 * moments ago. A member that does not merge within {@link #MERGE_TIME} removes this
	 * node
	 */
	synchronized Set<String> membersBeforeMerge() {
		detectMerge();
		return wasMemberUntilMerge()
				? this.listBeforeMerge.members().keySet().stream().map(HubNode::id).collect(Collectors.toSet())
				: Set.of();
	}

	private boolean wasMemberUntilMerge() {
		Long since = this.listBeforeMerge.members().get(this.local);
		boolean recent = this.renewedBeforeMerge != null
				&& this.clock.nanoTime() - this.renewedBeforeMerge < MIN_EXPIRY.toNanos();
		return !this.adopting && since != null && (recent || since.equals(this.list.members().get(this.local)));
	}

	/**
	 * Return whether this node was excluded before an earlier merge, and has not reloaded
	 * its registry since. The members admit a node without waiting for that reload.
	 */
	synchronized boolean isRegistryOutdated() {
		detectMerge();
		return this.registryOutdated;
	}

	/**
	 * Record that this node has reloaded its registry after a merge.
	 * @param member the member id that this node had during the reload
	 */
	public synchronized void registryReloaded(String member) {
		detectMerge();
		this.registryOutdated = false;
		this.reloadPending = !member.equals(this.member);
	}

	/**
	 * Return whether this node has remained a member since its last merge, and all other
	 * remaining members of that time have merged too. The side that they have joined then
	 * had none of these members.
	 */
	synchronized boolean haveAllMembersMerged() {
		detectMerge();
		Map<HubNode, Long> remaining = new HashMap<>(this.listBeforeMerge.members());
		remaining.entrySet().retainAll(this.list.members().entrySet());
		return remaining.remove(this.local) != null && remaining.keySet()
			.stream()
			.map((node) -> this.memberIds.get(node.id()))
			.allMatch((id) -> id != null && !this.memberIdsBeforeMerge.contains(id));
	}

	/**
	 * Return whether the missing members may be absent only because they join another
	 * side before or after this node.
	 */
	synchronized boolean isMerging() {
		// Check for a pending merge first, because it can begin at any moment
		if (this.membership.isMergePending() && incompleteFor().compareTo(MERGE_TIME) < 0) {
			return true;
		}
		return !membersBeforeMerge().isEmpty() && this.clock.nanoTime() - this.mergedAt < MERGE_TIME.toNanos();
	}

	/**
	 * Record that this node has copied the holder sets from all members of a list.
	 */
	public synchronized void synchronizedAt(long version) {
		if (version >= this.list.members().getOrDefault(this.local, Long.MAX_VALUE)) {
			this.synchronizedAt = Math.max(this.synchronizedAt, version);
			publish();
		}
	}

	/**
	 * Count a second in which this node may have waited for its admission. The time of a
	 * database outage does not count.
	 */
	synchronized void secondPassed() {
		MemberListView view = view();
		if (!view.refused()) {
			boolean waiting = !view.isMember() && view.hasAllMembers() && !this.adopting && this.storeFailure == null;
			this.secondsUnlisted = waiting ? this.secondsUnlisted + 1 : 0;
		}
	}

	/**
	 * Return whether the members do not admit this node, which means that some of them
	 * receive no messages from it.
	 */
	synchronized boolean isRefused() {
		return this.secondsUnlisted >= this.expiry.toSeconds();
	}

	public synchronized void shutdownBegan() {
		this.shuttingDown = true;
	}

	synchronized void leave() {
		this.left.add(this.local.id());
		publish();
	}

	synchronized void started() {
		this.starting = false;
	}

	synchronized void adopted() {
		this.adopting = false;
		publish();
	}

	synchronized void storeReplied() {
		this.lastStoreReply = this.clock.nanoTime();
		this.storeFailure = null;
	}

	synchronized void storeFailed(String reason) {
		this.storeFailure = reason;
	}

	synchronized @Nullable String storeFailure() {
		return this.storeFailure;
	}

	/**
	 * Return how often the JVM has been paused for so long that the list may have
	 * expired. Must be called about once a second. The wall clock reveals a suspended
	 * machine, whose monotonic clock stands still.
	 */
	synchronized int countPauses() {
		long now = this.clock.nanoTime();
		long millis = this.clock.currentTimeMillis();
		long gap = Math.max(Duration.ofNanos(now - this.lastTick).toMillis(), millis - this.lastTickMillis);
		if (this.hadQuorum && gap > this.expiry.minus(GRACE_PERIOD).toMillis()) {
			this.pauses++;
		}
		this.lastTick = now;
		this.lastTickMillis = millis;
		return this.pauses;
	}

	/**
	 * Record that the known list was current at some time after a pause.
	 * @param pauses the result of {@link #countPauses()} before the request was sent
	 */
	synchronized void confirm(int pauses) {
		this.confirmedPauses = Math.max(this.confirmedPauses, pauses);
	}

	/**
	 * Return whether this node has checked the list since its last long JVM pause.
	 */
	public boolean isConfirmed() {
		if (!this.enabled) {
			return true;
		}
		synchronized (this) {
			return countPauses() == this.confirmedPauses || this.adopting;
		}
	}

	/**
	 * Return whether other nodes have taken over the list, or may have done so during a
	 * JVM pause of this node.
	 */
	public boolean mayBeReplaced() {
		if (!this.enabled) {
			return false;
		}
		synchronized (this) {
			Set<String> required = this.listed.required();
			return !isConfirmed() || (!required.isEmpty() && Collections.disjoint(required, this.reachable));
		}
	}

}
