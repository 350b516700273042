/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.util.Collection;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.partition.MigrationInfo;
import com.hazelcast.internal.partition.impl.InternalPartitionServiceImpl;
import com.hazelcast.internal.partition.impl.MigrationInterceptor;
import com.hazelcast.internal.partition.operation.PromotionCommitOperation;
import com.hazelcast.spi.exception.RetryableHazelcastException;
import com.hazelcast.spi.impl.operationexecutor.OperationRunner;
import com.hazelcast.spi.impl.operationservice.OperationAccessor;
import com.hazelcast.spi.impl.operationservice.impl.OperationServiceImpl;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Makes sure that a promotion, in which Hazelcast makes this member the owner of
 * partitions whose backups it holds, does not stop halfway.
 * <p>
 * Hazelcast runs a promotion in three stages, and only the last one releases the permit
 * that every later promotion needs. If a stage does not run, the partitions remain
 * without an owner, and the master neither migrates nor merges again. That happens if the
 * member is paused for longer than the call timeout of the operation, which is checked
 * before each stage, or if one of the partitions is still migrating.
 */
public final class PromotionGuard implements MigrationInterceptor {

	private static final Log logger = LogFactory.getLog(PromotionGuard.class);

	private final InternalPartitionServiceImpl partitions;

	private final OperationServiceImpl operations;

	private PromotionGuard(InternalPartitionServiceImpl partitions, OperationServiceImpl operations) {
		this.partitions = partitions;
		this.operations = operations;
	}

	/**
	 * Guard the promotions of a member, unless it has an interceptor already.
	 */
	public static void install(Cluster cluster) {
		try {
			if (cluster instanceof ClusterServiceImpl service
					&& service.getNodeEngine().getPartitionService() instanceof InternalPartitionServiceImpl partitions
					&& partitions.getMigrationInterceptor() instanceof NopMigrationInterceptor) {
				partitions.setMigrationInterceptor(
						new PromotionGuard(partitions, service.getNodeEngine().getOperationService()));
			}
		}
		catch (RuntimeException | LinkageError ex) {
			logger.debug("Could not guard the promotions of backups", ex);
		}
	}

	@Override
	public void onPromotionStart(MigrationParticipant participant, Collection<MigrationInfo> promotions) {
		if (participant != MigrationParticipant.DESTINATION) {
			return;
		}
		try {
			retryIfMigrating(promotions);
			removeCallTimeout();
		}
		catch (LinkageError ex) {
			logger.debug("Could not guard a promotion of backups", ex);
		}
	}

	private void retryIfMigrating(Collection<MigrationInfo> promotions) {
		for (MigrationInfo promotion : promotions) {
			if (this.partitions.getPartition(promotion.getPartitionId(), false).isMigrating()) {
				this.partitions.getMigrationManager().releasePromotionPermit();
				throw new RetryableHazelcastException(
						"Partition %d is still migrating".formatted(promotion.getPartitionId()));
			}
		}
	}

	/**
	 * Remove the call timeout of the operation that is calling this interceptor. An
	 * operation from another member runs on a generic operation thread, whereas the
	 * master runs its own on the invoking thread, so both places are searched.
	 */
	private void removeCallTimeout() {
		for (OperationRunner runner : this.operations.getOperationExecutor().getGenericOperationRunners()) {
			removeCallTimeout(runner.currentTask());
		}
		this.operations.getInvocationRegistry().forEach((invocation) -> removeCallTimeout(invocation.op));
	}

	private static void removeCallTimeout(@Nullable Object task) {
		if (task instanceof PromotionCommitOperation promotion) {
			OperationAccessor.setCallTimeout(promotion, Long.MAX_VALUE);
		}
	}

}
