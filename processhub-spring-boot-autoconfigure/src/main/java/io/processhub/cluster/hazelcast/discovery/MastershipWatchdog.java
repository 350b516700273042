/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.properties.ClusterProperty;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Prevents a member from waiting forever for an unresponsive master, which is Hazelcast's
 * term for the oldest member.
 * <p>
 * A member takes over as master if it suspects all older members of being dead, but
 * Hazelcast checks that condition only when a new suspicion is raised. The condition can
 * also become true without a check: a delayed member list may remove the only older
 * member that was not suspected. The member then never becomes the master. It never
 * merges with another cluster either, because only a master searches for other clusters.
 * The watchdog triggers the check by suspecting the unresponsive master again.
 * <p>
 * The watchdog also informs the partition service when a merge has left the member alone,
 * because that service would wait for the former master. Finally, the watchdog runs the
 * {@link ClusterStateRepair}.
 */
public final class MastershipWatchdog {

	private static final Log logger = LogFactory.getLog(MastershipWatchdog.class);

	/**
	 * The number of consecutive checks without a new heartbeat after which the master is
	 * suspected. A single check could be misled by a GC pause of this member.
	 */
	private static final int SILENT_CHECKS = 2;

	/**
	 * The key in Hazelcast's user context that is present until the watchdog starts.
	 */
	private static final String REQUESTED = "processhub.watchdog";

	private final ClusterServiceImpl cluster;

	private final ClusterStateRepair stateRepair;

	private @Nullable Heartbeat last;

	private int silentChecks;

	private MastershipWatchdog(ClusterServiceImpl cluster) {
		this.cluster = cluster;
		this.stateRepair = new ClusterStateRepair(cluster);
	}

	/**
	 * Request a watchdog for the member that starts from the given configuration.
	 */
	public static void enable(Config config) {
		config.getUserContext().put(REQUESTED, true);
	}

	/**
	 * Watch a member until it shuts down. Has no effect if the member is already watched,
	 * or if its configuration has not requested a watchdog.
	 */
	public static void start(HazelcastInstance instance) {
		if (instance.getUserContext().remove(REQUESTED) != null
				&& instance.getCluster() instanceof ClusterServiceImpl service) {
			new MastershipWatchdog(service).checkLater();
		}
	}

	private void checkLater() {
		try {
			NodeEngine engine = this.cluster.getNodeEngine();
			long timeout = engine.getProperties().getMillis(ClusterProperty.MAX_NO_HEARTBEAT_SECONDS);
			engine.getExecutionService().schedule(this::run, timeout, TimeUnit.MILLISECONDS);
		}
		catch (RejectedExecutionException | LinkageError ex) {
			logger.debug("The heartbeats of the master are not watched any more", ex);
		}
	}

	private void run() {
		try {
			checkHeartbeats();
			checkPartitionService();
			this.stateRepair.check();
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Could not check the master", ex);
		}
		checkLater();
	}

	private void checkHeartbeats() {
		Address address = this.cluster.getMasterAddress();
		Member master = (address != null && this.cluster.isJoined()) ? this.cluster.getMember(address) : null;
		if (master == null || master.localMember()) {
			this.last = null;
			return;
		}
		Heartbeat current = new Heartbeat(master.getUuid(),
				this.cluster.getClusterHeartbeatManager().getLastHeartbeatTime(master));
		this.silentChecks = current.equals(this.last) ? this.silentChecks + 1 : 0;
		this.last = current;
		if (this.silentChecks >= SILENT_CHECKS) {
			this.cluster.suspectMember(master, "The master is still silent", false);
		}
	}

	/**
	 * Make the partition service notice that this member has become the master during a
	 * merge. The service updates its own copy of the master's address only when a member
	 * is added or removed. Without the update, no partition gets an owner, and both the
	 * merge and any shutdown hang.
	 */
	private void checkPartitionService() {
		if (this.cluster.isJoined() && this.cluster.isMaster() && this.cluster.getSize() == 1
				&& this.cluster.getNodeEngine().getPartitionService() instanceof InternalPartitionServiceImpl partitions
				&& !partitions.isPartitionAssignmentDone() && !partitions.isLocalMemberMaster()) {
			partitions.memberAdded(this.cluster.getLocalMember());
		}
	}

	private record Heartbeat(UUID member, long time) {

	}

}
