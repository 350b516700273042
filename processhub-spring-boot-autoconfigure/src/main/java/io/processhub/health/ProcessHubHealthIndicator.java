/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.health;

import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import io.processhub.HubNode;
import io.processhub.ProcessHubOperations;
import io.processhub.StateProblems;
import io.processhub.cluster.tls.NodeTls;

/**
 * The health of one hub on this node: up while it may work, down without a quorum. If the
 * hub was stopped on purpose, its health is unknown, which does not affect the health of
 * the application. Answers from local memory, in the same time for any number of
 * processes.
 *
 * @since 0.1.0
 */
public class ProcessHubHealthIndicator extends AbstractHealthIndicator {

	private final ProcessHubOperations hub;

	private final @Nullable NodeTls tls;

	/**
	 * Create a new {@code ProcessHubHealthIndicator}.
	 * @param hub the hub
	 */
	public ProcessHubHealthIndicator(ProcessHubOperations hub) {
		this(hub, null);
	}

	/**
	 * Create a new {@code ProcessHubHealthIndicator} that also shows the TLS of the node.
	 * @param hub the hub
	 * @param tls the TLS, or {@code null} if there is none
	 */
	public ProcessHubHealthIndicator(ProcessHubOperations hub, @Nullable NodeTls tls) {
		super("The health of hub '" + hub.hubId() + "' could not be read");
		this.hub = hub;
		this.tls = tls;
	}

	@Override
	protected void doHealthCheck(Health.Builder builder) {
		if (!this.hub.isAlive()) {
			builder.unknown().withDetail("alive", false);
			return;
		}
		boolean partitioned = this.hub.isPartitioned();
		HubNode node = this.hub.localNode();
		builder.status(partitioned ? Status.DOWN : Status.UP)
			.withDetail("node", node.name())
			.withDetail("nodes", this.hub.nodes().size())
			.withDetail("requiredNodes", this.hub.requiredNodes())
			.withDetail("processes", this.hub.size())
			.withDetail("localProcesses", this.hub.size(node))
			.withDetail("failed", this.hub.failed())
			.withDetail("locked", this.hub.isLocked())
			.withDetail("partitioned", partitioned);
		// No other status: restarting the node would lose exactly these states
		StateProblems problems = this.hub.stateProblems();
		if (problems.count() > 0) {
			builder.withDetail("stateProblems", Map.of("unserializable", problems.unserializable(), "unreadable",
					problems.unreadable(), "reasons", problems.reasons()));
		}
		if (this.tls != null) {
			builder.withDetail("tls", this.tls.mode().toString())
				.withDetail("plainConnections", this.tls.plainConnections())
				.withDetail("certificateExpires", this.tls.credentials().certificate().getNotAfter().toInstant());
		}
	}

}
