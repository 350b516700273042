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
 * Decides whether the logging of an auto-configured Hazelcast member is limited to
 * warnings and errors, because the hubs log the cluster membership themselves.
 */
public final class HazelcastLog {

	/**
	 * The class that warns, when it is initialized, that the module system denies access
	 * to some JDK packages. Hazelcast works without that access.
	 */
	private static final String FACTORY = "com.hazelcast.instance.impl.HazelcastInstanceFactory";

	private HazelcastLog() {
	}

	/**
	 * Return whether the application has neither set a level for Hazelcast nor changed
	 * the root level from INFO.
	 */
	public static boolean hasDefaultLevel(LoggingSystem system) {
		LevelConfiguration root = level(system, LoggingSystem.ROOT_LOGGER_NAME, ConfigurationScope.INHERITED);
		return root != null && !root.isCustom() && root.getLevel() == LogLevel.INFO
				&& !isLevelConfigured(system, FACTORY);
	}

	/**
	 * Run the code that initializes Hazelcast without the warning about the module
	 * system. Call this method only if Hazelcast {@link #hasDefaultLevel has the default
	 * level}.
	 */
	public static void withoutModuleWarning(LoggingSystem system, Runnable initialization) {
		system.setLogLevel(FACTORY, LogLevel.ERROR);
		try {
			initialization.run();
		}
		finally {
			system.setLogLevel(FACTORY, null);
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
