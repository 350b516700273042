/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.benchmark.trace;

import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.MembershipAdapter;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.nio.ConnectionListener;
import com.hazelcast.internal.partition.IPartition;
import com.hazelcast.internal.server.ServerConnection;

/**
 * Notes what Hazelcast does when a member is lost.
 */
public final class MemberTrace extends MembershipAdapter implements ConnectionListener<ServerConnection> {

	private static final long INTERVAL = TimeUnit.MILLISECONDS.toNanos(2);

	private final Node node;

	public MemberTrace(HazelcastInstance instance) {
		this.node = ((HazelcastInstanceProxy) instance).getOriginal().node;
		this.node.getServer().addConnectionListener(this);
		instance.getCluster().addMembershipListener(this);
	}

	@Override
	public void connectionAdded(ServerConnection connection) {
	}

	@Override
	public void connectionRemoved(ServerConnection connection) {
		Trace.mark("connection breaks");
	}

	@Override
	public void memberRemoved(MembershipEvent event) {
		if (Trace.isOn()) {
			Trace.mark("member is removed");
			Thread thread = new Thread("partition-watch") {

				@Override
				public void run() {
					watchPartitions(event.getMember().getAddress());
				}

			};
			thread.setDaemon(true);
			thread.start();
		}
	}

	/**
	 * A listener would have Hazelcast send events, which take time themselves.
	 */
	private void watchPartitions(Address lost) {
		Set<IPartition> orphans = new HashSet<>();
		for (IPartition partition : this.node.getPartitionService().getPartitions()) {
			if (isOrphan(partition, lost)) {
				orphans.add(partition);
			}
		}
		while (!orphans.isEmpty() && Trace.isOn()) {
			LockSupport.parkNanos(INTERVAL);
			for (Iterator<IPartition> all = orphans.iterator(); all.hasNext();) {
				if (!isOrphan(all.next(), lost)) {
					all.remove();
					Trace.mark("partition is promoted");
				}
			}
		}
	}

	private static boolean isOrphan(IPartition partition, Address lost) {
		Address owner = partition.getOwnerOrNull();
		return owner == null || owner.equals(lost);
	}

}
