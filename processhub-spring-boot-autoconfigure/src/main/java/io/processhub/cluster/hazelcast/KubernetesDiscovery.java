/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.List;

import com.hazelcast.config.Config;
import com.hazelcast.config.KubernetesConfig;

import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.ClusterSettings.Kubernetes;

/**
 * Sets up how members find each other in Kubernetes. Hazelcast's own discovery stays off:
 * it waits for each pod that does not answer, one after the other, and finds nobody while
 * the API is away.
 */
final class KubernetesDiscovery {

	private static final String PREFIX = "processhub.cluster.kubernetes.";

	private KubernetesDiscovery() {
	}

	/**
	 * Return a discovery that looks for pods at the port of this one.
	 * @param config the configuration of the member, which gets the settings for the API
	 * where an application can add to them
	 * @param settings the settings
	 */
	static OpenPortDiscovery create(Config config, ClusterSettings settings) {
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
	 * Turn Hazelcast's discovery off again if a customizer has turned it on with its
	 * settings. These count all the same, and a member refuses to start with both.
	 */
	static void keepAlone(Config config) {
		if (OpenPortDiscovery.of(config).stream().anyMatch(OpenPortDiscovery::asksKubernetes)) {
			config.getAdvancedNetworkConfig().getJoin().getKubernetesConfig().setEnabled(false);
		}
	}

}
