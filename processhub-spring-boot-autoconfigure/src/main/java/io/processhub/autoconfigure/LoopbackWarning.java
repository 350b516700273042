/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.net.InetSocketAddress;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.core.env.Environment;

import io.processhub.cluster.ClusterName;
import io.processhub.cluster.ClusterSettings.Discovery;
import io.processhub.diagnostics.ClusterWarning;
import io.processhub.diagnostics.WarningSource;

/**
 * Warns if a node listens on the loopback address on a cloud platform, where the other
 * instances of the application cannot reach that address. Applies to a node that states
 * its discovery and has no node table, because any other node is refused.
 */
final class LoopbackWarning {

	private static final Log logger = LogFactory.getLog(LoopbackWarning.class);

	private LoopbackWarning() {
	}

	/**
	 * Check the address of a member.
	 * @param properties the properties that configure the member, or {@code null} if the
	 * application configures the member itself
	 */
	static WarningSource check(InetSocketAddress address, @Nullable ClusterProperties properties,
			Environment environment) {
		ClusterWarning warning = new ClusterWarning(logger);
		CloudPlatform platform = CloudPlatform.getActive(environment);
		boolean standalone = (properties != null && properties.discovery() == Discovery.NONE)
				|| environment.containsProperty(ClusterName.GENERATED_PROPERTY);
		if (platform != null && platform != CloudPlatform.NONE && !standalone && !address.isUnresolved()
				&& address.getAddress().isLoopbackAddress()) {
			warning.raise(("This node runs on a cloud platform (%s), but listens on the loopback address, where other "
					+ "instances of the application cannot reach it. Each instance is a cluster of its own, and runs every "
					+ "process. %s")
				.formatted(platform, remedy(properties)));
		}
		return warning;
	}

	private static String remedy(@Nullable ClusterProperties properties) {
		if (properties == null) {
			return "Give the member a reachable address in the Hazelcast configuration of the application";
		}
		if (properties.networkInterface() != null) {
			return "Set 'processhub.cluster.interface' to an address that the other instances can reach";
		}
		return "Set 'processhub.cluster.discovery' to 'jdbc', which needs a DataSource, or to "
				+ "'kubernetes'. If only one instance ever runs, set the discovery to 'none'";
	}

}
