/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.bootstrap;

import java.util.function.Supplier;
import java.util.logging.Level;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.logging.AbstractLogger;
import com.hazelcast.logging.ILogger;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.Logger;
import com.hazelcast.logging.LoggerFactorySupport;
import org.jspecify.annotations.Nullable;

/**
 * Creates loggers that write the informational messages of one member at debug level.
 * Unlike a log level, this affects neither the logging configuration of the application
 * nor its other Hazelcast instances.
 */
public final class HazelcastClusterLoggerFactory extends LoggerFactorySupport {

	private static final String FACTORY_PROPERTY = "hazelcast.logging.class";

	private static final String TYPE_PROPERTY = "hazelcast.logging.type";

	/**
	 * Initialize Hazelcast's static loggers with the logging type of the configuration.
	 * They would otherwise keep the first factory that a member uses.
	 */
	public static void initializeStaticLoggers(Config config) {
		Logger.newLoggerFactory(config.getProperty(TYPE_PROPERTY));
		Hazelcast.getAllHazelcastInstances();
	}

	/**
	 * Start a member with this factory, unless the application has chosen its own way for
	 * Hazelcast to log. Hazelcast accepts a factory only as a system property, which it
	 * reads once for each member, so the property is set for the duration of the start.
	 * Call {@link #initializeStaticLoggers} first.
	 */
	public static <T> T applyTo(Config config, Supplier<T> start) {
		String type = config.getProperty(TYPE_PROPERTY);
		if (!("slf4j".equals(type) || "jdk".equals(type)) || System.getProperties()
			.putIfAbsent(FACTORY_PROPERTY, HazelcastClusterLoggerFactory.class.getName()) != null) {
			return start.get();
		}
		try {
			return start.get();
		}
		finally {
			System.clearProperty(FACTORY_PROPERTY);
		}
	}

	@Override
	protected ILogger createLogger(String name) {
		return new QuietLogger(Logger.getLogger(name));
	}

	private static final class QuietLogger extends AbstractLogger {

		private final ILogger delegate;

		QuietLogger(ILogger delegate) {
			this.delegate = delegate;
		}

		@Override
		public void log(Level level, @Nullable String message) {
			this.delegate.log(lower(level), message);
		}

		@Override
		public void log(Level level, @Nullable String message, @Nullable Throwable thrown) {
			this.delegate.log(lower(level), message, thrown);
		}

		@Override
		@Deprecated
		@SuppressWarnings("removal")
		public void log(LogEvent event) {
			log(event.getLogRecord().getLevel(), event.getLogRecord().getMessage(), event.getLogRecord().getThrown());
		}

		@Override
		public Level getLevel() {
			return this.delegate.getLevel();
		}

		@Override
		public boolean isLoggable(Level level) {
			return this.delegate.isLoggable(lower(level));
		}

		private static Level lower(Level level) {
			return (Level.INFO.equals(level) || Level.CONFIG.equals(level)) ? Level.FINE : level;
		}

	}

}
