/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

import java.util.Collection;
import java.util.Map;

import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;

/**
 * Observation context for starting the processes that another node has handed over to
 * this one.
 *
 * @since 0.1.0
 */
public final class HandoverContext extends ReceiverContext<Map<String, String>> {

	private final String hub;

	private final Collection<String> processIds;

	/**
	 * Create a new {@code HandoverContext}.
	 * @param hub the id of the hub
	 * @param processIds the process ids
	 * @param trace the trace context that the previous node has propagated
	 */
	public HandoverContext(String hub, Collection<String> processIds, Map<String, String> trace) {
		super(Map::get, Kind.CONSUMER);
		setCarrier(trace);
		this.hub = hub;
		this.processIds = processIds;
	}

	/**
	 * Return the id of the hub.
	 * @return the id of the hub
	 */
	public String getHub() {
		return this.hub;
	}

	/**
	 * Return the process ids.
	 * @return the process ids
	 */
	public Collection<String> getProcessIds() {
		return this.processIds;
	}

}
