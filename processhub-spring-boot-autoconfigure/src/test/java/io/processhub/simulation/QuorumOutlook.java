/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.processhub.ProcessInfo;
import io.processhub.ProcessState;
import io.processhub.ProcessUnavailableException;
import io.processhub.annotation.Durability;
import io.processhub.cluster.Lane;
import io.processhub.strategy.partition.DynamicQuorum;

/**
 * Decides whether the nodes that are left may be too few to work, even if they all reach
 * each other. Only then may the simulated operator reset the quorum.
 */
final class QuorumOutlook {

	/**
	 * How long a restarted node may take to learn from the others which nodes hold the
	 * states of {@code CLUSTER} processes.
	 */
	private static final long CATCH_UP_MILLIS = 500;

	/**
	 * How long excluded nodes may take to read an empty member list and replace it.
	 */
	private static final long TAKEOVER_MILLIS = 2000;

	private static final Pattern AWAITED_NODES = Pattern.compile("nodes that cannot be reached: ([^.]+)");

	private final SimulatedCluster cluster;

	private final Set<SimulatedMember> caughtUp = new HashSet<>();

	/**
	 * The names of the nodes that have crashed and have not been restarted.
	 */
	private final Set<String> absent = new HashSet<>();

	/**
	 * For each node whose last side with a quorum consisted of two nodes, those two
	 * nodes.
	 */
	private final Map<SimulatedMember, List<SimulatedMember>> workingGroupsOfTwo = new HashMap<>();

	private final Set<String> shutDownMemberIds = new HashSet<>();

	private int largest;

	private int crashes;

	/**
	 * The names of the nodes that have shut down during a partition, and so are missing
	 * for the other side.
	 */
	private final Set<String> leftUnseen = new HashSet<>();

	/**
	 * Whether a dynamic quorum has shrunk to two nodes during a partition, and one of
	 * them has crashed, or has shut down apart from the other one, while a third node was
	 * absent. The other nodes then assume that the two lost nodes may have formed a
	 * quorum, until no node is absent.
	 */
	private boolean workingGroupHalved;

	private long lastShortage = Long.MIN_VALUE;

	private long lastUnconfirmed = Long.MIN_VALUE;

	/**
	 * The last time at which the winner of a partition has shut down and left the member
	 * list empty.
	 */
	private long lastAbandoned = Long.MIN_VALUE;

	QuorumOutlook(SimulatedCluster cluster) {
		this.cluster = cluster;
	}

	void joined(SimulatedMember member) {
		this.absent.remove(member.name());
		this.workingGroupHalved &= !this.absent.isEmpty();
		this.largest = Math.max(this.largest, this.cluster.members().size());
	}

	void crashed(SimulatedMember member) {
		observeWorkingGroup(member);
		this.workingGroupHalved |= mayHalveWorkingGroup() && this.workingGroupsOfTwo.containsKey(member);
		this.absent.add(member.name());
		this.crashes++;
	}

	private boolean mayHalveWorkingGroup() {
		return this.cluster.plan().strategies().partitionTolerance() instanceof DynamicQuorum
				&& this.cluster.isDivided() && !this.absent.isEmpty();
	}

	private boolean isSeparatedFromItsOnlyPartner(SimulatedMember member) {
		return this.workingGroupsOfTwo.entrySet()
			.stream()
			.anyMatch((group) -> group.getKey().isUp() && group.getValue().contains(member)
					&& group.getKey().side() != member.side());
	}

	void observeWorkingGroup(SimulatedMember member) {
		if (!member.isUp() || member.hub().isPartitioned()) {
			return;
		}
		int size = member.side().members().size();
		if (size == 2) {
			this.workingGroupsOfTwo.put(member, List.copyOf(member.side().members()));
		}
		else if (size > 2) {
			this.workingGroupsOfTwo.remove(member);
		}
	}

	boolean hasShutDown(String memberId) {
		return this.shutDownMemberIds.contains(memberId);
	}

	void left(SimulatedMember member) {
		this.shutDownMemberIds.add(member.local());
		this.workingGroupHalved |= mayHalveWorkingGroup() && isSeparatedFromItsOnlyPartner(member);
		if (this.cluster.isDivided()) {
			this.leftUnseen.add(member.name());
			if (this.cluster.plan().usesMemberList() && this.cluster.memberList().memberIds().isEmpty()) {
				this.lastAbandoned = this.cluster.world().millis();
			}
		}
	}

	/**
	 * Return whether a call has failed because its process waits only for
	 * {@linkplain #awaitableNodes() awaitable nodes} that have not restarted.
	 */
	boolean namesOnlyAwaitableNodes(ProcessUnavailableException failure) {
		Matcher awaited = AWAITED_NODES.matcher(String.valueOf(failure.getMessage()));
		if (!awaited.find()) {
			return false;
		}
		List<String> names = List.of(awaited.group(1).split(", "));
		return awaitableNodes().containsAll(names)
				&& this.cluster.upMembers().stream().map(SimulatedMember::name).noneMatch(names::contains);
	}

	/**
	 * Return the names of the nodes that a process may wait for although enough nodes are
	 * present.
	 */
	Set<String> awaitableNodes() {
		Set<String> names = new HashSet<>(this.leftUnseen);
		if (this.workingGroupHalved) {
			names.addAll(this.absent);
		}
		return names;
	}

	/**
	 * Sample the condition of the cluster. To be called several times per second.
	 */
	void observe() {
		this.cluster.members().forEach(this::observeWorkingGroup);
		if (this.cluster.memberList().isUnconfirmed()) {
			this.lastUnconfirmed = this.cluster.world().millis();
		}
		if (isShort()) {
			this.lastShortage = this.cluster.world().millis();
		}
		else if (this.cluster.calmMillis() >= CATCH_UP_MILLIS) {
			this.cluster.members()
				.stream()
				.filter((member) -> !waitsForLostMessage(member))
				.forEach(this.caughtUp::add);
			this.cluster.upMembers().forEach((member) -> this.leftUnseen.remove(member.name()));
		}
	}

	/**
	 * Return whether the messages between a member and another one are delayed. They wait
	 * up to 200 ms each until a lost message has expired on the fallback route, even
	 * after the network has recovered.
	 */
	private boolean waitsForLostMessage(SimulatedMember member) {
		return this.cluster.plan().isConnected() && this.cluster.members()
			.stream()
			.anyMatch((other) -> !member.links().isIdle(other.local(), Lane.CONTROL)
					|| !other.links().isIdle(member.local(), Lane.CONTROL));
	}

	/**
	 * Return whether the nodes were too few at some time since shortly before the given
	 * one.
	 */
	boolean wasShortSince(long millis) {
		return this.lastShortage >= millis - 1000 || isShort();
	}

	/**
	 * Return whether a call that began at the given time may be rejected for lack of a
	 * quorum.
	 */
	boolean mayRejectSince(long millis) {
		return wasShortSince(millis) || this.lastUnconfirmed >= millis - 1000
				|| this.lastAbandoned >= millis - TAKEOVER_MILLIS || this.cluster.memberList().isUnconfirmed();
	}

	private boolean isShort() {
		return lacksQuorum() || mayMissState() || this.cluster.memberList().mayLackQuorum();
	}

	private boolean lacksQuorum() {
		return isTooFew(this.cluster.upMembers().size());
	}

	/**
	 * Return whether {@code CLUSTER} processes may have to wait for an absent node (D9).
	 * The quorum depends on a node that has lost its memory, so the others cannot rule
	 * out that it has acknowledged changes together with the absent one.
	 */
	boolean mayMissState() {
		if (this.cluster.plan().usesMemberList()) {
			return this.cluster.plan().durability() == Durability.CLUSTER
					&& this.cluster.memberList().hasLostAllNodesInSync();
		}
		List<SimulatedMember> up = this.cluster.upMembers();
		return this.cluster.plan().durability() == Durability.CLUSTER
				&& (up.size() < this.largest || !this.absent.isEmpty())
				&& isTooFew((int) up.stream().filter(this.caughtUp::contains).count());
	}

	private boolean waitsForAwaitableNode(SimulatedMember member) {
		return !awaitableNodes().isEmpty() && waitingProcesses(member).findAny().isPresent();
	}

	boolean waitsForHalvedWorkingGroup(String id) {
		return this.workingGroupHalved
				&& this.cluster.upMembers().stream().flatMap(QuorumOutlook::waitingProcesses).anyMatch(id::equals);
	}

	private static Stream<String> waitingProcesses(SimulatedMember member) {
		return member.hub()
			.processes()
			.stream()
			.filter((process) -> process.instance().state() == ProcessState.WAITING)
			.map(ProcessInfo::id);
	}

	private boolean isTooFew(int nodes) {
		return this.cluster.plan().mayLackQuorum(nodes, this.largest, this.crashes);
	}

	/**
	 * Do what an operator does when the absent nodes are gone permanently, and the others
	 * wait for them.
	 */
	void resetIfNeeded() {
		List<SimulatedMember> up = this.cluster.upMembers();
		if (up.isEmpty() || !this.cluster.isUndisturbed()) {
			return;
		}
		if (mayMissState() || waitsForAwaitableNode(up.get(0))
				|| (lacksQuorum() && up.stream().allMatch((member) -> member.hub().isPartitioned()))) {
			this.cluster.note("reset of the quorum on " + up.get(0).name());
			this.cluster.members().forEach(SimulatedMember::quorumReset);
			this.caughtUp.addAll(up);
			this.largest = this.cluster.members().size();
			this.crashes = 0;
			this.leftUnseen.clear();
			this.absent.clear();
			this.workingGroupHalved = false;
			up.get(0).hub().resetQuorum();
		}
	}

}
