/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Reports and administers the nodes of a hub and the placement of processes on them. Part
 * of {@link ProcessHubOperations}. Implementations are thread-safe.
 * <p>
 * Methods that do not return a future read local memory and do not use the network.
 *
 * @since 0.1.0
 */
public interface ClusterOperations {

	/**
	 * Return the nodes of the hub, including this one.
	 * @return the nodes, the oldest first
	 */
	default List<HubNode> nodes() {
		return nodes(true);
	}

	/**
	 * Return the nodes of the hub.
	 * @param includeLocal whether to include this node
	 * @return the nodes, the oldest first
	 */
	List<HubNode> nodes(boolean includeLocal);

	/**
	 * Return this node.
	 * @return the local node
	 */
	HubNode localNode();

	/**
	 * Return the zone of a node.
	 * @param node the node
	 * @return the zone, or an empty optional if the node has none or is not a member of
	 * the hub
	 */
	Optional<String> zone(HubNode node);

	/**
	 * Return the labels of a node.
	 * @param node the node
	 * @return the label values by name
	 */
	Map<String, String> labels(HubNode node);

	/**
	 * Return whether a node accepts processes. A node accepts none while it is joining or
	 * leaving, or after it has been {@linkplain #drain() drained}.
	 * @param node the node
	 * @return whether processes can be placed on the node
	 */
	boolean takesProcesses(HubNode node);

	/**
	 * Return whether the hub is running on this node.
	 * @return whether the hub is started and not stopping
	 */
	boolean isAlive();

	/**
	 * Return whether this node is currently moving processes or taking them over from a
	 * lost node. This is also the case while the hub is starting or stopping on this
	 * node. The hub remains usable in the meantime.
	 * @return whether the placement of processes is changing
	 */
	boolean isRebalancing();

	/**
	 * Return whether this node is on a side of a network partition that has no quorum.
	 * @return whether the quorum is lost
	 */
	boolean isPartitioned();

	/**
	 * Return the number of nodes that this side of a network partition needs for a
	 * quorum.
	 * @return the number of nodes; 0 if no quorum is required, if the partition-tolerance
	 * strategy does not depend on the number of nodes, or if the hub is not running on
	 * this node
	 */
	int requiredNodes();

	/**
	 * Accept the current members as the whole cluster, so that lost nodes no longer count
	 * when the quorum is calculated. Use this only when those nodes are permanently gone:
	 * during a network partition, it allows both sides to run. With {@code store-quorum},
	 * the database decides which side runs, and the reset fails on a node without a
	 * quorum.
	 * <p>
	 * A process with {@code durable = CLUSTER} waits while its newest state is on
	 * unreachable nodes. After the reset, such a process continues with the newest state
	 * that is left, which may be older or empty.
	 * @return a future that completes when all nodes have been notified
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	CompletableFuture<Void> resetQuorum();

	/**
	 * Move each process of the hub to the node that the distribution strategy selects for
	 * it. This applies to the processes on all nodes.
	 * @return a future that completes when every node has finished its moves. If some
	 * processes had to stay because their state
	 * {@linkplain QueryOperations#stateProblems() cannot be handed over}, the others
	 * still move, and the future then fails with {@link ProcessUnavailableException}
	 */
	CompletableFuture<Void> rebalance();

	/**
	 * Move a process to another node. The process stays there until that node leaves or
	 * is drained, or until the hub is {@linkplain #rebalance() rebalanced}.
	 * @param id the process id
	 * @param node the target node
	 * @return a future that completes when the process is on the target node; fails with
	 * {@link ProcessNotFoundException}, or with {@link ProcessUnavailableException} if
	 * the process cannot run there or the move times out
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	default CompletableFuture<Void> move(String id, HubNode node) {
		return move(id, node.id());
	}

	/**
	 * Move a process to another node, as {@link #move(String, HubNode)} does.
	 * @param id the process id
	 * @param node the name or the id of the target node
	 * @return a future that completes when the process is on the target node
	 */
	CompletableFuture<Void> move(String id, String node);

	/**
	 * Move all processes off this node, and accept no new ones until {@link #undrain()}
	 * is called. The node can still call and start processes, which then run on other
	 * nodes. {@link io.processhub.process.MoveAware} processes move when they are ready,
	 * and processes that no other node can run stay. The drain ends automatically if no
	 * other node accepts processes any more.
	 * @return a future that completes when all processes that can move have moved, which
	 * takes as long as processes postpone their moves; fails with
	 * {@link ProcessUnavailableException} if the drain ends before that, or if processes
	 * stay because their state {@linkplain QueryOperations#stateProblems() cannot be
	 * handed over}
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	CompletableFuture<Void> drain();

	/**
	 * Drain the given node, as {@link #drain()} does for this node.
	 * @param node the name or the id of the node
	 * @return a future that completes when all processes that can move have moved
	 * @throws IllegalArgumentException if the hub has no such node
	 */
	CompletableFuture<Void> drain(String node);

	/**
	 * {@linkplain #drain() Drain} this node with a deadline.
	 * @param deadline the time after which processes are moved even if they ask to stay
	 * @return a future that completes when all processes that can move have moved
	 */
	CompletableFuture<Void> drain(Duration deadline);

	/**
	 * {@linkplain #drain() Drain} the given node with a deadline.
	 * @param node the name or the id of the node
	 * @param deadline the time after which processes are moved even if they ask to stay
	 * @return a future that completes when all processes that can move have moved
	 * @throws IllegalArgumentException if the hub has no such node
	 */
	CompletableFuture<Void> drain(String node, Duration deadline);

	/**
	 * Let this node accept processes again after it was drained.
	 * @return a future that completes when all nodes have been notified
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	CompletableFuture<Void> undrain();

	/**
	 * Let the given node accept processes again after it was drained.
	 * @param node the name or the id of the node
	 * @return a future that completes when all nodes have been notified
	 * @throws IllegalArgumentException if the hub has no such node
	 */
	CompletableFuture<Void> undrain(String node);

}
