/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Cluster;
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

/**
 * The members of the cluster that an instance is in, by their UUIDs. When a split heals,
 * members of the smaller side come back with new ones, the local member too.
 */
final class InstanceMembership implements Membership {

	private final HazelcastInstance instance;

	private final Cluster cluster;

	/**
	 * The name of the local member, which every message asks for.
	 */
	private volatile Name local;

	/**
	 * The names of all members, which most messages ask for.
	 */
	private volatile Names all = new Names(Set.of(), List.of());

	/**
	 * The members that the hub does not run on.
	 */
	private final Set<String> lacking = ConcurrentHashMap.newKeySet();

	/**
	 * How often the hub has been heard from on each member.
	 */
	private final ConcurrentMap<String, AtomicLong> signs = new ConcurrentHashMap<>();

	private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();

	InstanceMembership(HazelcastInstance instance) {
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
		// Hazelcast makes a new set when a member comes or goes
		if (names.members() != members) {
			names = new Names(members, members.stream().map((member) -> member.getUuid().toString()).toList());
			this.all = names;
			this.signs.keySet().retainAll(names.texts());
			this.lacking.retainAll(names.texts());
		}
		return names.texts();
	}

	@Override
	public boolean lacksHub(String member) {
		return !this.lacking.isEmpty() && this.lacking.contains(member);
	}

	/**
	 * Note that the hub runs on a member, for something has come from it.
	 * @param name the name that the sender gives
	 * @return whether there is such a member
	 */
	boolean heard(String name) {
		AtomicLong signs = this.signs.get(name);
		if (signs == null) {
			if (!members().contains(name)) {
				return false;
			}
			signs = this.signs.computeIfAbsent(name, (member) -> new AtomicLong());
		}
		signs.incrementAndGet();
		if (!this.lacking.isEmpty()) {
			this.lacking.remove(name);
		}
		return true;
	}

	/**
	 * Return how often the hub has been heard from on a member.
	 * @return the number
	 */
	long signs(String member) {
		AtomicLong signs = this.signs.get(member);
		return (signs != null) ? signs.get() : 0;
	}

	/**
	 * Note that a member has answered that the hub does not run there, unless it has been
	 * heard from since the question: then it has started meanwhile.
	 * @param signs how often it had been heard from at the time of the question
	 */
	void missing(String member, long signs) {
		if (signs(member) != signs || !this.lacking.add(member)) {
			return;
		}
		if (signs(member) == signs) {
			this.listeners.forEach(Runnable::run);
		}
		else {
			this.lacking.remove(member);
		}
	}

	@Override
	public String address(String member) {
		Member current = member(member);
		return (current != null) ? text(current.getAddress()) : member;
	}

	/**
	 * Return an address as users read it.
	 */
	static String text(Address address) {
		return address.getHost() + ":" + address.getPort();
	}

	static String text(Collection<Address> addresses) {
		return addresses.stream().map(InstanceMembership::text).sorted().collect(Collectors.joining(", "));
	}

	/**
	 * Return the member with a name, or {@code null} if it is not there.
	 */
	@Nullable Member member(String name) {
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
	public Duration maxSilence() {
		return time(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS);
	}

	@Override
	public boolean rejoin() {
		return MemberRejoin.start(this.instance, maxSilence());
	}

	private Duration time(HazelcastProperty property) {
		long millis = new HazelcastProperties(this.instance.getConfig()).getMillis(property);
		// As Hazelcast has it for its heartbeats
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
				// The listeners went with the instance
			}
		};
	}

	/**
	 * A UUID and how it is written, which takes time to make.
	 */
	private record Name(UUID uuid, String text) {

		static Name of(UUID uuid) {
			return new Name(uuid, uuid.toString());
		}

	}

	/**
	 * Members and their names.
	 */
	private record Names(Set<Member> members, List<String> texts) {

	}

}
