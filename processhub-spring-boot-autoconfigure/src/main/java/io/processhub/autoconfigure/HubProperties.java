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
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;

/**
 * Properties of one hub.
 *
 * @param primary Whether this hub is used where none is named. Needed if there are
 * several hubs and none has the id 'default'.
 * @param callTimeout How long a call waits for its answer, unless the caller sets a
 * timeout.
 * @param discoveryInterval How often each node announces itself to the others, or to 32
 * of them in turn if there are more.
 * @param purgeInterval Minimum time for which a node remembers that a process was
 * stopped, so that a late update does not bring it back.
 * @param migrationBaseTimeout How long a node waits until another one has started the
 * processes that moved there. Increase it if processes take long to start.
 * @param deadlockRecoveryTimeout How long the hub waits for the process directory before
 * it logs a warning and goes on, and for the next step of a migration strategy before it
 * gives up the move.
 * @param maxConcurrentMigrations Maximum number of processes that move away from this
 * node at the same time.
 * @param maxMoveDelay How long a MoveAware process may put off a move. By default as long
 * as it wants, unless its node shuts down.
 * @param maxConcurrentStarts Maximum number of processes that start on this node at the
 * same time.
 * @param mailboxCapacity Maximum number of messages that wait for one process. Further
 * messages are rejected.
 * @param supervisor Restarting and stopping of processes.
 * @param durability States that survive the loss of their node.
 * @param processes Processes that start with the hub.
 * @param distribution Nodes that processes run on.
 * @param redundancy Number of instances of each process.
 * @param migration Steps in which processes move.
 * @param synchronization Exchange of changes between the nodes.
 * @param partitionTolerance Strategy for a split cluster.
 * @since 0.1.0
 */
@ConfigurationPropertiesSource
public record HubProperties(@DefaultValue("false") boolean primary, @DefaultValue("5s") Duration callTimeout,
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
	 * @param type Name of the process type, as in the HubProcess annotation, or else the
	 * name of its bean.
	 * @param argument Argument of the process, bound to the class that the process type
	 * names, or else passed on as it is written.
	 * @param tag Tag to find the process by. By default the tag of its type.
	 * @param metadata Key-value pairs that describe the process.
	 * @param restart When the process is restarted after it has ended. By default the
	 * policy of its type.
	 * @param shutdownTimeout How long the process may take to stop before it is
	 * interrupted. By default the timeout of its type.
	 * @param nodes Names of the nodes that the process runs on, one for each instance.
	 * Required with the distribution strategy 'guided', and refused with any other.
	 * @param labels Labels that the node of the process must have, besides those of its
	 * type, each as 'name' or 'name=value'.
	 */
	@ConfigurationPropertiesSource
	public record StaticProcess(@Nullable String id, @Nullable String type, @Nullable RawArgument argument,
			@Nullable String tag, @DefaultValue Map<String, String> metadata, @Nullable RestartPolicy restart,
			@Nullable Duration shutdownTimeout, @DefaultValue List<String> nodes, @DefaultValue List<String> labels) {
	}

	/**
	 * Which nodes processes run on.
	 *
	 * @param strategy Strategy that decides which nodes processes run on: a built-in one,
	 * or the name of a bean.
	 * @param properties Options of a strategy of your own.
	 * @param virtualNodes Number of points of each node on the hash ring, for
	 * 'consistent-hashing' and 'sticky'. More points spread processes more evenly, fewer
	 * are faster in large clusters.
	 * @param pushInterval How often each node reports its load, for 'load-balanced'.
	 * @param maxHistorySize Number of load reports that are kept of each node, for
	 * 'load-balanced'.
	 * @param weightDecayFactor Weight of a load report compared to the next one, above 0
	 * and up to 1, for 'load-balanced'.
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
	 * How many instances a process has.
	 *
	 * @param strategy Strategy that decides how many instances a process has: a built-in
	 * one, or the name of a bean.
	 * @param properties Options of a strategy of your own.
	 * @param replicationFactor Number of instances of each process, or 'cluster-size' for
	 * one on every node, for 'replication'.
	 * @param replicationModel Whether all instances of a process work, or one does while
	 * the others stand by, for 'replication'.
	 * @param redundancySignal Roles that RoleAware instances are told when they get them,
	 * for 'replication'.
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
	 * In which steps processes move.
	 *
	 * @param strategy Strategy that decides how processes move to another node: a
	 * built-in one, or the name of a bean.
	 * @param properties Options of a strategy of your own.
	 * @param handover Whether the new instance gets the state of the old one, for
	 * 'hot-swap'. With 'cold-swap' it always does.
	 * @param retention How long the old instance and its state are kept after the switch,
	 * in case the new one fails, for 'hot-swap'.
	 * @param confirmHandover Whether the old instance is kept until the other node has
	 * confirmed that the new one runs with its state, for 'hot-swap'. Requires
	 * 'handover'.
	 * @param handoverDataWait How long to wait for the state of a busy instance before
	 * the move is given up, for 'hot-swap'. Requires 'handover', and must be shorter than
	 * 'child-migration-timeout'.
	 * @param childMigrationTimeout How long the move of a process may take before it is
	 * given up and the old instance goes on, for 'hot-swap'.
	 */
	public record Migration(@DefaultValue("cold-swap") String strategy, @DefaultValue Map<String, String> properties,
			@DefaultValue("false") boolean handover, @DefaultValue("5s") Duration retention,
			@DefaultValue("false") boolean confirmHandover, @DefaultValue("3s") Duration handoverDataWait,
			@DefaultValue("10s") Duration childMigrationTimeout) {

		public Migration {
			strategy = StrategyNames.of(strategy);
		}

	}

	/**
	 * How changes reach the other nodes.
	 *
	 * @param strategy Strategy that decides how nodes tell each other about changes: a
	 * built-in one, or the name of a bean.
	 * @param properties Options of a strategy of your own.
	 * @param syncInterval How often the nodes compare their registries with the process
	 * directory, to make up for lost updates.
	 * @param recipients Number of nodes that each node passes a change on to, for
	 * 'gossip'.
	 * @param restrictedInit Whether only the holder of each part of the process directory
	 * starts comparisons, for 'gossip'. If false, every node also compares on its own,
	 * which costs more requests.
	 */
	public record Synchronization(@DefaultValue("pubsub") String strategy, @DefaultValue Map<String, String> properties,
			@DefaultValue("15s") Duration syncInterval, @DefaultValue("3") int recipients,
			@DefaultValue("true") boolean restrictedInit) {

		public Synchronization {
			strategy = StrategyNames.of(strategy);
		}

	}

	/**
	 * What happens when the cluster is split.
	 *
	 * @param strategy Strategy that decides which side of a split cluster may work: a
	 * built-in one, or the name of a bean.
	 * @param properties Options of a strategy of your own.
	 * @param quorumSize Number of nodes that 'static-quorum' requires, or percentage that
	 * 'dynamic-quorum' requires, more than half in both cases. By default there is none,
	 * and these strategies demand one.
	 * @param startupConfirm Whether the quorum is required from the start, for
	 * 'static-quorum'. By default a cluster that has never been that large works with
	 * fewer nodes.
	 * @param thresholdTime Time within which several losses of nodes count as one, for
	 * 'dynamic-quorum'.
	 * @param initialClusterSize Minimum number of nodes in the cluster, for
	 * 'majority-quorum'. Set it to the usual number, so that a node that starts while it
	 * is cut off does not work alone.
	 * @param trackMaxSize Whether the largest number of nodes so far counts if it is
	 * above 'initial-cluster-size', for 'majority-quorum'.
	 */
	public record PartitionTolerance(@DefaultValue("divergence") String strategy,
			@DefaultValue Map<String, String> properties, @Nullable Integer quorumSize,
			@DefaultValue("false") boolean startupConfirm, @DefaultValue("30s") Duration thresholdTime,
			@DefaultValue("1") int initialClusterSize, @DefaultValue("true") boolean trackMaxSize) {

		public PartitionTolerance {
			strategy = StrategyNames.of(strategy);
		}

	}

}
