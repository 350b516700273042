/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.time.Duration;
import java.util.Map;
import java.util.UUID;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.spi.impl.NodeEngine;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.cluster.hazelcast.discovery.OpenPortDiscovery;

/**
 * Makes a member leave its cluster and join it again under a new UUID, by the procedure
 * that Hazelcast uses to merge the smaller side of a partition into the larger one.
 */
final class MemberRejoin {

	private static final Log logger = LogFactory.getLog(MemberRejoin.class);

	/**
	 * The key in Hazelcast's user context that is present while the member rejoins. All
	 * hubs on the member share it. Its value is the UUID that the member had before the
	 * rejoin.
	 */
	static final String IN_PROGRESS = "processhub.rejoining";

	private MemberRejoin() {
	}

	/**
	 * Start a rejoin in the background. No rejoin is started for a member that the
	 * application has configured, because it would affect the application's own data. Nor
	 * is one started while Hazelcast's heartbeats are overdue, because its failure
	 * detection is then about to act.
	 * @param heartbeatTimeout the timeout of the failure detection
	 * @return whether the member is about to get a new UUID, through this rejoin or one
	 * that was already in progress
	 */
	static boolean start(HazelcastInstance instance, Duration heartbeatTimeout) {
		try {
			Map<String, Object> userContext = instance.getUserContext();
			if (!(instance.getCluster() instanceof ClusterServiceImpl cluster)) {
				return false;
			}
			UUID current = cluster.getThisUuid();
			Object leaving = userContext.get(IN_PROGRESS);
			if (leaving != null) {
				// A rejoin is already in progress. Return true while the member has its
				// old UUID or has not joined again. After that, it only merges its data.
				return leaving.equals(current) || !cluster.isJoined();
			}
			if (OpenPortDiscovery.of(instance.getConfig()).isEmpty() || !isStable(cluster, heartbeatTimeout)) {
				return false;
			}
			if (userContext.putIfAbsent(IN_PROGRESS, current) == null) {
				Thread thread = new Thread(() -> rejoin(cluster, userContext), "processhub-rejoin");
				// Use a non-daemon thread, because Hazelcast's I/O threads are restarted
				// from it and inherit its daemon flag
				thread.setDaemon(false);
				thread.start();
			}
			return true;
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Could not start to rejoin the cluster", ex);
			return false;
		}
	}

	private static boolean isStable(ClusterServiceImpl cluster, Duration heartbeatTimeout) {
		long oldest = cluster.getClusterTime() - heartbeatTimeout.toMillis();
		return cluster.isJoined() && cluster.getSize() > 1 && cluster.getClusterState() == ClusterState.ACTIVE
				&& cluster.getMembers()
					.stream()
					.allMatch((member) -> member.localMember()
							|| cluster.getClusterHeartbeatManager().getLastHeartbeatTime(member) > oldest);
	}

	private static void rejoin(ClusterServiceImpl cluster, Map<String, Object> userContext) {
		try {
			// Pass no target address, so that the member finds the cluster through its
			// discovery
			cluster.merge(null);
			refreshQueryPartitions(cluster.getNodeEngine());
		}
		catch (RuntimeException | LinkageError ex) {
			logger.warn("This node could not rejoin the cluster", ex);
		}
		finally {
			userContext.remove(IN_PROGRESS);
		}
	}

	/**
	 * Refresh Hazelcast's cache of the partitions that this member owns, which map
	 * queries use. Hazelcast itself refreshes it only after a migration. If all members
	 * rejoin at once, the partitions can be reassigned without any migration, and the
	 * queries of the application would miss entries from then on.
	 */
	private static void refreshQueryPartitions(NodeEngine nodeEngine) {
		try {
			// Wait until each partition has an owner. getMemberPartitionsMap() blocks
			// until then, and its result is not needed.
			nodeEngine.getPartitionService().getMemberPartitionsMap();
			MapService maps = nodeEngine.getService(MapService.SERVICE_NAME);
			maps.getMapServiceContext().refreshCachedOwnedPartitions();
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Could not refresh the partitions that queries read", ex);
		}
	}

}
