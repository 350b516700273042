/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.hazelcast;

import io.processhub.autoconfigure.bind.InvalidHubPropertyException;
import io.processhub.cluster.hazelcast.discovery.HazelcastClusterKubernetesException;

/**
 * Builds the advice for the user when members cannot be discovered through the Kubernetes
 * API.
 */
public final class KubernetesFailures {

	private static final String DNS = "set 'processhub.cluster.kubernetes.service-dns' to the DNS name of a headless "
			+ "service, which needs no permissions.";

	private KubernetesFailures() {
	}

	public static InvalidHubPropertyException explain(HazelcastClusterKubernetesException failure) {
		return new InvalidHubPropertyException("processhub.cluster.kubernetes", String.valueOf(failure.getMessage()),
				switch (failure.getReason()) {
					case NO_TOKEN -> "Mount the token of the service account into the pod "
							+ "('automountServiceAccountToken' must not be 'false'), or " + DNS
							+ " Outside of Kubernetes, use another 'processhub.cluster.discovery'.";
					case FORBIDDEN -> role(failure);
					case NO_SERVICE ->
						"Correct 'processhub.cluster.kubernetes.service-name' or 'namespace', or create the service.";
					case UNREACHABLE -> "Allow the pod to reach the API, or " + DNS;
				}, failure);
	}

	private static String role(HazelcastClusterKubernetesException failure) {
		return """
				Add a Role and a RoleBinding for the service account of the pod:

				    kubectl create role processhub --namespace=%1$s --verb=list \\
				        --resource=endpointslices.discovery.k8s.io
				    kubectl create rolebinding processhub --namespace=%1$s --role=processhub \\
				        --serviceaccount=%2$s

				Without 'processhub.cluster.kubernetes.service-name', the resource is 'pods'.
				Or %3$s""".formatted(failure.getNamespace(), failure.getServiceAccount(), DNS);
	}

}
