/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.QueryOperations;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link QueryOperations#findByMetadata(String)}.
 */
class MetadataQueryTests {

	private final TestCluster cluster = new TestCluster();

	private Member first;

	private Member second;

	@BeforeEach
	void start() {
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
		start("gold", Map.of("plan", "gold"));
		start("blank", Map.of("plan", "", "region", "eu"));
		start("without", Map.of("region", "plan"));
	}

	@Test
	void keyFindsTheProcessesWithAnyValue() {
		assertThat(this.second.hub.findByMetadata("plan")).extracting(ProcessInfo::id)
			.containsExactlyInAnyOrder("gold", "blank");
		assertThat(this.second.hub.findByMetadata("unused")).isEmpty();
	}

	@Test
	void resultFollowsChangesAfterTheIndexWasBuilt() {
		assertThat(this.second.hub.findByMetadata("plan", "gold")).hasSize(1);
		start("later", Map.of("plan", "gold"));
		this.cluster.await(this.first.hub.stop("gold"));
		this.cluster.await(this.first.hub.updateMetadata("blank", Map.of("region", "eu")));
		this.cluster.await(this.first.hub.updateMetadata("without", Map.of("plan", "free")));
		assertThat(this.second.hub.findByMetadata("plan")).extracting(ProcessInfo::id)
			.containsExactlyInAnyOrder("later", "without");
	}

	private void start(String id, Map<String, String> metadata) {
		this.cluster.await(this.first.hub.start(ProcessSpec.of(id, TestCluster.TYPE).withMetadata(metadata))).orThrow();
	}

}
