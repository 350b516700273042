/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;

import io.processhub.observation.HubFigures;
import io.processhub.observation.HubMonitor;

import static org.assertj.core.api.Assertions.assertThat;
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
	void droppedItemsAreCounted() {
		this.monitor.running(mock(HubFigures.class));
		this.monitor.itemsDropped(3);
		assertThat(this.registry.get("processhub.stream.dropped").counter().count()).isEqualTo(3);
	}

}
