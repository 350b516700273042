/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StaticProcessReconciler}.
 */
@ExtendWith(OutputCaptureExtension.class)
class StaticProcessReconcilerTests {

	private static final Duration TWO_ROUNDS = Duration.ofSeconds(21);

	private static final ProcessSpec POLLER = ProcessSpec.of("poller", TestCluster.TYPE, "old").withTag("old");

	private static final ProcessSpec CHANGED = POLLER.withArgument("new").withTag("new");

	private final TestCluster cluster = new TestCluster();

	@ParameterizedTest
	@DurabilitySource
	void deploymentAndRollbackApplyTheirSettingsOnceThePreviousNodesHaveLeft(Durability durability,
			CapturedOutput output) {
		this.cluster.durability = durability;
		this.cluster.typeChange = (type) -> type.withReconfigurable(true);
		Member previous = join("m1", POLLER);
		assertThat(this.cluster.made).as("instances with unchanged settings").isOne();
		this.cluster.await(previous.hub.<Long>call("poller", "add"));
		Member first = join("m2", CHANGED);
		Member second = join("m3", CHANGED);
		assertThat(second.hub.findByTag("new")).isEmpty();
		leave(previous);
		assertThat(second.hub.findByTag("new")).hasSize(1);
		assertThat(second.hub.findByTag("old")).isEmpty();
		Member rolledBack = join("m4", POLLER);
		leave(first);
		assertThat(second.hub.findByTag("new")).hasSize(1);
		assertThat(output).doesNotContain("ignores the changed");
		leave(second);
		assertThat(rolledBack.hub.findByTag("old")).hasSize(1);
		assertThat(this.cluster.await(rolledBack.hub.<Long>call("poller", "add"))).isEqualTo(2);
	}

	@Test
	void processKeepsItsSettingsByDefault() {
		Member previous = join("m1", POLLER);
		Member next = join("m2", CHANGED);
		leave(previous);
		assertThat(next.hub.findByTag("old")).hasSize(1);
	}

	@Test
	void changedTypeIsOnlyReported(CapturedOutput output) {
		this.cluster.types = (member) -> List.of(TestCluster.TYPE, "other");
		this.cluster.typeChange = (type) -> type.withReconfigurable(true);
		Member previous = join("m1", POLLER);
		Member next = join("m2", ProcessSpec.of("poller", "other", "old"));
		leave(previous);
		assertThat(next.hub.findByTag("old")).hasSize(1);
		assertThat(output).contains("poller=[tag, type]");
	}

	@Test
	void removalIsReportedOnceWhenNoNodeDeclaresTheProcess(CapturedOutput output) {
		ProcessSpec kept = ProcessSpec.of("kept", TestCluster.TYPE);
		Member previous = join("m1", POLLER, kept);
		Member next = join("m2", kept);
		this.cluster.startOn(next);
		assertThat(output).doesNotContain("no node declares", "has other settings");
		leave(previous);
		assertThat(output).containsOnlyOnce("[poller], which no node declares");
		assertThat(next.hub.contains("poller")).isTrue();
	}

	private Member join(String name, ProcessSpec... configured) {
		this.cluster.configured = List.of(configured);
		Member member = this.cluster.join(name);
		this.cluster.advance(TWO_ROUNDS);
		return member;
	}

	private void leave(Member member) {
		this.cluster.leave(member);
		this.cluster.advance(TWO_ROUNDS);
	}

}
