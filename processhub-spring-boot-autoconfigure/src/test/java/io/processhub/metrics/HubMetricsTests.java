/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.util.Map;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import io.processhub.StateProblems;
import io.processhub.observation.HubFigures;
import io.processhub.observation.HubMonitor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.BDDMockito.given;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link HubMetrics}.
 */
class HubMetricsTests {

	private final MeterRegistry registry = new SimpleMeterRegistry();

	private final HubMonitor monitor = new HubMetrics(() -> this.registry).create("main");

	@Test
	void nothingThatAHubTellsIsLeftToTheDefaultThatIgnoresIt() {
		assertThat(HubMonitor.class.getMethods()).allSatisfy((method) -> assertThat(
				this.monitor.getClass().getMethod(method.getName(), method.getParameterTypes()).isDefault())
			.as(method.getName())
			.isFalse());
	}

	@Test
	void stateProblemsAreCountedByKind() {
		HubFigures figures = mock(HubFigures.class);
		given(figures.stateProblems()).willReturn(new StateProblems(2, 3, Map.of()));
		this.monitor.running(figures);
		assertThat(this.registry.get("processhub.states.unserializable").gauge().value()).isEqualTo(2);
		assertThat(this.registry.get("processhub.states.unreadable").gauge().value()).isEqualTo(3);
	}

	@Test
	void droppedItemsAreCounted() {
		this.monitor.running(mock(HubFigures.class));
		this.monitor.itemsDropped(3);
		assertThat(this.registry.get("processhub.stream.dropped").counter().count()).isEqualTo(3);
	}

}
