/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import org.springframework.boot.actuate.endpoint.EndpointId;
import org.springframework.boot.actuate.endpoint.web.PathMappedEndpoints;

/**
 * Matches request paths against the path of the {@link ProcessHubEndpoint}.
 */
final class EndpointPath {

	private final PathMappedEndpoints endpoints;

	EndpointPath(PathMappedEndpoints endpoints) {
		this.endpoints = endpoints;
	}

	/**
	 * Return whether a request path is below the endpoint's path.
	 * @param path the path without the context path and the servlet path
	 */
	boolean isAncestorOf(String path) {
		String own = this.endpoints.getPath(EndpointId.of("processhub"));
		return own != null && path.startsWith(own + "/");
	}

}
