/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import java.net.BindException;

import org.springframework.core.NestedExceptionUtils;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.hazelcast.discovery.HazelcastClusterJoinException;
import io.processhub.cluster.hazelcast.discovery.HazelcastClusterKubernetesException;
import io.processhub.cluster.hazelcast.discovery.HazelcastClusterVersionException;
import io.processhub.context.HubConfigurationException;

/**
 * Translates a failure to start the Hazelcast member into an exception that names the
 * property to correct.
 */
public final class ClusterStartFailures {

	private ClusterStartFailures() {
	}

	public static RuntimeException translate(RuntimeException failure, ClusterSettings settings) {
		if (failure instanceof HazelcastClusterKubernetesException access) {
			return KubernetesFailures.explain(access);
		}
		if (failure instanceof HazelcastClusterJoinException join) {
			return translate(join);
		}
		if (NestedExceptionUtils.getMostSpecificCause(failure) instanceof BindException) {
			int last = settings.portAutoIncrement() ? settings.port() + settings.portCount() - 1 : settings.port();
			return new InvalidHubPropertyException("processhub.cluster.port",
					(settings.port() == last) ? "The port %d for the cluster is in use.".formatted(last)
							: "The ports %d to %d for the cluster are all in use.".formatted(settings.port(), last),
					"Set 'processhub.cluster.port' to a free port, set 'processhub.cluster.port-auto-increment' to true "
							+ "to try the next ones, or stop the program that uses it.",
					failure);
		}
		if (failure instanceof IllegalArgumentException) {
			return new InvalidHubPropertyException("processhub.cluster",
					"The properties under 'processhub.cluster' contradict each other: %s."
						.formatted(failure.getMessage()),
					"Correct them.", failure);
		}
		if (String.valueOf(failure.getMessage()).contains("No matching network interface")) {
			return new InvalidHubPropertyException("processhub.cluster.interface",
					"This machine has no network interface with the address '%s' that the property '%s' asks for."
						.formatted(settings.networkInterface(), "processhub.cluster.interface"),
					"Use an address of this machine, which may have wildcards such as 10.3.*.*.", failure);
		}
		return failure;
	}

	public static HubConfigurationException translate(HazelcastClusterJoinException failure) {
		return new HubConfigurationException("", String.valueOf(failure.getMessage()), failure.getAction(), failure);
	}

	public static HubConfigurationException translate(HazelcastClusterVersionException failure) {
		return new HubConfigurationException("", String.valueOf(failure.getMessage()),
				("If that is the cluster of another application, set 'processhub.cluster.name' for this one. Otherwise do "
						+ "one of these:%n%n")
					.formatted() + remedies("Hazelcast " + failure.getClusterVersion()),
				failure);
	}

	/**
	 * Return the list of remedies to suggest when the cluster runs a different minor
	 * version of Hazelcast.
	 */
	static String remedies(String version) {
		return """
				    - Keep this node at %s ('hazelcast.version' in the build) until the whole cluster is replaced.
				    - Stop all nodes of the cluster, and then start the new ones.
				    - Start the new nodes as a cluster of their own, with another cluster name \
				('processhub.cluster.name', unless the application configures Hazelcast itself), and stop the old \
				ones when it has taken over.""".formatted(version);
	}

}
