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
 * Temporarily silences Hazelcast's join logger when the cluster rejects this member.
 * Hazelcast shuts the member down while one of its threads is still trying to join, and
 * that thread would log a misleading stack trace.
 */
public final class JoinLogSilencer implements AutoCloseable {

	private static final String JOINERS = "com.hazelcast.internal.cluster.impl";

	private final @Nullable LoggingSystem system;

	private volatile @Nullable Runnable undo;

	/**
	 * Create an instance that changes no log level until {@link #silence()} is called.
	 * @param system the logging system, or {@code null} if Spring Boot has not set one up
	 */
	public JoinLogSilencer(@Nullable LoggingSystem system) {
		this.system = system;
	}

	public void silence() {
		LoggingSystem current = this.system;
		if (current != null) {
			LogLevel level = configuredLevel(current);
			this.undo = () -> current.setLogLevel(JOINERS, level);
			current.setLogLevel(JOINERS, LogLevel.OFF);
		}
	}

	private static @Nullable LogLevel configuredLevel(LoggingSystem system) {
		LoggerConfiguration logger = system.getLoggerConfiguration(JOINERS);
		LevelConfiguration level = (logger != null) ? logger.getLevelConfiguration(ConfigurationScope.DIRECT) : null;
		return (level != null && !level.isCustom()) ? level.getLevel() : null;
	}

	/**
	 * Restore the previous log level.
	 */
	@Override
	public void close() {
		Runnable current = this.undo;
		if (current != null) {
			current.run();
		}
	}

}
