/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;

import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;

import io.processhub.diagnostics.ClusterWarning;
import io.processhub.diagnostics.WarningSource;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.view.Cluster;
import io.processhub.logging.EscapingLog;
import io.processhub.registry.Registry;

/**
 * Warns if another cluster runs the same hub on the same store.
 * <p>
 * A node takes a row only under an epoch that its directory has issued. If a running
 * instance loses its row to a higher epoch while the directory still has the assignment
 * of that instance, the epoch comes from another directory. Node names are no evidence,
 * because nodes that listen on the loopback address all have the same default name.
 * <p>
 * The evidence appears and recurs even without calls, because the scans of
 * {@link OrphanedRowRecovery} make each cluster take the running rows of the other.
 */
public final class SeparateClusterDetector implements WarningSource {

	private static final Log logger = EscapingLog.of(SeparateClusterDetector.class);

	/**
	 * How long lost rows are ignored after the nodes have changed. The period covers the
	 * first scans after a merge, which find the rows that the other side had taken.
	 */
	private static final Duration SETTLING_PERIOD = Duration.ofSeconds(20);

	/**
	 * How long the nodes must stay the same after a row was lost. A node that was paused
	 * loses its rows before it learns that the cluster has removed it.
	 */
	private static final Duration CONFIRMATION_DELAY = Duration.ofSeconds(10);

	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

	private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(1);

	/**
	 * How long the warning lasts without new evidence.
	 */
	private static final Duration RETENTION = OrphanedRowRecovery.MAX_INTERVAL.multipliedBy(3);

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final NodeReadiness readiness;

	private final StoreRequests store;

	private final ClusterWarning warning = new ClusterWarning(logger);

	/**
	 * Counts the changes of the nodes, each of which invalidates the evidence so far.
	 */
	private long generation;

	private long nextCheck;

	private long confirmedAt;

	public SeparateClusterDetector(HubContext context, Registry registry, DirectoryClient directory,
			NodeReadiness readiness, StoreRequests store) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.readiness = readiness;
		this.store = store;
		this.nextCheck = context.now();
	}

	public synchronized void clusterChanged(Cluster before, Cluster after) {
		if (!before.members().equals(after.members())) {
			this.generation++;
			this.nextCheck = this.context.now() + SETTLING_PERIOD.toNanos();
			this.warning.clear();
		}
	}

	/**
	 * Check whether another cluster has taken the row of an instance that is about to be
	 * fenced.
	 */
	public void rowLost(String id, long epoch) {
		if (!hasEpoch(this.registry.get(id), epoch) || !this.readiness.mayAct()) {
			return;
		}
		long generation;
		synchronized (this) {
			if (this.context.now() - this.nextCheck < 0) {
				return;
			}
			this.nextCheck = this.context.now() + CHECK_INTERVAL.toNanos();
			generation = this.generation;
		}
		isAssigned(id, epoch).thenAcceptBoth(isRowTaken(id, epoch), (assigned, taken) -> {
			if (assigned && taken) {
				this.context.later(CONFIRMATION_DELAY, () -> confirm(generation));
			}
		});
	}

	private CompletionStage<Boolean> isAssigned(String id, long epoch) {
		return this.directory.read(List.of(id))
			.thenApply((replies) -> replies.values()
				.stream()
				.anyMatch((reply) -> hasEpoch(reply.outcome().present(), epoch)));
	}

	/**
	 * Return whether another node has raised the epoch of a row. An instance also loses a
	 * row that was deleted or restored from a backup, and this node may already have
	 * taken that row again.
	 */
	private CompletionStage<Boolean> isRowTaken(String id, long epoch) {
		return this.store.attempt((store) -> store.runningEpochs(this.context.hubId(), List.of(id)))
			.thenApply((epochs) -> {
				long rowEpoch = epochs.getOrDefault(id, epoch);
				return rowEpoch > epoch && !hasEpoch(this.registry.get(id), rowEpoch);
			});
	}

	private static boolean hasEpoch(@Nullable ProcessRecord record, long epoch) {
		return record != null && record.epoch() == epoch;
	}

	private void confirm(long generation) {
		if (this.readiness.mayAct()) {
			raise(generation);
		}
	}

	private synchronized void raise(long generation) {
		if (generation == this.generation) {
			clearIfExpired();
			this.confirmedAt = this.context.now();
			this.nextCheck = this.confirmedAt + RECHECK_INTERVAL.toNanos();
			this.warning.raise(("Separate clusters run hub '%s' on the same database: a node outside this cluster has "
					+ "taken over a process that was running here. Each cluster runs its own instance of a process, so calls "
					+ "fail, jobs run more than once, and in-memory state diverges. Set 'processhub.cluster.discovery' to "
					+ "'jdbc' on all nodes, with the same cluster name. If the nodes are already configured as one "
					+ "cluster, check the network between them")
				.formatted(this.context.hubId()));
		}
	}

	@Override
	public synchronized List<String> warnings() {
		clearIfExpired();
		return this.warning.warnings();
	}

	private void clearIfExpired() {
		if (this.context.now() - this.confirmedAt >= RETENTION.toNanos()) {
			this.warning.clear();
		}
	}

}
