/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.bootstrap;

import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.logging.Level;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.logging.AbstractLogger;
import com.hazelcast.logging.ILogger;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.Logger;
import com.hazelcast.logging.LoggerFactory;
import com.hazelcast.logging.LoggerFactorySupport;
import io.processhub.cluster.hazelcast.membership.JoinLogFilter;
import io.processhub.cluster.hazelcast.membership.ShutdownAnnouncer;
import io.processhub.cluster.hazelcast.membership.ShutdownLogFilter;
import org.jspecify.annotations.Nullable;

/**
 * Creates loggers that write the routine messages of one member at debug level: the
 * warnings that the {@link JoinLogFilter} or the {@link ShutdownLogFilter} expects and,
 * optionally, all informational messages. Unlike a log level, this affects neither the
 * logging configuration of the application nor its other Hazelcast instances.
 */
public final class HazelcastClusterLoggerFactory extends LoggerFactorySupport {

	private static final String FACTORY_PROPERTY = "hazelcast.logging.class";

	private static final String TYPE_PROPERTY = "hazelcast.logging.type";

	/**
	 * The loggers for the member that the current thread starts. Hazelcast instantiates
	 * the factory by name on that thread, and passes no arguments.
	 */
	private static final ThreadLocal<LoggerFactory> startingMember = new ThreadLocal<>();

	private static int startsInProgress;

	private final @Nullable LoggerFactory memberLoggers = startingMember.get();

	/**
	 * Initialize Hazelcast's static loggers with the logging type of the configuration.
	 * They would otherwise keep the first factory that a member uses.
	 */
	public static void initializeStaticLoggers(Config config) {
		Logger.newLoggerFactory(config.getProperty(TYPE_PROPERTY));
		Hazelcast.getAllHazelcastInstances();
	}

	/**
	 * Start a member with this factory, unless the application has set its own. Hazelcast
	 * accepts a factory only as a system property, which it reads once for each member,
	 * so the property is set for the duration of the start.
	 * @param quiet whether to write informational messages at debug level, unless the
	 * application has chosen another logging type
	 */
	public static <T> T applyTo(Config config, boolean quiet, Supplier<T> start) {
		ShutdownLogFilter shutdowns = ShutdownAnnouncer.register(config);
		JoinLogFilter joins = new JoinLogFilter(System::nanoTime);
		config.addListenerConfig(new ListenerConfig(joins));
		BiPredicate<String, @Nullable Throwable> filter = (warning, cause) -> shutdowns.isExpected(warning, cause)
				|| joins.isExpected(warning, cause);
		String type = config.getProperty(TYPE_PROPERTY);
		boolean lowersInfo = quiet && ("slf4j".equals(type) || "jdk".equals(type));
		// This call also keeps Hazelcast's static loggers from adopting this factory
		LoggerFactory target = Logger.newLoggerFactory(type);
		startingMember.set((name) -> new QuietLogger(target.getLogger(name), filter, lowersInfo));
		beginStart();
		try {
			return start.get();
		}
		finally {
			endStart();
			startingMember.remove();
		}
	}

	private static synchronized void beginStart() {
		startsInProgress++;
		System.getProperties().putIfAbsent(FACTORY_PROPERTY, HazelcastClusterLoggerFactory.class.getName());
	}

	private static synchronized void endStart() {
		if (--startsInProgress == 0) {
			System.getProperties().remove(FACTORY_PROPERTY, HazelcastClusterLoggerFactory.class.getName());
		}
	}

	@Override
	protected ILogger createLogger(String name) {
		// An instance that the application starts at the same time gets this factory too
		return (this.memberLoggers != null) ? this.memberLoggers.getLogger(name) : Logger.getLogger(name);
	}

	private static final class QuietLogger extends AbstractLogger {

		private final ILogger delegate;

		private final BiPredicate<String, @Nullable Throwable> filter;

		private final boolean lowersInfo;

		QuietLogger(ILogger delegate, BiPredicate<String, @Nullable Throwable> filter, boolean lowersInfo) {
			this.delegate = delegate;
			this.filter = filter;
			this.lowersInfo = lowersInfo;
		}

		@Override
		public void log(Level level, @Nullable String message) {
			log(level, message, (Throwable) null);
		}

		@Override
		public void log(Level level, @Nullable String message, @Nullable Throwable thrown) {
			boolean expected = level.intValue() >= Level.WARNING.intValue() && message != null
					&& this.filter.test(message, thrown);
			this.delegate.log(expected ? Level.FINE : lower(level), message, thrown);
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

		private Level lower(Level level) {
			return (this.lowersInfo && (Level.INFO.equals(level) || Level.CONFIG.equals(level))) ? Level.FINE : level;
		}

	}

}
