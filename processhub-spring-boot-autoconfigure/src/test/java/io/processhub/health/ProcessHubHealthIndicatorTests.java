/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.health;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

import io.processhub.HubNode;
import io.processhub.HubNotRunningException;
import io.processhub.ProcessHubOperations;
import io.processhub.StateProblems;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link ProcessHubHealthIndicator}.
 */
class ProcessHubHealthIndicatorTests {

	private final ProcessHubOperations hub = mock(ProcessHubOperations.class);

	@BeforeEach
	void prepare() {
		given(this.hub.isAlive()).willReturn(true);
		given(this.hub.nodes()).willReturn(List.of(new HubNode("1", "one"), new HubNode("2", "two")));
		given(this.hub.size()).willReturn(5);
		HubNode local = new HubNode("1", "one");
		given(this.hub.localNode()).willReturn(local);
		given(this.hub.size(local)).willReturn(2);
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

	private Health health() {
		return new ProcessHubHealthIndicator(this.hub).health();
	}

}
