/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;

/**
 * The outcome of a start request for each process. Call {@link #orThrow()} to treat any
 * error as a failure. {@link #first()}, {@link #node()} and {@link #reference()} describe
 * the first started process, and throw an exception if no process was started.
 *
 * @param hub the id of the hub
 * @param status the overall result
 * @param started references to the started instances, by process id and node
 * @param errors the processes that were not started, with the reasons
 * @param rolledBack whether the started processes were stopped again because others
 * failed
 * @param withdrawn the ids of the processes that were started and then stopped again
 * @since 0.1.0
 */
public record StartResult(String hub, Status status, Map<String, Map<HubNode, ProcessReference>> started,
		List<ProcessError> errors, boolean rolledBack, Set<String> withdrawn) {

	public StartResult {
		started = Collections.unmodifiableMap(started);
		errors = List.copyOf(errors);
		withdrawn = Collections.unmodifiableSet(withdrawn);
	}

	/**
	 * Return this result if it has no errors.
	 * @return this result
	 * @throws ProcessHubException as returned by {@link #failure()}
	 */
	public StartResult orThrow() {
		failure().ifPresent((failure) -> {
			throw failure;
		});
		return this;
	}

	/**
	 * Return the errors as a single exception, whose type and process id are those of the
	 * first error.
	 * @return the exception, or an empty optional if there are no errors
	 */
	public Optional<ProcessHubException> failure() {
		return ProcessError.asException(this.hub, "started", this.errors);
	}

	/**
	 * Return the ids of the processes that were started.
	 * @return the ids
	 */
	public Set<String> ids() {
		return this.started.keySet();
	}

	/**
	 * Return the id of the first process that was started.
	 * @return the id
	 * @throws ProcessHubException if no process was started, as returned by
	 * {@link #failure()}
	 */
	public String first() {
		return firstEntry().getKey();
	}

	/**
	 * Return the node that the first process was started on.
	 * @return the node
	 * @throws ProcessHubException if no process was started, as returned by
	 * {@link #failure()}
	 */
	public HubNode node() {
		return firstEntry().getValue().keySet().iterator().next();
	}

	/**
	 * Return all nodes that processes were started on.
	 * @return the nodes
	 */
	public Set<HubNode> nodes() {
		Set<HubNode> nodes = new LinkedHashSet<>();
		this.started.values().forEach((instances) -> nodes.addAll(instances.keySet()));
		return nodes;
	}

	/**
	 * Return a reference to the first process that was started.
	 * @return the reference
	 * @throws ProcessHubException if no process was started, as returned by
	 * {@link #failure()}
	 */
	public ProcessReference reference() {
		return firstEntry().getValue().values().iterator().next();
	}

	private Map.Entry<String, Map<HubNode, ProcessReference>> firstEntry() {
		if (this.started.isEmpty()) {
			throw failure().map(RuntimeException.class::cast)
				.orElseGet(() -> new NoSuchElementException("There was nothing to start"));
		}
		return this.started.entrySet().iterator().next();
	}

	/**
	 * Return references to all processes that were started.
	 * @return the references
	 */
	public List<ProcessReference> references() {
		List<ProcessReference> references = new ArrayList<>(this.started.size());
		this.started.values().forEach((instances) -> references.addAll(instances.values()));
		return references;
	}

	/**
	 * The overall result of a start.
	 */
	public enum Status {

		/**
		 * All processes were started.
		 */
		STARTED,

		/**
		 * Some processes were started, and others failed to start.
		 */
		PARTIAL,

		/**
		 * No process was started.
		 */
		FAILED,

		/**
		 * Some processes failed to start, so the newly created ones were stopped again.
		 */
		ROLLED_BACK

	}

}
