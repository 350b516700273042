/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import io.processhub.ProcessHubException;

/**
 * Thrown when a starting member can neither join the running nodes nor found a cluster.
 */
public class HazelcastClusterJoinException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	private final String action;

	HazelcastClusterJoinException(String description, String action) {
		super("", null, description, null);
		this.action = action;
	}

	public String getAction() {
		return this.action;
	}

}
