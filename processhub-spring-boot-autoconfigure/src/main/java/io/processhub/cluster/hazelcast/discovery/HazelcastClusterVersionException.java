/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessHubException;

/**
 * Thrown when a member cannot join its cluster because the cluster runs a different minor
 * version of Hazelcast.
 */
public class HazelcastClusterVersionException extends ProcessHubException {

	private static final long serialVersionUID = 1L;

	private final String clusterVersion;

	/**
	 * Create a new {@code HazelcastClusterVersionException}.
	 * @param clusterName the name of the cluster
	 * @param address the host and port of the member that rejected the join, or
	 * {@code null} if it is not known
	 * @param memberVersion the version of the rejected member, such as 5.7.0
	 * @param clusterVersion the version of the cluster, such as 5.5
	 * @param cause the exception that Hazelcast has thrown, if any
	 */
	public HazelcastClusterVersionException(String clusterName, @Nullable String address, String memberVersion,
			String clusterVersion, @Nullable Throwable cause) {
		super("", null,
				"This node has Hazelcast %s, but the cluster '%s'%s has Hazelcast %s, and lets no other minor version in."
					.formatted(memberVersion, clusterName, (address != null) ? " at " + address : "", clusterVersion),
				cause);
		this.clusterVersion = clusterVersion;
	}

	/**
	 * Return the major and minor version of the cluster, such as 5.5.
	 */
	public String getClusterVersion() {
		return this.clusterVersion;
	}

}
