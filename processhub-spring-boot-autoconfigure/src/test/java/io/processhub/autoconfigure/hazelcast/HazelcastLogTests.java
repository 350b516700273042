/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import java.util.List;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.logging.ILogger;
import com.hazelcast.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.testing.FreePorts;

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
	void moduleWarningIsSuppressedOnlyDuringTheInitialization() {
		assertThat(HazelcastLog.hasDefaultLevel(this.system)).isTrue();
		HazelcastLog.withoutModuleWarning(this.system, () -> assertThat(level(FACTORY)).isEqualTo(LogLevel.ERROR));
		assertThat(this.system.getLoggerConfiguration(FACTORY).getConfiguredLevel()).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "com, INFO", "com.hazelcast, INFO", "com.hazelcast, DEBUG", "com.hazelcast, WARN" })
	void levelThatSomebodyHasChosenStays(String logger, LogLevel chosen) {
		this.system.setLogLevel(logger, chosen);
		assertThat(HazelcastLog.hasDefaultLevel(this.system)).isFalse();
	}

	@ParameterizedTest
	@EnumSource(names = { "DEBUG", "ERROR" })
	void levelOfAllLoggersStays(LogLevel chosen) {
		this.system.setLogLevel(LoggingSystem.ROOT_LOGGER_NAME, chosen);
		assertThat(HazelcastLog.hasDefaultLevel(this.system)).isFalse();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void memberOfTheHubsLogsOnlyProblemsUntilTheLevelIsLowered(CapturedOutput output) {
		new ApplicationContextRunner().withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
			.withBean(LoggingSystem.class, () -> this.system)
			.withPropertyValues("processhub.cluster.discovery=none", "processhub.cluster.port=" + FreePorts.next())
			.run((context) -> {
				ILogger logger = context.getBean(HazelcastInstance.class).getLoggingService().getLogger(HAZELCAST);
				logger.info("routine of the member");
				logger.warning("problem of the member");
				Logger.newLoggerFactory("slf4j").getLogger(HAZELCAST).info("routine of another instance");
				Logger.getLogger(HAZELCAST).info("routine of a static logger");
				this.system.setLogLevel(HAZELCAST, LogLevel.DEBUG);
				logger.info("detail of the member");
				this.system.setLogLevel(HAZELCAST, null);
			});
		assertThat(output)
			.contains("problem of the member", "routine of another instance", "routine of a static logger",
					"detail of the member")
			.doesNotContain("routine of the member", "is STARTED");
	}

	private LogLevel level(String logger) {
		return this.system.getLoggerConfiguration(logger).getEffectiveLevel();
	}

}
