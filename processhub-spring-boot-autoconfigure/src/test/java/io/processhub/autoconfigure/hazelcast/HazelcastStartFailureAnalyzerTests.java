/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import org.junit.jupiter.api.Test;

import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HazelcastStartFailureAnalyzer}.
 */
class HazelcastStartFailureAnalyzerTests {

	private final MockEnvironment environment = new MockEnvironment();

	private final HazelcastStartFailureAnalyzer analyzer = new HazelcastStartFailureAnalyzer(this.environment);

	@Test
	void memberThatHazelcastHasEndedIsExplained() {
		IllegalStateException failure = new IllegalStateException("Node failed to start!");
		failure.setStackTrace(
				new StackTraceElement[] { new StackTraceElement("com.hazelcast.instance.impl.HazelcastInstanceImpl",
						"<init>", "HazelcastInstanceImpl.java", 126) });
		FailureAnalysis analysis = this.analyzer.analyze(new RuntimeException(failure));
		assertThat(analysis.getDescription()).contains("could not join the cluster", "'Reason of failure'");
		assertThat(analysis.getAction()).contains("Keep this node at the version of the cluster ('hazelcast.version'");
		this.environment.setProperty("processhub.enabled", "false");
		assertThat(this.analyzer.analyze(new RuntimeException(failure))).as("with hubs disabled").isNull();
	}

	@Test
	void otherFailuresAreNoneOfItsBusiness() {
		IllegalStateException bare = new IllegalStateException("Node failed to start!");
		bare.setStackTrace(new StackTraceElement[0]);
		assertThat(this.analyzer.analyze(bare)).isNull();
		assertThat(this.analyzer.analyze(new IllegalStateException("Node failed to start!"))).isNull();
	}

}
