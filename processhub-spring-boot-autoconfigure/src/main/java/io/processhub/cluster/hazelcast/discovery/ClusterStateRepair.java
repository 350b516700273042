/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.lang.reflect.Method;
import java.util.UUID;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.util.LockGuard;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.util.Assert;
import org.springframework.util.ReflectionUtils;

/**
 * Returns a cluster to the {@code ACTIVE} state after an interrupted merge.
 * <p>
 * Before a merge, the master locks the cluster state on all members and changes it to
 * {@code FROZEN}. Each member leaves that state only by merging. A member stays behind if
 * it loses the master during these steps, or if its previous merge is still sending
 * entries to members that have now left. A locked or frozen cluster does not reassign the
 * partitions of lost members, admits no new member, and starts no merge.
 */
final class ClusterStateRepair {

	private static final Log logger = LogFactory.getLog(ClusterStateRepair.class);

	private final ClusterServiceImpl cluster;

	private @Nullable Observation last;

	ClusterStateRepair(ClusterServiceImpl cluster) {
		this.cluster = cluster;
	}

	/**
	 * Repair the cluster state if it has not changed since the previous check. A merge
	 * that makes progress changes the state or the UUID of this member in between.
	 */
	void check() {
		Observation current = new Observation(this.cluster.getThisUuid(), this.cluster.getClusterState());
		boolean unchanged = current.equals(this.last);
		this.last = current;
		if (!unchanged || !this.cluster.isJoined()) {
			return;
		}
		if (current.state() == ClusterState.FROZEN && this.cluster.isMaster()) {
			logger.warn("This node changes Hazelcast's cluster state from FROZEN to ACTIVE, because a frozen cluster "
					+ "prevents failovers. The usual cause is an interrupted merge after a network partition");
			this.cluster.changeClusterState(ClusterState.ACTIVE);
		}
		else if (current.state() == ClusterState.IN_TRANSITION) {
			releaseLockOfLostMember();
		}
		else if (current.state() == ClusterState.ACTIVE) {
			// If a lock expires, Hazelcast leaves the partitions with the members that
			// were lost while the state was locked
			invoke(this.cluster.getMembershipManager(), "removeAllMissingMembers");
		}
	}

	private void releaseLockOfLostMember() {
		if (invoke(this.cluster.getClusterStateManager(), "getStateLock") instanceof LockGuard lock && lock.isLocked()
				&& this.cluster.getMember(lock.getLockOwner()) == null) {
			this.cluster.getClusterStateManager().rollbackClusterState(lock.getLockOwnerId());
		}
	}

	/**
	 * Invoke a package-private method of Hazelcast.
	 */
	private static @Nullable Object invoke(Object target, String name) {
		Method method = ReflectionUtils.findMethod(target.getClass(), name);
		Assert.state(method != null, () -> "This version of Hazelcast has no method '%s'".formatted(name));
		ReflectionUtils.makeAccessible(method);
		return ReflectionUtils.invokeMethod(method, target);
	}

	private record Observation(UUID member, ClusterState state) {
	}

}
