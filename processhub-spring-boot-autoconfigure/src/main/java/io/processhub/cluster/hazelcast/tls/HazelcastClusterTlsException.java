/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.tls;

import com.hazelcast.instance.BuildInfoProvider;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when TLS cannot be enabled for the version or edition of Hazelcast on the class
 * path.
 */
public final class HazelcastClusterTlsException extends RuntimeException {

	private final String action;

	private HazelcastClusterTlsException(String message, String action, @Nullable Throwable cause) {
		super(message, cause);
		this.action = action;
	}

	static HazelcastClusterTlsException unsupported(@Nullable Throwable cause) {
		return new HazelcastClusterTlsException(
				"With Hazelcast %s, the port of the cluster does not answer with TLS%s.".formatted(
						BuildInfoProvider.getBuildInfo().getVersion(), (cause != null) ? " (" + cause + ")" : ""),
				"Set 'hazelcast.version' in the build to a version that ProcessHub is tested with, and make sure that "
						+ "the node can connect to its own port.",
				cause);
	}

	static HazelcastClusterTlsException enterprise() {
		return new HazelcastClusterTlsException(
				"Hazelcast Enterprise is on the class path, and the TLS of ProcessHub would switch it off.",
				"Configure the TLS of Hazelcast Enterprise instead. Set 'processhub.cluster.ssl.mode' to 'off', without a "
						+ "bundle, and 'processhub.cluster.direct-messages' to false, so that all messages go through Hazelcast.",
				null);
	}

	/**
	 * Return a sentence that describes how the user can fix the problem.
	 */
	public String getAction() {
		return this.action;
	}

}
