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
import org.springframework.boot.context.properties.bind.ConstructorBinding;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Configuration properties for the hubs of an application.
 *
 * @param enabled Whether to create hubs. Set it to false in tests that need none.
 * @param nodeName Readable name of this node, on which the placement of processes is
 * based. It must be unique. Pinned processes, and quorums other than "store-quorum", also
 * need a name that stays the same after a restart. By default the address of the node in
 * the cluster.
 * @param acceptProcesses When this node starts to accept processes: once its hubs have
 * started, or once the application is ready. Until then it can start and call processes
 * on other nodes.
 * @param readinessFollowsQuorum Whether the readiness probe of the application fails
 * while a hub has no quorum. Applies unless the application chooses the members of the
 * readiness group or disables the health indicator of the hubs.
 * @param showStates Whether the actuator endpoint and the dashboard show the state,
 * result and journal contents of stored processes, including any user data, to everyone
 * who can access them.
 * @param warmUp Whether to load and compile the code for calls and failovers in the
 * background once the application is ready and another node is present.
 * @param cluster Membership of this node in the cluster.
 * @param executor Threads that run processes.
 * @param processes Memory limit of active processes.
 * @param messages Context propagation, retries and memory limit of messages.
 * @param observations Micrometer observations of hubs.
 * @param dashboard Dashboard, which shows the hubs in a browser.
 * @param store Store for processes that survive a full cluster restart.
 * @param hubs Hubs by id. By default there is one hub with the id 'default'.
 * @since 0.1.0
 */
@ConfigurationProperties(prefix = ProcessHubProperties.PREFIX, ignoreUnknownFields = false)
public record ProcessHubProperties(@DefaultValue("true") boolean enabled, @Nullable String nodeName,
		@DefaultValue("hub-started") AcceptProcesses acceptProcesses,
		@DefaultValue("true") boolean readinessFollowsQuorum, @DefaultValue("false") boolean showStates,
		@DefaultValue("true") boolean warmUp, @NestedConfigurationProperty @DefaultValue ClusterProperties cluster,
		@DefaultValue Executor executor, @DefaultValue Processes processes, @DefaultValue Messages messages,
		@DefaultValue Observations observations, @DefaultValue Dashboard dashboard,
		@NestedConfigurationProperty @DefaultValue StoreProperties store,
		@DefaultValue Map<String, HubProperties> hubs) {

	static final String PREFIX = "processhub";

	@ConstructorBinding
	public ProcessHubProperties {
		nodeName = (nodeName != null) ? nodeName.strip() : null;
		cluster = (store.type() == StoreProperties.Type.MEMORY) ? cluster.standalone() : cluster;
	}

	/**
	 * Create properties with the warm-up enabled, and the default memory limit for
	 * processes.
	 */
	public ProcessHubProperties(boolean enabled, @Nullable String nodeName, AcceptProcesses acceptProcesses,
			boolean readinessFollowsQuorum, boolean showStates, ClusterProperties cluster, Executor executor,
			Messages messages, Observations observations, Dashboard dashboard, StoreProperties store,
			Map<String, HubProperties> hubs) {
		this(enabled, nodeName, acceptProcesses, readinessFollowsQuorum, showStates, true, cluster, executor,
				new Processes(null), messages, observations, dashboard, store, hubs);
	}

	/**
	 * Properties of the threads that processes run on.
	 *
	 * @param workerThreads Number of threads per hub that run the handlers of processes.
	 * This number is not a strict limit, because the hub can add threads while all of
	 * them are busy or blocked. Ignored with virtual threads. By default four per
	 * processor, at least 16.
	 */
	public record Executor(@Nullable Integer workerThreads) {

	}

	/**
	 * Properties of the active processes of a node.
	 *
	 * @param memoryLimit Heap budget for the active processes on this node, for all hubs
	 * together. As the budget fills, the node passivates the least recently used stored
	 * processes, and then refuses to start further ones. By default half of the maximum
	 * heap.
	 */
	public record Processes(@Nullable DataSize memoryLimit) {
	}

	/**
	 * Properties of messages.
	 *
	 * @param propagate Thread-local values that are propagated from the sender of a
	 * message to its handler, given as MDC keys or as keys of registered
	 * ThreadLocalAccessors. Durable messages and reminders carry only String values.
	 * @param retry Retries of a durable message whose handler has thrown an exception.
	 * @param keepKeys How long the idempotency key of a durable message or a call is kept
	 * after the message was handled.
	 * @param memoryLimit Heap budget for queued messages, replies and state snapshots on
	 * this node, for all hubs together. The first 2 KB of each queue do not count. By
	 * default a third of the maximum heap.
	 */
	public record Messages(@DefaultValue List<String> propagate, @DefaultValue Retry retry,
			@DefaultValue("1d") Duration keepKeys, @Nullable DataSize memoryLimit) {

		@ConstructorBinding
		public Messages {
		}

		/**
		 * Create properties with the default memory limit.
		 */
		public Messages(List<String> propagate, Retry retry, Duration keepKeys) {
			this(propagate, retry, keepKeys, null);
		}

	}

	/**
	 * Properties of the retries of durable messages.
	 *
	 * @param maxAttempts Number of attempts, including the first, after which a durable
	 * message fails permanently and normally becomes a dead letter.
	 * @param initialDelay Delay before the first retry. Jitter shortens each delay by up
	 * to 20%.
	 * @param multiplier Factor by which the delay grows with each further retry.
	 * @param maxDelay Maximum delay between two attempts.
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
	 * Properties of the dashboard, a page that shows the hubs in a browser.
	 *
	 * @param enabled Whether to serve the dashboard, which shows the hubs in a browser.
	 * It has no authentication of its own.
	 * @param path Path of the dashboard, relative to the context path.
	 * @param readOnly Whether the dashboard is read-only. If not, everyone who can access
	 * it can also move processes, drain nodes, pause and resume tasks, and repeat
	 * (redrive) or drop durable messages and reminders.
	 */
	public record Dashboard(@DefaultValue("false") boolean enabled, @DefaultValue("/processhub") String path,
			@DefaultValue("true") boolean readOnly) {

	}

	/**
	 * The point during startup at which a node begins to accept processes.
	 */
	public enum AcceptProcesses {

		/**
		 * As soon as the hubs have started, which is before the beans that use them
		 * start.
		 */
		HUB_STARTED,

		/**
		 * When the application is ready to service requests, after its runners have been
		 * called.
		 */
		APPLICATION_READY

	}

}
