/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for the hubs of an application.
 *
 * @param enabled Whether to create hubs. Set it to false in tests that need none.
 * @param nodeName Readable name of this node, by which processes are placed. It must be
 * unique and stay the same after a restart. By default the address of the node in the
 * cluster.
 * @param acceptProcesses When this node takes processes: once its hubs have started, or
 * once the application is ready. Until then it can start and call them on other nodes.
 * @param readinessFollowsQuorum Whether the readiness probe of the application fails
 * while a hub has no quorum.
 * @param showStates Whether the actuator endpoint and the dashboard show the states of
 * stored processes, with all user data in them, to everyone who can reach these.
 * @param cluster Membership of this node in the cluster.
 * @param executor Threads that run processes.
 * @param messages What goes with messages besides themselves.
 * @param observations Micrometer observations of hubs.
 * @param dashboard Dashboard, which shows the hubs in a browser.
 * @param store Store for processes that survive when all nodes are down.
 * @param hubs Hubs by id. By default there is one hub with the id 'default'.
 * @since 0.1.0
 */
@ConfigurationProperties(prefix = ProcessHubProperties.PREFIX, ignoreUnknownFields = false)
public record ProcessHubProperties(@DefaultValue("true") boolean enabled, @Nullable String nodeName,
		@DefaultValue("hub-started") AcceptProcesses acceptProcesses,
		@DefaultValue("true") boolean readinessFollowsQuorum, @DefaultValue("false") boolean showStates,
		@NestedConfigurationProperty @DefaultValue ClusterProperties cluster, @DefaultValue Executor executor,
		@DefaultValue Messages messages, @DefaultValue Observations observations, @DefaultValue Dashboard dashboard,
		@NestedConfigurationProperty @DefaultValue StoreProperties store,
		@DefaultValue Map<String, HubProperties> hubs) {

	static final String PREFIX = "processhub";

	public ProcessHubProperties {
		nodeName = (nodeName != null) ? nodeName.strip() : null;
	}

	/**
	 * Properties of the threads that processes run on.
	 *
	 * @param workerThreads Maximum number of threads for each hub that run process code,
	 * not counting those that wait for an answer from a hub. While all are busy, each
	 * process type that has less than a quarter of them gets that many additional ones.
	 * Ignored with virtual threads. By default four per processor, at least 16.
	 */
	public record Executor(@Nullable Integer workerThreads) {

	}

	/**
	 * Properties of messages.
	 *
	 * @param propagate Names of the values of a thread that go with its messages to the
	 * handlers: keys of the MDC, or of registered ThreadLocalAccessors.
	 * @param retry Further attempts at a durable message whose handler has thrown an
	 * exception.
	 * @param keepKeys Time for which the key of a durable message is kept after that was
	 * handled.
	 * @param memoryLimit Heap that waiting messages, replies and copies of states may
	 * take on this node, for all hubs together. By default a third of the maximum heap.
	 */
	public record Messages(@DefaultValue List<String> propagate, @DefaultValue Retry retry,
			@DefaultValue("1d") Duration keepKeys, @Nullable DataSize memoryLimit) {
	}

	/**
	 * Properties of further attempts at durable messages.
	 *
	 * @param maxAttempts Number of attempts, including the first, after which a durable
	 * message is kept as failed.
	 * @param initialDelay Pause after the first attempt.
	 * @param multiplier Factor by which each further pause is longer.
	 * @param maxDelay Longest pause between two attempts.
	 * @since 0.1.0
	 */
	public record Retry(@DefaultValue("20") int maxAttempts, @DefaultValue("1s") Duration initialDelay,
			@DefaultValue("2") double multiplier, @DefaultValue("10m") Duration maxDelay) {
	}

	/**
	 * Properties of the observations of hubs.
	 *
	 * @param enabled Whether to create Micrometer observations of messages, starts and
	 * moves. By default only if the application has a tracer.
	 */
	public record Observations(@Nullable Boolean enabled) {

	}

	/**
	 * Properties of the page that shows the hubs in a browser.
	 *
	 * @param enabled Whether to serve the dashboard, which shows the hubs in a browser.
	 * It has no login of its own.
	 * @param path Path of the dashboard, relative to the context path.
	 * @param readOnly Whether the dashboard only shows the hubs. If not, everyone who can
	 * reach it can also move processes, drain nodes, and repeat or drop durable messages.
	 */
	public record Dashboard(@DefaultValue("false") boolean enabled, @DefaultValue("/processhub") String path,
			@DefaultValue("true") boolean readOnly) {

	}

	/**
	 * From when on a node takes processes.
	 */
	public enum AcceptProcesses {

		/**
		 * As soon as its hubs run, before anything that uses them begins.
		 */
		HUB_STARTED,

		/**
		 * When the application is ready to service requests, after its runners.
		 */
		APPLICATION_READY

	}

}
