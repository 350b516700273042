/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.ClusterState;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import com.hazelcast.spi.properties.HazelcastProperty;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.Membership;
import io.processhub.cluster.Registration;
import io.processhub.cluster.hazelcast.MemberAddresses;

/**
 * The {@link Membership} of a Hazelcast instance, which uses the UUIDs of the members as
 * their names. When a network partition heals, the members of the smaller side rejoin
 * with new UUIDs, so the name of the local member can change.
 */
public final class InstanceMembership implements Membership {

	private final HazelcastInstance instance;

	private final Cluster cluster;

	/**
	 * The name of the local member, cached because it is needed for every message.
	 */
	private volatile Name local;

	/**
	 * The names of all members, cached because they are needed for most messages.
	 */
	private volatile Names all = new Names(Set.of(), List.of());

	/**
	 * The members that have reported that they do not run the hub.
	 */
	private final Set<String> membersWithoutHub = ConcurrentHashMap.newKeySet();

	/**
	 * For each member, a counter that increases whenever its hub contacts this one.
	 */
	private final ConcurrentMap<String, AtomicLong> signs = new ConcurrentHashMap<>();

	private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();

	public InstanceMembership(HazelcastInstance instance) {
		this.instance = instance;
		this.cluster = instance.getCluster();
		this.local = Name.of(localUuid());
	}

	private UUID localUuid() {
		return this.cluster.getLocalMember().getUuid();
	}

	@Override
	public String local() {
		UUID uuid = localUuid();
		Name name = this.local;
		if (!name.uuid().equals(uuid)) {
			name = Name.of(uuid);
			this.local = name;
		}
		return name.text();
	}

	@Override
	public List<String> members() {
		Set<Member> members = this.cluster.getMembers();
		Names names = this.all;
		// Comparing identities is enough, because Hazelcast creates a new set whenever a
		// member joins or leaves
		if (names.members() != members) {
			names = new Names(members, members.stream().map((member) -> member.getUuid().toString()).toList());
			this.all = names;
			this.signs.keySet().retainAll(names.texts());
			this.membersWithoutHub.retainAll(names.texts());
		}
		return names.texts();
	}

	@Override
	public boolean lacksHub(String member) {
		return !this.membersWithoutHub.isEmpty() && this.membersWithoutHub.contains(member);
	}

	/**
	 * Record that a member runs the hub, because something was received from it.
	 * @param name the name that the sender claims to have
	 * @return whether the cluster has such a member
	 */
	public boolean recordActivity(String name) {
		AtomicLong activityCount = this.signs.get(name);
		if (activityCount == null) {
			if (!members().contains(name)) {
				return false;
			}
			activityCount = this.signs.computeIfAbsent(name, (member) -> new AtomicLong());
		}
		activityCount.incrementAndGet();
		if (!this.membersWithoutHub.isEmpty()) {
			this.membersWithoutHub.remove(name);
		}
		return true;
	}

	/**
	 * Return how often the hub on the given member has contacted this one.
	 */
	public long activityCount(String member) {
		AtomicLong activityCount = this.signs.get(member);
		return (activityCount != null) ? activityCount.get() : 0;
	}

	/**
	 * Record that a member has replied to a batch of messages that it does not run the
	 * hub. The reply is ignored if the member has contacted this hub since the batch was
	 * sent, because its hub has then started in the meantime.
	 * @param activityCount the result of {@link #activityCount} when the batch was sent
	 */
	public void recordHubMissing(String member, long activityCount) {
		if (activityCount(member) != activityCount || !this.membersWithoutHub.add(member)) {
			return;
		}
		if (activityCount(member) == activityCount) {
			this.listeners.forEach(Runnable::run);
		}
		else {
			this.membersWithoutHub.remove(member);
		}
	}

	@Override
	public String address(String member) {
		Member current = member(member);
		return (current != null) ? MemberAddresses.format(current.getAddress()) : member;
	}

	/**
	 * Return the member with the given name, or {@code null} if it is not in the cluster.
	 */
	public @Nullable Member member(String name) {
		for (Member each : this.cluster.getMembers()) {
			if (each.getUuid().toString().equals(name)) {
				return each;
			}
		}
		return null;
	}

	@Override
	public @Nullable String zone() {
		return MemberZones.of(this.cluster.getLocalMember());
	}

	@Override
	public Duration heartbeatInterval() {
		return time(ClusterProperty.HEARTBEAT_INTERVAL_SECONDS);
	}

	@Override
	public Duration heartbeatTimeout() {
		return time(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS);
	}

	@Override
	public boolean rejoin() {
		return MemberRejoin.start(this.instance, heartbeatTimeout());
	}

	@Override
	public boolean isMergePending() {
		// The master freezes its side before it sends the first merge request
		return this.cluster.getClusterState() == ClusterState.FROZEN;
	}

	private Duration time(HazelcastProperty property) {
		long millis = new HazelcastProperties(this.instance.getConfig()).getMillis(property);
		// Use one second if the value is not positive, as Hazelcast does for the
		// heartbeat interval
		return (millis > 0) ? Duration.ofMillis(millis) : Duration.ofSeconds(1);
	}

	@Override
	public Registration listen(Runnable listener) {
		this.listeners.add(listener);
		UUID members = this.cluster.addMembershipListener(new MembershipListener() {

			@Override
			public void memberAdded(MembershipEvent event) {
				listener.run();
			}

			@Override
			public void memberRemoved(MembershipEvent event) {
				listener.run();
			}

		});
		UUID lifecycle = this.instance.getLifecycleService().addLifecycleListener((event) -> {
			if (event.getState() == LifecycleState.MERGED || event.getState() == LifecycleState.MERGE_FAILED) {
				listener.run();
			}
		});
		return () -> {
			this.listeners.remove(listener);
			try {
				this.cluster.removeMembershipListener(members);
				this.instance.getLifecycleService().removeLifecycleListener(lifecycle);
			}
			catch (HazelcastInstanceNotActiveException ex) {
				// The instance has shut down, which has removed the listeners
			}
		};
	}

	/**
	 * A UUID with its string form, which is cached because it is expensive to create.
	 */
	private record Name(UUID uuid, String text) {

		static Name of(UUID uuid) {
			return new Name(uuid, uuid.toString());
		}

	}

	/**
	 * A set of members with their cached names.
	 */
	private record Names(Set<Member> members, List<String> texts) {

	}

}
