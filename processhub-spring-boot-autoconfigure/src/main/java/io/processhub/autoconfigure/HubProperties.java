/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.DefaultValue;

import io.processhub.RestartPolicy;
import io.processhub.autoconfigure.strategy.StrategyNames;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;

/**
 * Properties of one hub.
 *
 * @param primary Whether this hub is used when no hub is specified. Required on one hub
 * if there are several and none has the id 'default'.
 * @param callTimeout How long a call waits for its reply, unless the caller sets a
 * timeout. Keep it longer than the failure detection, so that a call outlasts the
 * failover from an unresponsive node.
 * @param discoveryInterval How often each node announces itself to other nodes.
 * @param purgeInterval Minimum time for which a node keeps the tombstone of a stopped
 * process, so that a late update does not bring the process back.
 * @param migrationBaseTimeout How long a node waits for the target node to start the
 * processes that moved there in a cold swap. Increase it if processes are slow to start.
 * It also limits how long a call of 'move' waits for a process that is starting or
 * already moving.
 * @param deadlockRecoveryTimeout How long background work, such as a failover, waits for
 * the process directory before the hub logs a warning and continues. The hub also aborts
 * a move if the migration strategy does not take its next step within this time.
 * @param maxConcurrentMigrations Soft limit on the number of processes that move away
 * from this node at the same time.
 * @param maxMoveDelay How long a MoveAware process may postpone a move. By default there
 * is no limit, unless you call 'move', or its node shuts down or is drained with a
 * deadline.
 * @param maxConcurrentStarts Soft limit on the number of processes that start on this
 * node at the same time.
 * @param mailboxCapacity Maximum number of messages that can be queued for one process.
 * Further messages are rejected.
 * @param supervisor Restarting and stopping of processes.
 * @param durability How process state survives the loss of a node.
 * @param processes Processes that start with the hub.
 * @param distribution Placement of processes on nodes.
 * @param redundancy Number of instances of each process.
 * @param migration How processes move between nodes.
 * @param synchronization How registry changes are propagated between nodes.
 * @param partitionTolerance Behavior during a network partition.
 * @since 0.1.0
 */
@ConfigurationPropertiesSource
public record HubProperties(@DefaultValue("false") boolean primary, @DefaultValue("30s") Duration callTimeout,
		@DefaultValue("10s") Duration discoveryInterval, @DefaultValue("15s") Duration purgeInterval,
		@DefaultValue("15s") Duration migrationBaseTimeout, @DefaultValue("60s") Duration deadlockRecoveryTimeout,
		@DefaultValue("2048") int maxConcurrentMigrations, @Nullable Duration maxMoveDelay,
		@DefaultValue("16") int maxConcurrentStarts, @DefaultValue("10000") int mailboxCapacity,
		@NestedConfigurationProperty @DefaultValue SupervisorProperties supervisor,
		@NestedConfigurationProperty @DefaultValue DurabilityProperties durability,
		@DefaultValue List<StaticProcess> processes, @DefaultValue Distribution distribution,
		@DefaultValue Redundancy redundancy, @DefaultValue Migration migration,
		@DefaultValue Synchronization synchronization, @DefaultValue PartitionTolerance partitionTolerance) {

	/**
	 * A process that is started with the hub.
	 *
	 * @param id Id of the process, unique in the hub.
	 * @param type Name of the process type, which is the value of the HubProcess
	 * annotation or, if that is empty, the bean name.
	 * @param argument Argument of the process. It is bound to the argument class of the
	 * process type, or passed as written if the type declares none.
	 * @param tag Tag to find the process by. By default the tag of its type.
	 * @param metadata Key-value pairs that describe the process.
	 * @param restart When the process is restarted after it has ended. By default the
	 * policy of its type.
	 * @param shutdownTimeout How long the process may take to stop before it is
	 * interrupted. By default the timeout of its type.
	 * @param nodes Names of the nodes that the process runs on, one for each instance.
	 * Required with a guided distribution strategy, such as 'guided', and not allowed
	 * with any other.
	 * @param labels Labels that the node of the process must have, in addition to those
	 * that its type requires, each as 'name' or 'name=value'.
	 */
	@ConfigurationPropertiesSource
	public record StaticProcess(@Nullable String id, @Nullable String type, @Nullable RawArgument argument,
			@Nullable String tag, @DefaultValue Map<String, String> metadata, @Nullable RestartPolicy restart,
			@Nullable Duration shutdownTimeout, @DefaultValue List<String> nodes, @DefaultValue List<String> labels) {
	}

	/**
	 * Properties of the placement of processes on nodes.
	 *
	 * @param strategy Strategy that decides which nodes processes run on: a built-in one,
	 * or the name of a bean.
	 * @param properties Options of a custom strategy.
	 * @param virtualNodes Number of points of each node on the hash ring, for
	 * 'consistent-hashing' and 'sticky'. More points spread processes more evenly, fewer
	 * are faster in large clusters.
	 * @param pushInterval How often each node reports its load, for 'load-balanced'.
	 * @param maxHistorySize Number of load reports that are kept per node, for
	 * 'load-balanced'.
	 * @param weightDecayFactor Weight of a load report relative to the next newer one,
	 * above 0 and up to 1, for 'load-balanced'.
	 */
	public record Distribution(@DefaultValue("consistent-hashing") String strategy,
			@DefaultValue Map<String, String> properties, @DefaultValue("2048") int virtualNodes,
			@DefaultValue("10s") Duration pushInterval, @DefaultValue("30") int maxHistorySize,
			@DefaultValue("0.9") double weightDecayFactor) {

		public Distribution {
			strategy = StrategyNames.of(strategy);
		}

	}

	/**
	 * Properties of the number of instances of a process.
	 *
	 * @param strategy Strategy that decides how many instances a process has: a built-in
	 * one, or the name of a bean.
	 * @param properties Options of a custom strategy.
	 * @param replicationFactor Number of instances of each process, or 'cluster-size' for
	 * one on every node, for 'replication'.
	 * @param replicationModel Whether all instances of a process are active, or one is
	 * active while the others stand by, for 'replication'.
	 * @param redundancySignal Roles for which the hub calls 'roleChanged' on a RoleAware
	 * instance, for 'replication'.
	 */
	public record Redundancy(@DefaultValue("singularity") String strategy, @DefaultValue Map<String, String> properties,
			@DefaultValue("2") String replicationFactor,
			@DefaultValue("active-active") ReplicationModel replicationModel,
			@DefaultValue("none") RedundancySignal redundancySignal) {

		public Redundancy {
			strategy = StrategyNames.of(strategy);
		}

	}

	/**
	 * Properties of the migration of processes between nodes.
	 *
	 * @param strategy Strategy that decides how processes move to another node: a
	 * built-in one, or the name of a bean.
	 * @param properties Options of a custom strategy.
	 * @param handover Whether the new instance of a NONE or PERIODIC process receives the
	 * state of the old one, for 'hot-swap'. With 'cold-swap' it always does.
	 * @param retention How long the state of the old instance is kept after the switch,
	 * in case the new one fails, for 'hot-swap'.
	 * @param confirmHandover Whether the old instance is kept until the target node has
	 * confirmed that the new one runs with its state, for 'hot-swap'. It is off if
	 * 'handover' is false.
	 * @param handoverDataWait How long to wait for the state of a busy instance before
	 * the move is aborted, for 'hot-swap'. Requires 'handover', and must be shorter than
	 * 'child-migration-timeout'.
	 * @param childMigrationTimeout How long the move of a process may take before it is
	 * aborted and the old instance resumes, for 'hot-swap'. The start of the new instance
	 * counts only with 'confirm-handover'.
	 */
	public record Migration(@DefaultValue("cold-swap") String strategy, @DefaultValue Map<String, String> properties,
			@DefaultValue("true") boolean handover, @DefaultValue("5s") Duration retention,
			@DefaultValue("true") boolean confirmHandover, @DefaultValue("3s") Duration handoverDataWait,
			@DefaultValue("10s") Duration childMigrationTimeout) {

		public Migration {
			strategy = StrategyNames.of(strategy);
		}

	}

	/**
	 * Properties of the propagation of registry changes to other nodes.
	 *
	 * @param strategy Strategy that decides how nodes notify each other of changes: a
	 * built-in one, or the name of a bean.
	 * @param properties Options of a custom strategy.
	 * @param syncInterval How often each node compares its registry (its local cache of
	 * the process directory) with the directory, to recover from lost updates.
	 * @param recipients Maximum number of nodes that a node forwards a change to, for
	 * 'gossip'.
	 * @param restrictedInit Whether each node periodically requests the checksums of only
	 * its own part of the process directory, and receives the remaining checksums from
	 * the other nodes, for 'gossip'. If false, every node requests all checksums, which
	 * costs more requests.
	 */
	public record Synchronization(@DefaultValue("pubsub") String strategy, @DefaultValue Map<String, String> properties,
			@DefaultValue("15s") Duration syncInterval, @DefaultValue("3") int recipients,
			@DefaultValue("true") boolean restrictedInit) {

		public Synchronization {
			strategy = StrategyNames.of(strategy);
		}

	}

	/**
	 * Properties of the behavior during a network partition (split brain).
	 *
	 * @param strategy Strategy that decides which side of a network partition may keep
	 * running processes: a built-in one, or the name of a bean. With the discovery
	 * 'jdbc', the default is 'store-quorum'.
	 * @param properties Options of a custom strategy.
	 * @param quorumSize Number of nodes that 'static-quorum' requires, or percentage that
	 * 'dynamic-quorum' requires. Choose more than half in both cases. By default it is
	 * not set, but these two strategies require it.
	 * @param startupConfirm Whether the quorum is required from the start, for
	 * 'static-quorum'. If false, a cluster that has never reached the quorum size runs
	 * with fewer nodes.
	 * @param thresholdTime Time window within which several node losses are treated as a
	 * single loss, for 'dynamic-quorum'.
	 * @param initialClusterSize Cluster size on which 'majority-quorum' bases the
	 * majority from the start. Set it to the usual size, so that a node that starts while
	 * it is isolated does not run processes on its own.
	 * @param trackMaxSize Whether the majority is based on the largest number of nodes
	 * seen so far when that exceeds 'initial-cluster-size', for 'majority-quorum'.
	 */
	public record PartitionTolerance(@DefaultValue("divergence") String strategy,
			@DefaultValue Map<String, String> properties, @Nullable Integer quorumSize,
			@DefaultValue("true") boolean startupConfirm, @DefaultValue("30s") Duration thresholdTime,
			@DefaultValue("1") int initialClusterSize, @DefaultValue("true") boolean trackMaxSize) {

		public PartitionTolerance {
			strategy = StrategyNames.of(strategy);
		}

	}

}
