/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.health;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import io.processhub.HubNode;
import io.processhub.HubProcessSupervisor;
import io.processhub.ProcessHubOperations;
import io.processhub.StateProblems;
import io.processhub.SupervisedInstance;
import io.processhub.cluster.tls.NodeTls;

/**
 * Health indicator for one hub on this node. The status is {@code UP} while the hub has a
 * quorum and {@code DOWN} otherwise. A hub that was stopped deliberately is
 * {@code UNKNOWN}, which does not affect the overall health. Crashed processes and
 * warnings are details, and do not affect the status. The check reads only local memory,
 * and its cost does not depend on the number of healthy processes.
 *
 * @since 0.1.0
 */
public class ProcessHubHealthIndicator extends AbstractHealthIndicator {

	private final ProcessHubOperations hub;

	private final HubProcessSupervisor supervisor;

	private final @Nullable NodeTls tls;

	private final Supplier<List<String>> warnings;

	/**
	 * Create a new {@code ProcessHubHealthIndicator}.
	 * @param hub the hub
	 * @param supervisor the supervisor of the hub
	 * @param tls the TLS configuration of this node, or {@code null} if TLS is off
	 * @param warnings supplies the current warnings about the cluster, without blocking
	 */
	public ProcessHubHealthIndicator(ProcessHubOperations hub, HubProcessSupervisor supervisor, @Nullable NodeTls tls,
			Supplier<List<String>> warnings) {
		super("The health of hub '" + hub.hubId() + "' could not be read");
		this.hub = hub;
		this.supervisor = supervisor;
		this.tls = tls;
		this.warnings = warnings;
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
			.withDetail("localProcesses", this.supervisor.size())
			.withDetail("failed", this.hub.failed())
			.withDetail("locked", this.hub.isRebalancing())
			.withDetail("partitioned", partitioned);
		Map<SupervisedInstance.Status, Long> crashed = this.supervisor.crashedInstances()
			.stream()
			.collect(Collectors.groupingBy(SupervisedInstance::status, TreeMap::new, Collectors.counting()));
		if (!crashed.isEmpty()) {
			builder.withDetail("crashed", crashed);
		}
		// Report unserializable or unreadable process state as a detail, not as DOWN.
		// DOWN could get the node restarted, which would lose exactly the state that
		// cannot be handed over to another node.
		StateProblems problems = this.hub.stateProblems();
		if (problems.count() > 0) {
			builder.withDetail("stateProblems", Map.of("unserializable", problems.unserializable(), "unreadable",
					problems.unreadable(), "reasons", problems.reasons()));
		}
		List<String> warnings = this.warnings.get();
		if (!warnings.isEmpty()) {
			builder.withDetail("warnings", warnings);
		}
		if (this.tls != null) {
			builder.withDetail("tls", this.tls.mode().toString())
				.withDetail("plainConnections", this.tls.plainConnections())
				.withDetail("certificateExpires", this.tls.credentials().certificate().getNotAfter().toInstant());
		}
	}

}
