/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Finds the processes of a hub and reports their status. Part of
 * {@link ProcessHubOperations}. Implementations are thread-safe.
 * <p>
 * Every node has a complete copy of the registry, which lists the processes of the hub
 * and the nodes that run them. All methods except {@link #stateInfo(String)} read local
 * memory: they do not use the network, and may lag slightly behind other nodes. They do
 * reflect every completed operation that was requested on this node. Passivated processes
 * are not in the registry; use {@link StoreOperations#stored(StoredQuery)} to list them.
 *
 * @since 0.1.0
 */
public interface QueryOperations {

	/**
	 * Look up a process by its id.
	 * @param id the process id
	 * @return the process, or an empty optional if it is not in the registry
	 */
	Optional<ProcessInfo> lookup(String id);

	/**
	 * Return whether a process is in the registry.
	 * @param id the process id
	 * @return whether the registry contains the process
	 */
	boolean contains(String id);

	/**
	 * Return all processes of the hub.
	 * @return a snapshot of the processes
	 */
	Collection<ProcessInfo> processes();

	/**
	 * Return the processes that are assigned to this node.
	 * @return a snapshot of the processes
	 */
	Collection<ProcessInfo> localProcesses();

	/**
	 * Return the processes that have the given tag.
	 * @param tag the tag
	 * @return a snapshot of the processes
	 */
	Collection<ProcessInfo> findByTag(String tag);

	/**
	 * Return the processes that have the given metadata key, whatever its value. The
	 * first query for a key builds an index, which later queries use.
	 * @param key the metadata key
	 * @return a snapshot of the processes
	 */
	Collection<ProcessInfo> findByMetadata(String key);

	/**
	 * Return the processes that have the given metadata entry. The first query for a key
	 * builds an index, which later queries use.
	 * @param key the metadata key
	 * @param value the metadata value
	 * @return a snapshot of the processes
	 */
	Collection<ProcessInfo> findByMetadata(String key, String value);

	/**
	 * Run an action for each process of the hub, without copying the registry. Processes
	 * may be added and removed during the iteration.
	 * @param action the action to run
	 */
	void forEach(Consumer<? super ProcessInfo> action);

	/**
	 * Return the number of processes of the hub.
	 * @return the number of processes
	 */
	int size();

	/**
	 * Return the number of instances that are assigned to a node.
	 * @param node the node
	 * @return the number of instances
	 */
	int size(HubNode node);

	/**
	 * Return the number of processes that have failed permanently because they crashed
	 * more often than allowed.
	 * @return the number of processes whose state is {@link ProcessState#FAILED}
	 */
	int failed();

	/**
	 * Return the recent events of the hub, such as moves, restarts and changes of
	 * membership. The history covers all nodes, as observed by this node since its hub
	 * was started. It is limited in size, and does not include starts and stops of
	 * processes.
	 * @return the events, the most recent first
	 */
	List<HubEvent> history();

	/**
	 * Return the recent moves and restarts of one process.
	 * @param id the process id
	 * @return the events, the most recent first, each listing only this process
	 * @see #history()
	 */
	List<HubEvent> history(String id);

	/**
	 * Ask the node that runs a process about the most recent save of its state.
	 * @param id the process id
	 * @return a future of the information, which is empty if the process does not exist,
	 * if it has not saved its state on its current node, or if that node does not reply
	 */
	CompletableFuture<Optional<StateInfo>> stateInfo(String id);

	/**
	 * Return the processes on this node whose state cannot be handed over to another
	 * node, as detected during their most recent backup or move.
	 * @return the number of affected processes, and the reasons for some of them
	 */
	StateProblems stateProblems();

}
