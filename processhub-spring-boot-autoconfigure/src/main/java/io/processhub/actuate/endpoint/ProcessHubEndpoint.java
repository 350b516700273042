/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.util.LinkedHashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;

import io.processhub.core.ProcessHubs;

/**
 * {@link Endpoint @Endpoint} that exposes the hubs of this application. All data is read
 * from local memory.
 * <p>
 * The endpoint is read-only by default. The write operations of its web extension require
 * {@code management.endpoint.processhub.access=unrestricted}.
 *
 * @since 0.1.0
 */
@Endpoint(id = "processhub", defaultAccess = Access.READ_ONLY)
public class ProcessHubEndpoint {

	private final ProcessHubs hubs;

	private final HubCatalog catalog;

	/**
	 * Create a new {@code ProcessHubEndpoint}.
	 * @param hubs the hubs
	 * @param catalog the source of the hubs' strategies and process types
	 */
	public ProcessHubEndpoint(ProcessHubs hubs, HubCatalog catalog) {
		this.hubs = hubs;
		this.catalog = catalog;
	}

	/**
	 * Describe all hubs.
	 * @return the key figures of each hub
	 */
	@ReadOperation
	public HubsDescriptor hubs() {
		Map<String, HubSummary> summaries = new LinkedHashMap<>();
		this.hubs.ids().forEach((id) -> summaries.put(id, HubSummary.of(this.hubs.get(id))));
		return new HubsDescriptor(summaries);
	}

	/**
	 * Describe one hub.
	 * @param hub the hub id
	 * @return the hub with its nodes and recent events, or {@code null} if there is no
	 * such hub
	 */
	@ReadOperation
	public @Nullable HubDescriptor hub(@Selector String hub) {
		return this.hubs.ids().contains(hub) ? HubDescriptor.of(this.hubs.get(hub), this.catalog) : null;
	}

	/**
	 * Description of the hubs of an application.
	 *
	 * @param hubs the hub summaries by id
	 */
	public record HubsDescriptor(Map<String, HubSummary> hubs) implements OperationResponseBody {

	}

}
