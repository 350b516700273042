/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.util.Objects;
import java.util.logging.Level;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import com.hazelcast.cluster.Address;
import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.LogListener;
import com.hazelcast.spi.impl.operationexecutor.impl.GenericOperationThread;
import com.hazelcast.spi.impl.operationservice.Operation;
import org.jspecify.annotations.Nullable;

import io.processhub.cluster.hazelcast.MemberAddresses;

/**
 * Detects from Hazelcast's log that the cluster has rejected this member because of its
 * Hazelcast version. Hazelcast only logs the reason, and throws a generic exception that
 * the member has failed to start.
 */
public final class JoinRejectionDetector implements HazelcastInstanceAware, LifecycleListener, LogListener {

	// Match both wordings, because the log message depends on the Hazelcast version of
	// the rejecting member
	private static final Pattern VERSIONS = Pattern
		.compile("version (\\S+) is (?:not compatible|incompatible) with (?:the requested )?cluster version ([\\d.]+)");

	private final Runnable listener;

	private volatile @Nullable HazelcastInstance instance;

	private volatile @Nullable Versions versions;

	private volatile @Nullable RuntimeException abortCause;

	/**
	 * Create a new {@code JoinRejectionDetector}.
	 * @param listener called on a Hazelcast thread when the join is rejected, before the
	 * member shuts down
	 */
	public JoinRejectionDetector(Runnable listener) {
		this.listener = listener;
	}

	/**
	 * Record why the member with the given configuration has aborted its join. Hazelcast
	 * would only log an exception that its joiner throws.
	 */
	static void abort(Config config, RuntimeException cause) {
		for (ListenerConfig candidate : config.getListenerConfigs()) {
			if (candidate.getImplementation() instanceof JoinRejectionDetector detector) {
				detector.abortCause = cause;
				detector.listener.run();
				return;
			}
		}
		throw cause;
	}

	/**
	 * Translate a startup failure of Hazelcast.
	 * @return a version exception if the join was rejected because of the version,
	 * otherwise the cause of an aborted join, or else the given exception
	 */
	public RuntimeException explain(IllegalStateException failure) {
		Versions found = this.versions;
		return (found != null) ? new HazelcastClusterVersionException(found.clusterName(), found.address(),
				found.member(), found.cluster(), failure) : Objects.requireNonNullElse(this.abortCause, failure);
	}

	// Hazelcast calls this method before the member joins
	@Override
	public void setHazelcastInstance(HazelcastInstance hazelcastInstance) {
		this.instance = hazelcastInstance;
		hazelcastInstance.getLoggingService().addLogListener(Level.SEVERE, this);
	}

	@Override
	public void stateChanged(LifecycleEvent event) {
		HazelcastInstance current = this.instance;
		if (current != null && event.getState() == LifecycleEvent.LifecycleState.STARTED) {
			current.getLoggingService().removeLogListener(this);
		}
	}

	// Synchronized because several threads can log a rejection at once
	@Override
	public synchronized void log(LogEvent logEvent) {
		Matcher matcher = VERSIONS.matcher(String.valueOf(logEvent.getLogRecord().getMessage()));
		HazelcastInstance current = this.instance;
		if (this.versions == null && current != null && matcher.find()) {
			this.versions = new Versions(current.getConfig().getClusterName(), rejectingMember(), matcher.group(1),
					matcher.group(2));
			this.listener.run();
		}
	}

	/**
	 * Return the sender of the operation that is logging the rejection on the current
	 * thread. The member's own record of the master is unreliable here, because the
	 * joiner clears that address after each round of join requests.
	 */
	private static @Nullable String rejectingMember() {
		Address sender = (Thread.currentThread() instanceof GenericOperationThread thread
				&& thread.operationRunner(Operation.GENERIC_PARTITION_ID).currentTask() instanceof Operation rejection)
						? rejection.getCallerAddress() : null;
		return (sender != null) ? MemberAddresses.format(sender) : null;
	}

	private record Versions(String clusterName, @Nullable String address, String member, String cluster) {

	}

}
