/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNode;
import io.processhub.StopReason;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.rows.LostCommits;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.writer.Fence;

/**
 * Applies a loss of commits in the database to the components of all nodes.
 */
final class LostCommitListener implements LostCommits.Listener {

	/**
	 * The minimum time between two checks, each of which may find many more rows.
	 */
	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

	private final HubParts hub;

	private @Nullable Long checkedAt;

	LostCommitListener(HubParts hub) {
		this.hub = hub;
	}

	@Override
	public boolean isStatic(String id) {
		return this.hub.nodes.staticProcesses().containsKey(id);
	}

	@Override
	public void fence(String id) {
		new Fence(this.hub.supervisor, this.hub.trigger, this.hub.ports.monitor()).stop(id,
				this.hub.supervisor.epoch(id), StopReason.FENCED);
	}

	@Override
	public void onLoss() {
		if (!check()) {
			return;
		}
		Cluster cluster = this.hub.nodes.cluster();
		for (HubNode node : cluster.others()) {
			String member = cluster.member(node.id());
			if (member != null) {
				this.hub.requests.sendOneWay(member, MessageKind.COMMITS_LOST, 0, (writer) -> {
				});
			}
		}
	}

	/**
	 * Compare the memory of this node with the store. The periodic scan of the rows
	 * covers a check that is skipped, and a node that misses the announcement.
	 * @return {@code false} if the check is skipped because the last one is recent
	 */
	boolean check() {
		this.hub.orphanedRows.resetInterval();
		synchronized (this) {
			long now = this.hub.context.now();
			if (this.checkedAt != null && now - this.checkedAt < CHECK_INTERVAL.toNanos()) {
				return false;
			}
			this.checkedAt = now;
		}
		this.hub.superseded.checkAll();
		if (this.hub.durable != null) {
			this.hub.durable.onCommitsLost();
		}
		return true;
	}

}
