/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The port through which a hub sees the members of the cluster. Which of them take part
 * in the hub, the hub finds out by itself. Thread-safe; never blocks.
 *
 * @since 0.1.0
 */
public interface Membership {

	/**
	 * Return the local member.
	 * @return its name within the cluster, which another member never had
	 */
	String local();

	/**
	 * Return the members that are there now, the oldest first.
	 * @return the members, the local one included
	 */
	List<String> members();

	/**
	 * Return whether a member has said that the hub does not run on it. One on which the
	 * hub starts sends messages, and takes them from then on.
	 * @param member the member
	 * @return whether it has said so since it last sent something; {@code false} if that
	 * is not known
	 */
	default boolean lacksHub(String member) {
		return false;
	}

	/**
	 * Return the address of a member, for people.
	 * @param member the member
	 * @return host and port, or the member itself if it is not there any more
	 */
	String address(String member);

	/**
	 * Return the zone of the local member, as the cluster library has found it out.
	 * @return the zone, or {@code null} if it is not known
	 */
	default @Nullable String zone() {
		return null;
	}

	/**
	 * Return how often members let each other know that they are there.
	 * @return the time between two heartbeats
	 */
	Duration heartbeatInterval();

	/**
	 * Return after what silence a member is taken for dead.
	 * @return the time without a heartbeat
	 */
	Duration maxSilence();

	/**
	 * Leave the cluster and join it again under a new name, in the background. The other
	 * members see this member fail and a new one join.
	 * @return whether the rejoin has started; {@code false} if it is not supported, or
	 * not possible at the moment
	 */
	default boolean rejoin() {
		return false;
	}

	/**
	 * Be told when members came or went, or have said that they lack the hub, on a thread
	 * of the cluster library: the listener must return at once.
	 * @param listener told after {@link #members()} or {@link #lacksHub} has changed
	 * @return the registration
	 */
	Registration listen(Runnable listener);

}
