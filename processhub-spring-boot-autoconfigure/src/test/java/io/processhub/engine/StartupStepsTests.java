/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.ProcessSpec;
import io.processhub.ProcessUnavailableException;
import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link StartupSteps}.
 */
@ExtendWith(OutputCaptureExtension.class)
class StartupStepsTests {

	private final TestCluster cluster = new TestCluster();

	@Test
	void slowStepIsReportedUntilItCompletes(CapturedOutput output) {
		this.cluster.heldUp = true;
		CompletableFuture<Void> start = start(this.cluster.begin("m1"));
		this.cluster.advance(Duration.ofSeconds(29));
		assertThat(output).doesNotContain("still waiting");
		this.cluster.advance(Duration.ofSeconds(32));
		assertThat(output).contains("After 30 s, the start of hub 'test' is still waiting for the directory",
				"After 60 s");
		this.cluster.release();
		this.cluster.advance(Duration.ofMinutes(11));
		assertThat(start).isCompleted();
		assertThat(output).doesNotContain("After 90 s");
	}

	@Test
	void startFailsIfTheDirectoryNeverAnswers() {
		this.cluster.heldUp = true;
		assertStartTimesOut("the directory");
	}

	@Test
	void startFailsIfTheDatabaseNeverAnswers() {
		this.cluster.durability = Durability.STORE;
		this.cluster.beforeRestore = () -> {
			throw new IllegalStateException("The database is unavailable");
		};
		assertStartTimesOut("the database");
	}

	@Test
	void hubStartsIfTheCheckOfTheBackupsNeverCompletes(CapturedOutput output) {
		Member member = this.cluster.begin("m1");
		member.safe = new CompletableFuture<>();
		this.cluster.await(start(member));
		assertThat(output).contains("does not have all its backup copies");
	}

	@Test
	void hubStartsIfAConfiguredProcessNeverDoes() {
		this.cluster.configured = List.of(ProcessSpec.of("poller", TestCluster.TYPE));
		Member member = this.cluster.begin("m1");
		member.stuck = true;
		CompletableFuture<Void> start = start(member);
		this.cluster.advance(Duration.ofSeconds(601));
		assertThat(start).isCompleted();
	}

	private void assertStartTimesOut(String awaited) {
		CompletableFuture<Void> start = start(this.cluster.begin("m1"));
		this.cluster.advance(Duration.ofSeconds(599));
		assertThat(start).isNotDone();
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(start).failsWithin(Duration.ZERO)
			.withThrowableThat()
			.havingCause()
			.isInstanceOf(ProcessUnavailableException.class)
			.withMessageContainingAll("could not start", "600 s", awaited);
	}

	private CompletableFuture<Void> start(Member member) {
		return member.engine.start().toCompletableFuture();
	}

}
