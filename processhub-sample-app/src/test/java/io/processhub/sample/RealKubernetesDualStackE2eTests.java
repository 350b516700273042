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
 * Tests for nodes in a cluster whose pods have IPv6 first, which Java does not prefer,
 * and IPv4.
 */
@Tag("extended")
@Tag("kubernetes")
@Tag("slow")
class RealKubernetesDualStackE2eTests {

	@RegisterExtension
	static final KubernetesCluster cluster = new KubernetesCluster("", Family.IPV6, Family.IPV4);

	private final Orders orders = new Orders(cluster);

	@Test
	void nodesMeetAtTheirPrimaryAddresses() {
		this.orders.useApi();
		cluster.apply(Manual.statefulSet(1));
		this.orders.awaitReady(1);
		assertThat(cluster.endpoints("orders")).as("one of each kind").hasSize(2);
		assertThat(this.orders.addNode()).contains("has found another node at fd00:244:");
		this.orders.useDns();
		assertThat(this.orders.addNode()).contains("has found 2 other nodes, at fd00:244:");
		cluster.apply(
				Manual.example("kind: Role").replace("[discovery.k8s.io]", "['']").replace("endpointslices", "pods"));
		this.orders.useApiWithoutRights("--processhub.cluster.kubernetes.service-name=");
		assertThat(this.orders.addNode()).as("among all pods").contains("has found 3 other nodes, at fd00:244:");
	}

}
