/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import org.junit.jupiter.api.Test;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JoinLogSilencer}.
 */
class JoinLogSilencerTests {

	private static final String LOGGER = "com.hazelcast.internal.cluster.impl";

	private final LoggingSystem system = LoggingSystem.get(getClass().getClassLoader());

	@Test
	void levelIsWhatItWasAgain() {
		this.system.setLogLevel(LOGGER, LogLevel.WARN);
		try (JoinLogSilencer log = new JoinLogSilencer(this.system)) {
			log.silence();
			assertThat(level()).isEqualTo(LogLevel.OFF);
		}
		assertThat(level()).isEqualTo(LogLevel.WARN);
		this.system.setLogLevel(LOGGER, null);
	}

	@Test
	void levelThatNobodyHasSetIsInheritedAgain() {
		this.system.setLogLevel(LOGGER, null);
		try (JoinLogSilencer log = new JoinLogSilencer(this.system)) {
			log.silence();
			assertThat(level()).isEqualTo(LogLevel.OFF);
		}
		assertThat(this.system.getLoggerConfiguration(LOGGER).getConfiguredLevel()).isNull();
	}

	@Test
	void loggingSystemMayBeMissing() {
		try (JoinLogSilencer log = new JoinLogSilencer(null)) {
			log.silence();
		}
	}

	private LogLevel level() {
		return this.system.getLoggerConfiguration(LOGGER).getEffectiveLevel();
	}

}
