/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster;

import java.time.Duration;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A hub's view of the members of the cluster. The members include those on which the hub
 * is not running, so callers must find out themselves which members run it.
 * Implementations are thread-safe and never block.
 */
public interface Membership {

	/**
	 * Return the name of the local member. Names are unique within the cluster and are
	 * never reused.
	 */
	String local();

	/**
	 * Return the current members including the local one, with the oldest first.
	 */
	List<String> members();

	/**
	 * Return whether a member has reported that the hub is not running on it. The report
	 * is forgotten when the next message from that member arrives, which happens as soon
	 * as the hub starts there.
	 * @return {@code false} if the member runs the hub, or if that is not known
	 */
	default boolean lacksHub(String member) {
		return false;
	}

	/**
	 * Return the address of a member, for display.
	 * @return the host and port, or the name of the member if it has left the cluster
	 */
	String address(String member);

	/**
	 * Return the zone of the local member, as discovered by the cluster library.
	 * @return the zone, or {@code null} if it is not known
	 */
	default @Nullable String zone() {
		return null;
	}

	/**
	 * Return the time between two heartbeats of a member.
	 */
	Duration heartbeatInterval();

	/**
	 * Return the time without a heartbeat after which a member is declared dead.
	 */
	Duration heartbeatTimeout();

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
	 * Return whether the members may be about to join another side of a network
	 * partition. The members then leave one by one, which looks like a series of failures
	 * to those that remain. The result stays {@code true} until the merge has changed the
	 * name of the local member, and possibly for a long time if the merge is interrupted.
	 */
	default boolean isMergePending() {
		return false;
	}

	/**
	 * Register a listener that is notified after the result of {@link #members()} or
	 * {@link #lacksHub} has changed. The listener runs on a thread of the cluster library
	 * and must not block.
	 * @return a registration that removes the listener when it is closed
	 */
	Registration listen(Runnable listener);

}
