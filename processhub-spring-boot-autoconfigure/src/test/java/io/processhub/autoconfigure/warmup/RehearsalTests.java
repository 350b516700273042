/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.warmup;

import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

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
		try (Rehearsal rehearsal = new Rehearsal()) {
			assertThat(rehearsal.run()).isEqualTo(Rehearsal.PROCESSES * (Rehearsal.CALL_ROUNDS + 1L));
		}
		Awaitility.await()
			.untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
				.noneMatch((thread) -> thread.getName().contains("warm-up")));
		assertThat(output).doesNotContain("warm-up");
	}

}
