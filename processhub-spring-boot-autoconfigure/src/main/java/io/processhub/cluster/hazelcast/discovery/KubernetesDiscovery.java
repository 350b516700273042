/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.util.List;

import com.hazelcast.config.Config;
import com.hazelcast.config.KubernetesConfig;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Kubernetes;

/**
 * Configures the discovery of members in Kubernetes. Hazelcast's own Kubernetes discovery
 * stays disabled, because it waits for each unresponsive pod in turn, and finds no
 * members while the API is unavailable.
 */
public final class KubernetesDiscovery {

	private static final String PREFIX = "processhub.cluster.kubernetes.";

	private KubernetesDiscovery() {
	}

	/**
	 * Create a discovery that expects other pods to use the same port as this one.
	 * @param config the configuration of the member. The API settings are stored in its
	 * Kubernetes section, where an application can customize them
	 */
	public static OpenPortDiscovery create(Config config, ClusterSettings settings) {
		Kubernetes kubernetes = settings.kubernetes();
		if (kubernetes.serviceDns() != null) {
			return new OpenPortDiscovery(List.of(kubernetes.serviceDns()), settings.port(), 1, PREFIX + "service-dns");
		}
		KubernetesConfig api = config.getAdvancedNetworkConfig().getJoin().getKubernetesConfig();
		if (kubernetes.serviceName() != null) {
			api.setProperty("service-name", kubernetes.serviceName());
		}
		if (kubernetes.namespace() != null) {
			api.setProperty("namespace", kubernetes.namespace());
		}
		return new OpenPortDiscovery(
				new MemberHosts(List.of("pods"), settings.port(), 1, new KubernetesPods(new KubernetesAccess(api))),
				(kubernetes.serviceName() != null) ? PREFIX + "service-name" : null);
	}

	/**
	 * Disable Hazelcast's built-in Kubernetes discovery if ProcessHub's Kubernetes
	 * discovery is in use. A customizer of the application may have enabled the built-in
	 * one, and a member does not start with both. The other Kubernetes settings of that
	 * customizer still apply.
	 */
	public static void disableBuiltInDiscovery(Config config) {
		if (OpenPortDiscovery.of(config).stream().anyMatch(OpenPortDiscovery::usesKubernetes)) {
			config.getAdvancedNetworkConfig().getJoin().getKubernetesConfig().setEnabled(false);
		}
	}

}
