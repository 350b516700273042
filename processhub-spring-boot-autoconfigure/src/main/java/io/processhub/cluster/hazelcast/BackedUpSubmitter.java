/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.Set;
import java.util.concurrent.CompletionStage;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.internal.partition.IPartition;
import com.hazelcast.internal.partition.IPartitionService;
import com.hazelcast.internal.serialization.Data;
import com.hazelcast.map.IMap;
import com.hazelcast.map.impl.MapService;
import com.hazelcast.map.impl.proxy.MapProxyImpl;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.operationservice.Operation;

import org.springframework.util.Assert;

/**
 * Submits entry processors that succeed only if all backups have run them.
 * <p>
 * {@code IMap.submitToKey} is not sufficient, because it reports success even if a backup
 * does not reply in time, if any member leaves while the backup is awaited, or if the
 * partition has no backup at the moment. Hazelcast has a property that makes the first
 * case fail, but it would also apply to the maps of the application, so this class builds
 * the invocation itself.
 */
final class BackedUpSubmitter {

	private final IMap<Integer, SlotHolder> map;

	private final Cluster cluster;

	private final int backups;

	BackedUpSubmitter(IMap<Integer, SlotHolder> map, Cluster cluster, int backups) {
		this.map = map;
		this.cluster = cluster;
		this.backups = backups;
	}

	CompletionStage<byte[]> submit(Integer slot, SlotProcessor processor) {
		MapProxyImpl<?, ?> proxy = (MapProxyImpl<?, ?>) this.map;
		NodeEngine engine = proxy.getNodeEngine();
		Data key = engine.getSerializationService().toData(slot, proxy.getPartitionStrategy());
		int partitionId = engine.getPartitionService().getPartitionId(key);
		Operation operation = proxy.getOperationProvider().createEntryOperation(proxy.getName(), key, processor);
		Set<Member> members = this.cluster.getMembers();
		return engine.getOperationService()
			.createInvocationBuilder(MapService.SERVICE_NAME, operation, partitionId)
			.setFailOnIndeterminateOperationState(true)
			.<byte[]>invoke()
			.thenApplyAsync((reply) -> {
				Set<Member> current = this.cluster.getMembers();
				Assert.state(current == members || current.containsAll(members),
						"a member has left before the backups were confirmed");
				Assert.state(hasBackups(engine.getPartitionService(), partitionId), "the slot lacks a backup");
				return reply;
			}, Runnable::run);
	}

	private boolean hasBackups(IPartitionService partitions, int partitionId) {
		IPartition partition = partitions.getPartition(partitionId, false);
		for (int replica = Math.min(this.backups, partitions.getMaxAllowedBackupCount()); replica > 0; replica--) {
			if (partition.getReplicaAddress(replica) == null) {
				return false;
			}
		}
		return true;
	}

}
