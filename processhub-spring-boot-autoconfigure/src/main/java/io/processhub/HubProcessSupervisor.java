/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Manages the {@link io.processhub.annotation.HubProcess @HubProcess} beans of one hub on
 * this node. The supervisor creates an instance for each process that is assigned to the
 * node, replaces an instance that crashes according to its {@link RestartPolicy}, and
 * destroys the instance when the process stops or moves.
 * <p>
 * Auto-configuration provides one bean for each hub, with the hub id as its qualifier.
 * Without a qualifier, the supervisor of the primary hub is injected. Implementations are
 * thread-safe. All methods except {@link #restart(String)} read local memory, and find no
 * instances while the hub is not running. For the processes of the whole cluster, use
 * {@link QueryOperations}.
 *
 * @since 0.1.0
 */
public interface HubProcessSupervisor {

	/**
	 * Return the id of the hub.
	 * @return the hub id
	 */
	String hubId();

	/**
	 * Return the process types that this node can run, including the built-in types that
	 * run the queues of {@link io.processhub.annotation.HubTask tasks}.
	 * @return the current names of the types, in alphabetical order
	 */
	Set<String> types();

	/**
	 * Return the instances that are assigned to this node, including those that have
	 * failed permanently. A passivated process has no instance.
	 * @return a snapshot of the instances, ordered by process id
	 */
	Collection<SupervisedInstance> instances();

	/**
	 * Return the instance of a process on this node.
	 * @param id the process id
	 * @return the instance, or an empty optional if none is assigned to this node
	 */
	Optional<SupervisedInstance> instance(String id);

	/**
	 * Return the instances that have a {@linkplain SupervisedInstance#lastFailure() last
	 * failure}, whether or not they are running again. The cost does not depend on the
	 * number of other instances.
	 * @return a snapshot of the instances, the most recent failure first
	 */
	Collection<SupervisedInstance> crashedInstances();

	/**
	 * Return the number of instances that are assigned to this node.
	 * @return the number of instances
	 */
	int size();

	/**
	 * Replace the instance of a process with a new bean, on whichever node it runs. The
	 * process keeps its state, its reminders and its queued messages; to discard the
	 * state, use {@link LifecycleOperations#reset(String)}. The restart does not count as
	 * a crash.
	 * <ul>
	 * <li>A running instance finishes its current message first. A handler that exceeds
	 * the shutdown timeout of the process is interrupted.</li>
	 * <li>A process that is waiting for its restart after a crash restarts at once.</li>
	 * <li>A process that has {@linkplain ProcessState#FAILED failed permanently} is
	 * started again with its last saved state, on the node that the distribution strategy
	 * selects.</li>
	 * <li>A passivated process stays passivated, because its next message creates a new
	 * instance anyway.</li>
	 * <li>Of a replicated process, only the {@linkplain ProcessInfo#instance() first
	 * instance} is replaced.</li>
	 * </ul>
	 * A handler must not wait for the restart of its own process.
	 * @param id the process id
	 * @return a future that completes when the new instance has started. The future fails
	 * with {@link ProcessNotFoundException} if the process does not exist, with
	 * {@link ProcessStartException} if the new instance cannot start, with
	 * {@link HubPartitionedException}, or with {@link ProcessUnavailableException} if the
	 * state cannot be serialized, the process is {@linkplain ProcessState#WAITING
	 * waiting}, or the restart times out
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	CompletableFuture<Void> restart(String id);

}
