/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Provides the pods to search for members, as reported by the Kubernetes API. If a lookup
 * fails, the last known pods are used, because members must be able to find each other
 * after a network partition even if the API is unavailable, throttles requests or rejects
 * the token. Thread-safe.
 */
final class KubernetesPods implements MemberHosts.NameService {

	private static final Log logger = LogFactory.getLog(KubernetesPods.class);

	private final KubernetesAccess access;

	private List<KubernetesApi.Pod> known = List.of();

	private boolean failing;

	KubernetesPods(KubernetesAccess access) {
		this.access = access;
	}

	@Override
	public synchronized void check() {
		this.known = this.access.check();
	}

	@Override
	public InetAddress[] resolve(String name) throws UnknownHostException {
		List<InetAddress> addresses = new ArrayList<>();
		for (KubernetesApi.Pod pod : refresh()) {
			addresses.addAll(List.of(InetAddress.getAllByName(pod.host())));
		}
		return addresses.toArray(InetAddress[]::new);
	}

	private synchronized List<KubernetesApi.Pod> refresh() {
		try {
			this.known = this.access.lookUpPodsOnce();
			if (this.failing) {
				logger.info("The Kubernetes API returns the pods of the cluster again");
			}
			this.failing = false;
		}
		catch (HazelcastClusterKubernetesException ex) {
			if (!this.failing) {
				logger.warn(ex.getMessage() + " Meanwhile, the last known pods are searched for nodes");
			}
			this.failing = true;
		}
		return this.known;
	}

	@Override
	public synchronized @Nullable String zoneOf(InetAddress address) throws UnknownHostException {
		for (KubernetesApi.Pod pod : this.known) {
			if (pod.zone() != null && InetAddress.getByName(pod.host()).equals(address)) {
				return pod.zone();
			}
		}
		return null;
	}

}
