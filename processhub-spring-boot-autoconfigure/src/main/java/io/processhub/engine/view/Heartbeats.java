/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.view;

import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.processhub.cluster.Membership;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.protocol.Requests;

/**
 * Detects members from which nothing has been received for longer than the cluster's
 * heartbeat timeout. Hazelcast may take much longer to remove such members, because a
 * node that has lost contact with several members first asks each of them to accept it as
 * the new master.
 * <p>
 * The timeout is measured in heartbeats sent by this node rather than in elapsed time, so
 * a node whose JVM was paused does not wrongly suspect the others. This class is
 * thread-safe.
 */
public final class Heartbeats {

	/**
	 * The number of ordering keys that heartbeats rotate through. Messages with different
	 * keys do not queue behind each other, so a heartbeat that is lost with its
	 * connection does not delay the next one.
	 */
	private static final int KEYS = 8;

	private static final int FIRST_KEY = 2;

	private final int limit;

	private final Requests requests;

	private final byte[] beat = Requests.write(MessageKind.ALIVE, 0, (writer) -> {
	});

	/**
	 * For each member, the number of heartbeats that this node has sent since it last
	 * heard from the member.
	 */
	private final Map<String, Integer> silence = new ConcurrentHashMap<>();

	/**
	 * The members from which a heartbeat has been received.
	 */
	private final Set<String> beating = ConcurrentHashMap.newKeySet();

	private int count;

	public Heartbeats(Membership membership, Requests requests) {
		// Convert the timeout to a number of heartbeats. Add one, because the first
		// counted heartbeat may be sent right after the member's last message has
		// arrived, which would shorten the timeout by one interval
		this.limit = (int) (membership.heartbeatTimeout().toNanos() / membership.heartbeatInterval().toNanos()) + 1;
		this.requests = requests;
	}

	/**
	 * Send a heartbeat to the given members and check which of them are unresponsive.
	 * Must be called by one thread at a time.
	 * @param members the members that use the same message format as this node
	 * @return whether a member has just become unresponsive
	 */
	public boolean beat(Collection<String> members) {
		int key = FIRST_KEY + Math.floorMod(this.count++, KEYS);
		members.forEach((member) -> this.requests.sendOneWay(member, key, this.beat));
		this.silence.keySet().retainAll(members);
		this.beating.retainAll(members);
		members.forEach((member) -> this.silence.putIfAbsent(member, 0));
		boolean found = false;
		for (String member : this.silence.keySet()) {
			Integer silent = this.silence.computeIfPresent(member, (each, beats) -> Math.min(beats, this.limit) + 1);
			found |= silent != null && silent == this.limit;
		}
		return found;
	}

	/**
	 * Return the recipients of the last heartbeat that have never sent a heartbeat
	 * themselves. Either they have just joined, or they are configured without a quorum
	 * and send none. They must be polled to find out whether they are alive.
	 */
	Collection<String> membersWithoutHeartbeats() {
		return this.silence.keySet().stream().filter((member) -> !this.beating.contains(member)).toList();
	}

	boolean sendsHeartbeats(String member) {
		return this.beating.contains(member);
	}

	/**
	 * Record a heartbeat from a member.
	 * @return whether the member was considered unresponsive until now
	 */
	public boolean alive(String member) {
		this.beating.add(member);
		Integer silent = this.silence.put(member, 0);
		return silent != null && silent >= this.limit;
	}

	/**
	 * Record a message other than a heartbeat from a member.
	 * @return whether the member was considered unresponsive until now
	 */
	public boolean heard(String member) {
		Integer silent = this.silence.get(member);
		return silent != null && silent > 0 && this.silence.replace(member, silent, 0) && silent >= this.limit;
	}

	/**
	 * Return whether nothing has been received from a member within the heartbeat
	 * timeout.
	 */
	public boolean isSilent(String member) {
		return this.silence.getOrDefault(member, 0) >= this.limit;
	}

}
