/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.health;

import java.time.Instant;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import io.processhub.HubNode;
import io.processhub.HubNotRunningException;
import io.processhub.HubProcessSupervisor;
import io.processhub.ProcessFailure;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessRole;
import io.processhub.StateProblems;
import io.processhub.SupervisedInstance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ProcessHubHealthIndicator}.
 */
class ProcessHubHealthIndicatorTests {

	private final ProcessHubOperations hub = mock(ProcessHubOperations.class);

	private final HubProcessSupervisor supervisor = mock(HubProcessSupervisor.class);

	@BeforeEach
	void prepare() {
		given(this.hub.isAlive()).willReturn(true);
		given(this.hub.nodes()).willReturn(List.of(new HubNode("1", "one"), new HubNode("2", "two")));
		given(this.hub.size()).willReturn(5);
		HubNode local = new HubNode("1", "one");
		given(this.hub.localNode()).willReturn(local);
		given(this.supervisor.size()).willReturn(2);
		given(this.hub.failed()).willReturn(1);
		given(this.hub.stateProblems()).willReturn(StateProblems.NONE);
		given(this.hub.requiredNodes()).willReturn(2);
	}

	@Test
	void upWhileTheHubRuns() {
		Health health = health();
		assertThat(health.getStatus()).isEqualTo(Status.UP);
		assertThat(health.getDetails()).containsOnly(entry("node", "one"), entry("nodes", 2), entry("requiredNodes", 2),
				entry("processes", 5), entry("localProcesses", 2), entry("failed", 1), entry("locked", false),
				entry("partitioned", false));
	}

	@Test
	void upWhileProcessesMove() {
		given(this.hub.isRebalancing()).willReturn(true);
		assertThat(health().getStatus()).isEqualTo(Status.UP);
		assertThat(health().getDetails()).contains(entry("locked", true));
	}

	@Test
	void upWithDetailsWhileStatesCannotBeHandedOver() {
		given(this.hub.stateProblems()).willReturn(new StateProblems(2, 1, Map.of("p", "a cycle")));
		assertThat(health().getStatus()).isEqualTo(Status.UP);
		assertThat(health().getDetails()).containsEntry("stateProblems",
				Map.of("unserializable", 2, "unreadable", 1, "reasons", Map.of("p", "a cycle")));
	}

	@Test
	void upWithCountsByStatusAfterCrashes() {
		given(this.supervisor.crashedInstances()).willReturn(List.of(crashed("a", SupervisedInstance.Status.FAILED),
				crashed("b", SupervisedInstance.Status.RESTARTING), crashed("c", SupervisedInstance.Status.FAILED)));
		assertThat(health().getStatus()).isEqualTo(Status.UP);
		assertThat(health().getDetails()).containsEntry("crashed",
				Map.of(SupervisedInstance.Status.FAILED, 2L, SupervisedInstance.Status.RESTARTING, 1L));
	}

	@Test
	void downWithoutQuorum() {
		given(this.hub.isPartitioned()).willReturn(true);
		assertThat(health().getStatus()).isEqualTo(Status.DOWN);
		assertThat(health().getDetails()).contains(entry("partitioned", true), entry("nodes", 2));
	}

	@Test
	void unknownWhileTheHubIsStopped() {
		given(this.hub.isAlive()).willReturn(false);
		given(this.hub.localNode()).willThrow(new HubNotRunningException("orders", null, "not running"));
		assertThat(health().getStatus()).isEqualTo(Status.UNKNOWN);
		assertThat(health().getDetails()).containsOnly(entry("alive", false));
	}

	private static SupervisedInstance crashed(String id, SupervisedInstance.Status status) {
		return new SupervisedInstance(id, "cart", ProcessRole.ACTIVE, status, 1,
				new ProcessFailure(Instant.EPOCH, IllegalStateException.class.getName(), "broken"));
	}

	private Health health() {
		return new ProcessHubHealthIndicator(this.hub, this.supervisor, null, List::of).health();
	}

}
