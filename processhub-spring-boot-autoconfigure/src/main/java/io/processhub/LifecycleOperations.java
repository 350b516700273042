/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Starts and stops the processes of a hub. Part of {@link ProcessHubOperations}.
 * Implementations are thread-safe.
 * <p>
 * A request can start or stop several processes. If the hub rejects the request as a
 * whole, the caller gets an exception and nothing has changed. Otherwise the caller gets
 * a result, which lists the processes that succeeded and has an error for each of the
 * others.
 *
 * @since 0.1.0
 */
public interface LifecycleOperations {

	/**
	 * Start processes with the default options.
	 * @param specs the processes to start
	 * @return the result, as described for {@link #start(Collection, StartOptions)}
	 * @throws InvalidProcessException if an id is empty, too long or duplicated
	 * @throws UnknownProcessTypeException if the hub has no such process type
	 * @throws MessageSerializationException if an argument cannot be serialized
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	default StartFuture start(ProcessSpec... specs) {
		return start(Arrays.asList(specs), StartOptions.defaults());
	}

	/**
	 * Start processes. If this method throws an exception, no process is started. Once
	 * the result is available, the registry of this node contains the processes that were
	 * started, and none of those that were not.
	 * @param specs the processes to start
	 * @param options the start options
	 * @return the result. The future fails with {@link ProcessAlreadyStartedException} if
	 * an id already exists and {@link StartOptions#checkExisting()} is set, or with
	 * {@link HubPartitionedException}; in both cases no process was started. All other
	 * failures are reported as {@linkplain StartResult#errors() errors} of the result,
	 * even if no process was started
	 * @throws InvalidProcessException if an id is empty, too long or duplicated, or if
	 * the mapping of processes to nodes is not valid for the hub
	 * @throws MissingChildMappingException if the hub uses guided (manual) placement and
	 * no node is specified for a process
	 * @throws UnknownProcessTypeException if the hub has no such process type
	 * @throws MessageSerializationException if an argument cannot be serialized
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	StartFuture start(Collection<ProcessSpec> specs, StartOptions options);

	/**
	 * Stop processes with the default options.
	 * @param ids the process ids
	 * @return the result, as described for {@link #stop(Collection, StopOptions)}
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	default StopFuture stop(String... ids) {
		return stop(Arrays.asList(ids), StopOptions.defaults());
	}

	/**
	 * Stop processes, and optionally {@linkplain StopOptions#withErase erase} them. Once
	 * the result is available, no node restarts them.
	 * @param ids the process ids
	 * @param options the stop options
	 * @return the result. The future fails with {@link HubPartitionedException} if the
	 * hub has no quorum, in which case no process was stopped. The future also fails if
	 * the messages of an erased process could not be deleted. All other failures are
	 * reported as {@linkplain StopResult#errors() errors} of the result, such as
	 * {@link ProcessError.Reason#NOT_FOUND} for an unknown id
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	StopFuture stop(Collection<String> ids, StopOptions options);

	/**
	 * Reconcile the processes that have a tag with the given specs, using the default
	 * options.
	 * @param tag the tag that identifies the set of processes
	 * @param specs the desired processes
	 * @return the result, as described for
	 * {@link #ensure(String, Collection, StartOptions)}
	 */
	default EnsureFuture ensure(String tag, Collection<ProcessSpec> specs) {
		return ensure(tag, specs, StartOptions.defaults());
	}

	/**
	 * Reconcile the processes that have a tag with the given specs. Missing processes are
	 * started, processes without a spec are stopped, and processes whose argument or
	 * settings differ from their spec are restarted. A restarted process keeps its state
	 * and its messages. Metadata is replaced without a restart.
	 * <p>
	 * A stored process that is stopped in this way keeps its state for the time of the
	 * property {@code durability.keep-removed}, and resumes with that state if it is
	 * listed again. Call {@code stop} to delete the state at once.
	 * <p>
	 * This method can be called repeatedly, for example with the rows of a table, and
	 * concurrently on several nodes.
	 * @param tag the tag that identifies the set of processes; it is applied to specs
	 * that have no tag
	 * @param specs the desired processes
	 * @param options the timeout, the metadata to add to every process, and the mapping
	 * of processes to nodes
	 * @return the result. Failures of individual processes are reported as its
	 * {@linkplain EnsureResult#errors() errors}, such as
	 * {@link ProcessError.Reason#ALREADY_STARTED} for an id that exists with a different
	 * tag
	 * @throws InvalidProcessException if an id is empty, too long or duplicated, or if a
	 * spec has a different tag
	 * @throws UnknownProcessTypeException if the hub has no such process type
	 * @throws MessageSerializationException if an argument cannot be serialized
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	EnsureFuture ensure(String tag, Collection<ProcessSpec> specs, StartOptions options);

	/**
	 * Stop a process and start it again with the same spec, but without its state and
	 * reminders. Use this to recover a process whose state makes every message fail.
	 * @param id the process id
	 * @return a future that completes when the process is running again or, if it was
	 * passivated, when it has been removed; fails with {@link ProcessNotFoundException}
	 * if the process does not exist
	 * @throws HubNotRunningException if the hub is not running on this node
	 */
	CompletableFuture<Void> reset(String id);

	/**
	 * Replace the metadata of a process on all nodes.
	 * @param id the process id
	 * @param metadata the new metadata
	 * @return a future that completes when the cluster has recorded the change; fails
	 * with {@link ProcessNotFoundException} if the process does not exist or is
	 * passivated, with {@link ProcessUnavailableException} if the change cannot be
	 * stored, or with {@link HubPartitionedException}
	 */
	CompletableFuture<Void> updateMetadata(String id, Map<String, String> metadata);

}
