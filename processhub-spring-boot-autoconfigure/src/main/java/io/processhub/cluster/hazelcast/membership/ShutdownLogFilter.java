/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.membership;

import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Level;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeState;
import com.hazelcast.logging.AbstractLogger;
import com.hazelcast.logging.ILogger;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.impl.LoggingServiceImpl;
import org.jspecify.annotations.Nullable;

/**
 * Logs at debug level the warnings with which one Hazelcast member reports the loss of
 * another, if the other member has announced a graceful shutdown. Warnings about a crash,
 * other Hazelcast instances and the levels of the application's loggers are unaffected.
 */
final class ShutdownLogFilter {

	private static final List<String> LOGGERS = List.of("com.hazelcast.internal.server.tcp.TcpServerConnection",
			"com.hazelcast.internal.server.tcp.TcpServerConnectionErrorHandler",
			"com.hazelcast.internal.cluster.impl.MembershipManager", "com.hazelcast.internal.cluster.ClusterService",
			"com.hazelcast.internal.partition.InternalPartitionService",
			"com.hazelcast.spi.impl.operationservice.impl.Invocation");

	private static final int MAX_SHUTDOWNS = 256;

	private final List<Shutdown> shutdowns = new CopyOnWriteArrayList<>();

	private final Node node;

	private ShutdownLogFilter(Node node) {
		this.node = node;
	}

	/**
	 * Wrap the loggers in the member's own logger cache, before its services fetch them.
	 */
	@SuppressWarnings("unchecked")
	static ShutdownLogFilter install(Node node) throws ReflectiveOperationException {
		ShutdownLogFilter filter = new ShutdownLogFilter(node);
		Field field = LoggingServiceImpl.class.getDeclaredField("mapLoggers");
		field.setAccessible(true);
		Map<String, ILogger> cache = (Map<String, ILogger>) field.get(node.getLoggingService());
		LOGGERS.forEach((name) -> cache.put(name, filter.new FilteringLogger(node.getLogger(name))));
		return filter;
	}

	synchronized void expectShutdown(String uuid, Address address) {
		if (this.shutdowns.size() == MAX_SHUTDOWNS) {
			this.shutdowns.remove(0);
		}
		this.shutdowns.add(new Shutdown(uuid, address));
	}

	private boolean isExpected(String warning) {
		if (warning.startsWith("Future.complete(Object) on completed future.")) {
			// The shutdown of this member has failed an invocation that had just received
			// its response
			return this.node.getState() != NodeState.ACTIVE && warning.contains("HazelcastInstanceNotActiveException");
		}
		return this.shutdowns.stream().anyMatch((shutdown) -> isCausedBy(shutdown, warning));
	}

	private boolean isCausedBy(Shutdown shutdown, String warning) {
		if (warning.startsWith("Removing connection to endpoint " + shutdown.address() + " ")
				|| isLatePartitionUpdate(warning, shutdown.address())) {
			// These warnings have only the address, which a restarted node may have
			// reused
			Member member = this.node.getClusterService().getMember(shutdown.address());
			return member == null || shutdown.isOf(member);
		}
		if (warning.startsWith("Mastership of ") && warning.contains(" is accepted.")) {
			// The previous master is still the first in the member list
			return this.node.getClusterService().getMembers().stream().limit(1).anyMatch(shutdown::isOf);
		}
		return warning.endsWith(shutdown.uuid() + " is suspected to be dead for reason: No connection")
				|| (warning.contains("remoteUuid=" + shutdown.uuid()) && warning.contains(" closed. Reason: "));
	}

	/**
	 * Return whether a warning reports a partition update that a master has sent just
	 * before it left. Hazelcast ignores such an update.
	 */
	private static boolean isLatePartitionUpdate(String warning, Address sender) {
		return (warning.startsWith("Received ") && warning.contains(" => Sender: " + sender + "!"))
				|| warning.contains(" from " + sender + ". Ignoring incoming state!");
	}

	private record Shutdown(String uuid, Address address) {

		boolean isOf(Member member) {
			return this.uuid.equals(member.getUuid().toString());
		}

	}

	private final class FilteringLogger extends AbstractLogger {

		private final ILogger delegate;

		FilteringLogger(ILogger delegate) {
			this.delegate = delegate;
		}

		@Override
		public void log(Level level, @Nullable String message) {
			log(level, message, (Throwable) null);
		}

		@Override
		public void log(Level level, @Nullable String message, @Nullable Throwable thrown) {
			boolean expected = level.intValue() >= Level.WARNING.intValue() && message != null && isExpected(message);
			this.delegate.log(expected ? Level.FINE : level, message, thrown);
		}

		@Override
		@Deprecated
		@SuppressWarnings("removal")
		public void log(LogEvent event) {
			this.delegate.log(event);
		}

		@Override
		public Level getLevel() {
			return this.delegate.getLevel();
		}

		@Override
		public boolean isLoggable(Level level) {
			return this.delegate.isLoggable(level);
		}

	}

}
