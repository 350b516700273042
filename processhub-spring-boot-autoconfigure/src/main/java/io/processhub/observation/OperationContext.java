/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.SenderContext;
import org.jspecify.annotations.Nullable;

/**
 * Observation context for a start, migration or failover of processes. In a migration,
 * the entries of its carrier are propagated to the target node.
 *
 * @since 0.1.0
 */
public final class OperationContext extends SenderContext<Map<String, String>> {

	private final String hub;

	private final HubActivity activity;

	private final Collection<String> processIds;

	private final @Nullable String node;

	/**
	 * Create a new {@code OperationContext}.
	 * @param hub the id of the hub
	 * @param activity the kind of operation
	 * @param processIds the process ids
	 * @param node the name of the node that the processes move to, or {@code null} if
	 * they do not move
	 */
	public OperationContext(String hub, HubActivity activity, Collection<String> processIds, @Nullable String node) {
		super(HubObservations::put, Kind.PRODUCER);
		setCarrier(new HashMap<>());
		this.hub = hub;
		this.activity = activity;
		this.processIds = processIds;
		this.node = node;
	}

	/**
	 * Return the id of the hub.
	 * @return the id of the hub
	 */
	public String getHub() {
		return this.hub;
	}

	/**
	 * Return the kind of operation.
	 * @return {@link HubActivity#START}, {@link HubActivity#MIGRATION} or
	 * {@link HubActivity#TAKEOVER}
	 */
	public HubActivity getActivity() {
		return this.activity;
	}

	/**
	 * Return the process ids.
	 * @return the process ids
	 */
	public Collection<String> getProcessIds() {
		return this.processIds;
	}

	/**
	 * Return the name of the node that the processes move to.
	 * @return the node name, or {@code null} if the processes do not move
	 */
	public @Nullable String getNode() {
		return this.node;
	}

}
