/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import java.util.List;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HazelcastLog}.
 */
class HazelcastLogTests {

	private static final String HAZELCAST = "com.hazelcast";

	private static final String FACTORY = "com.hazelcast.instance.impl.HazelcastInstanceFactory";

	private final LoggingSystem system = LoggingSystem.get(getClass().getClassLoader());

	private final LogLevel root = level(LoggingSystem.ROOT_LOGGER_NAME);

	@BeforeEach
	void nobodyHasChosen() {
		this.system.setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, LogLevel.INFO);
		reset();
	}

	@AfterEach
	void restore() {
		this.system.setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, this.root);
		reset();
	}

	private void reset() {
		List.of("com", HAZELCAST, FACTORY).forEach((logger) -> this.system.setLogLevel(logger, null));
	}

	@Test
	void onlyProblemsAreLogged() {
		HazelcastLog.reduceLogging(this.system);
		assertThat(level(HAZELCAST)).isEqualTo(LogLevel.WARN);
		assertThat(level(FACTORY)).isEqualTo(LogLevel.ERROR);
	}

	@ParameterizedTest
	@CsvSource({ "com, INFO", "com.hazelcast, INFO", "com.hazelcast, DEBUG", "com.hazelcast, WARN" })
	void levelThatSomebodyHasChosenStays(String logger, LogLevel chosen) {
		this.system.setLogLevel(logger, chosen);
		HazelcastLog.reduceLogging(this.system);
		assertThat(level(HAZELCAST)).isEqualTo(chosen);
		assertThat(level(FACTORY)).isEqualTo(chosen);
	}

	@ParameterizedTest
	@EnumSource(names = { "DEBUG", "ERROR" })
	void levelOfAllLoggersStays(LogLevel chosen) {
		this.system.setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, chosen);
		HazelcastLog.reduceLogging(this.system);
		assertThat(level(HAZELCAST)).isEqualTo(chosen);
	}

	private LogLevel level(String logger) {
		return this.system.getLoggerConfiguration(logger).getEffectiveLevel();
	}

}
