/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerConfiguration.ConfigurationScope;
import org.springframework.boot.logging.LoggerConfiguration.LevelConfiguration;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Limits the logging of an auto-configured Hazelcast member to warnings and errors,
 * because the hubs log the cluster membership themselves. A log level that the
 * application has configured is left unchanged.
 */
public final class HazelcastLog {

	private static final String HAZELCAST = "com.hazelcast";

	/**
	 * The name of the Hazelcast logger that warns that the module system denies access to
	 * some JDK packages. Its warnings are suppressed, because Hazelcast works without
	 * that access.
	 */
	private static final String FACTORY = HAZELCAST + ".instance.impl.HazelcastInstanceFactory";

	private HazelcastLog() {
	}

	/**
	 * Raise Hazelcast's log levels, unless the application has set a level for Hazelcast
	 * or changed the root level from INFO.
	 */
	public static void reduceLogging(LoggingSystem system) {
		LevelConfiguration root = level(system, LoggingSystem.ROOT_LOGGER_NAME, ConfigurationScope.INHERITED);
		if (root != null && !root.isCustom() && root.getLevel() == LogLevel.INFO
				&& !isLevelConfigured(system, FACTORY)) {
			system.setLogLevel(HAZELCAST, LogLevel.WARN);
			system.setLogLevel(FACTORY, LogLevel.ERROR);
		}
	}

	private static boolean isLevelConfigured(LoggingSystem system, String logger) {
		return level(system, logger, ConfigurationScope.DIRECT) != null
				|| (logger.indexOf('.') > 0 && isLevelConfigured(system, logger.substring(0, logger.lastIndexOf('.'))));
	}

	private static @Nullable LevelConfiguration level(LoggingSystem system, String logger, ConfigurationScope scope) {
		LoggerConfiguration configuration = system.getLoggerConfiguration(logger);
		return (configuration != null) ? configuration.getLevelConfiguration(scope) : null;
	}

}
