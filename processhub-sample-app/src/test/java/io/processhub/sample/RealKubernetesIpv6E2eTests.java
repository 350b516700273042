/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import io.processhub.sample.kubernetes.Family;
import io.processhub.sample.kubernetes.KubernetesCluster;
import io.processhub.sample.kubernetes.Manual;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for nodes in a cluster that has no IPv4.
 */
@Tag("extended")
@Tag("kubernetes")
@Tag("slow")
class RealKubernetesIpv6E2eTests {

	@RegisterExtension
	static final KubernetesCluster cluster = new KubernetesCluster("", Family.IPV6);

	private final Orders orders = new Orders(cluster);

	@Test
	void nodesAreFoundByDnsAndByTheApi() {
		this.orders.useDns();
		cluster.apply(Manual.statefulSet(1));
		this.orders.awaitReady(1);
		assertThat(this.orders.addNode()).contains("has found another node at fd00:244:");
		this.orders.useApi();
		assertThat(this.orders.addNode()).contains("has found 2 other nodes, at fd00:244:");
	}

}
