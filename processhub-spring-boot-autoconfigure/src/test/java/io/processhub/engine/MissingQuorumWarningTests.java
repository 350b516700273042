/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.StringUtils;

import io.processhub.annotation.Durability;
import io.processhub.strategy.partition.MajorityQuorum;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the warning about durable processes in a hub that demands no quorum.
 */
@ExtendWith(OutputCaptureExtension.class)
class MissingQuorumWarningTests {

	private static final String WARNING = "nodes without a quorum";

	private final TestCluster cluster = new TestCluster();

	@ParameterizedTest
	@EnumSource(names = { "CLUSTER", "STORE" })
	void eachNodeWarnsOnceFromTwoNodesOn(Durability durability, CapturedOutput output) {
		this.cluster.durability = durability;
		this.cluster.join("m1");
		assertThat(output).doesNotContain(WARNING);
		this.cluster.join("m2");
		assertThat(StringUtils.countOccurrencesOf(output.getAll(), WARNING)).isEqualTo(2);
		Member third = this.cluster.join("m3");
		assertThat(StringUtils.countOccurrencesOf(output.getAll(), WARNING)).isEqualTo(3);
		assertThat(output).contains("[counter] on 2 nodes",
				"'processhub.hubs.test.partition-tolerance.strategy' to 'store-quorum'");
		this.cluster.leave(third);
		this.cluster.join("m4");
		assertThat(StringUtils.countOccurrencesOf(output.getAll(), WARNING)).isEqualTo(4);
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "PERIODIC" })
	void otherDurabilitiesCauseNoWarning(Durability durability, CapturedOutput output) {
		this.cluster.durability = durability;
		joinThree();
		assertThat(output).doesNotContain(WARNING);
	}

	@Test
	void hubWithAQuorumDoesNotWarn(CapturedOutput output) {
		this.cluster.durability = Durability.CLUSTER;
		this.cluster.partitionTolerance = new MajorityQuorum(1, true);
		joinThree();
		assertThat(output).doesNotContain(WARNING);
	}

	private void joinThree() {
		this.cluster.join("m1");
		this.cluster.join("m2");
		this.cluster.join("m3");
	}

}
