/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.warmup;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.testing.NewThreads;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Rehearsal}.
 */
@ExtendWith(OutputCaptureExtension.class)
class RehearsalTests {

	private final LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());

	@BeforeEach
	void logAsApplicationsDo() {
		this.logging.setLogLevel("io.processhub", LogLevel.INFO);
	}

	@AfterEach
	void resetLogLevel() {
		this.logging.setLogLevel("io.processhub", null);
	}

	@Test
	void runsThroughAFailoverWithoutLoggingAndLeavesNoThreads(CapturedOutput output) throws Exception {
		NewThreads threads = new NewThreads((name) -> name.contains("warm-up"));
		try (Rehearsal rehearsal = new Rehearsal()) {
			assertThat(rehearsal.run()).isEqualTo(Rehearsal.PROCESSES * (Rehearsal.CALL_ROUNDS + 1L));
		}
		threads.awaitCount(0);
		assertThat(output).doesNotContain("warm-up");
	}

}
