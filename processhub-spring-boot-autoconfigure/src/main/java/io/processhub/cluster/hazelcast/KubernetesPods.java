/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * The pods on which members are looked for, as the API of Kubernetes tells them. While it
 * does not, they are the ones that it told last: members must find each other after a
 * split also when the API is away, busy or refuses the token. Thread-safe.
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
			this.known = this.access.askOnce();
			if (this.failing) {
				logger.info("The Kubernetes API tells the pods of the cluster again");
			}
			this.failing = false;
		}
		catch (HazelcastClusterKubernetesException ex) {
			if (!this.failing) {
				logger.warn(ex.getMessage() + " Meanwhile, nodes are looked for in the pods that it told last");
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
