/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.StartOptions;
import io.processhub.test.slice.SliceApplication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a {@link TestHubNode} whose processes cannot fail over.
 */
@ProcessHubTest
@ContextConfiguration(classes = SliceApplication.class)
@Import(StoredProcessesInTestsTests.Total.class)
@TestPropertySource(properties = { "processhub.store.type=jdbc", "processhub.hubs.default.distribution.strategy=guided",
		"processhub.hubs.default.partition-tolerance.strategy=static-quorum",
		"processhub.hubs.default.partition-tolerance.quorum-size=2" })
class NodeLossWithoutFailoverTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Test
	void killReturnsWhileAPinnedProcessWaitsForItsNode() {
		TestHubNode second = this.tester.startNode("second");
		this.tester.startNode("third");
		startOnSecond();
		second.kill();
		assertThat(this.hub.lookup("total").orElseThrow().instance().state()).isEqualTo(ProcessState.WAITING);
	}

	@Test
	void killReturnsIfTheRemainingNodeHasNoQuorum() {
		TestHubNode second = this.tester.startNode("second");
		startOnSecond();
		second.kill();
		assertThat(this.hub.isPartitioned()).isTrue();
	}

	private void startOnSecond() {
		StartOptions options = StartOptions.defaults().withChildMapping(Map.of("total", List.of("second")));
		this.hub.start(List.of(ProcessSpec.of("total", "total")), options).join().orThrow();
	}

}
