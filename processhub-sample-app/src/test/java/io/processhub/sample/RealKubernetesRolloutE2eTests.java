/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.http.HttpStatus;

import io.processhub.sample.kubernetes.Family;
import io.processhub.sample.kubernetes.KubernetesCluster;
import io.processhub.sample.kubernetes.Manual;
import io.processhub.sample.kubernetes.Pod;
import io.processhub.sample.kubernetes.Request;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the manifests of the manual, while Kubernetes replaces all pods under load.
 */
@Tag("extended")
@Tag("kubernetes")
@Tag("slow")
class RealKubernetesRolloutE2eTests {

	private static final int RATE = 2000;

	private static final int SIZE = InnerLoad.DEVICES + ServiceLoad.WEB_DEVICES;

	@RegisterExtension
	static final KubernetesCluster cluster = new KubernetesCluster("--feature-gates=PodTopologyLabelsAdmission=true",
			Family.IPV4);

	private final Orders orders = new Orders(cluster);

	@Test
	void plainDeploymentWithADatabaseKeepsItsProcessesInARollout() throws SQLException {
		// Only the pods can reach the server, because this JVM has a network of its own
		Server database = Server.createTcpServer("-tcpPort", "0", "-tcpAllowOthers", "-ifNotExists").start();
		try {
			this.orders.useDatabase("jdbc:h2:tcp://%s:%d/mem:orders;DB_CLOSE_DELAY=-1".formatted(Family.IPV4.gateway(),
					database.getPort()));
			cluster.apply(Manual.example("kind: Deployment"));
			this.orders.awaitReady(2);
			this.orders.awaitSeeing(2, 2);
			start("device", SIZE);
			rollOut("deployment", cluster.pods());
			awaitSettled();
			assertThat(cluster.allPods()).hasSize(4).allSatisfy((pod) -> {
				assertThat(pod.restarts()).isZero();
				assertThat(pod.log()).contains("store-quorum").doesNotContain("Separate clusters", "loopback address");
			});
			assertThat(this.orders.nodes())
				.allSatisfy((node) -> assertThat(node.get("/actuator/health").json().findPath("tls").asString())
					.isEqualTo("require"));
			assertThat(cluster.requests()).isEmpty();
		}
		finally {
			database.stop();
		}
	}

	@Test
	void statefulSetUsesTlsAndIsReadyOnlyWithAQuorum() {
		this.orders.useDnsWithTlsAndQuorum();
		cluster.apply(Manual.statefulSet(1));
		Orders.await()
			.untilAsserted(() -> assertThat(cluster.pods()).singleElement()
				.satisfies((pod) -> assertThat(pod.log()).contains("Started SampleApplication")));
		assertThat(this.orders.nodes().get(0).get("/readyz").status()).isEqualTo(503);
		this.orders.addNode();
		assertThat(cluster.pods()).allSatisfy((pod) -> assertThat(pod.exec("curl -s 127.0.0.1:8081/actuator/health"))
			.contains("\"tls\":\"require\""));
	}

	@Test
	void statefulSetIsReplacedWithoutAFailedCall() {
		this.orders.useDns(RollingRestart.PATIENCE);
		cluster.apply(Manual.statefulSet() + "---\n" + Orders.SERVICE);
		awaitThreeNodes();
		PodNode node = this.orders.nodes().get(0);
		assertThat(node.zones()).containsExactlyInAnyOrder("a", "b", "c");
		assertThat(node.post("/actuator/processhub/default/drain").status()).isEqualTo(404);
		assertThat(node.pod().exec("curl -s %s || echo $?".formatted(node.pod().uri(8081)))).as("refused")
			.isEqualTo("7\n");
		Orders.await()
			.untilAsserted(() -> assertThat(
					cluster.get("policy/v1", "poddisruptionbudgets/orders").at("/status/disruptionsAllowed").asInt())
				.isOne());
		replace("statefulset");
		assertThat(cluster.requests()).isEmpty();
	}

	@Test
	void deploymentWithAnExtraPodIsReplacedWithoutAFailedCall() {
		this.orders.useApi(RollingRestart.PATIENCE);
		cluster.apply(Manual.deployment("{rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}"));
		awaitThreeNodes();
		replace("deployment");
		assertThat(cluster.requests()).extracting(Request::right).containsOnly("list endpointslices");
	}

	private void awaitThreeNodes() {
		this.orders.awaitReady(3);
		this.orders.awaitSeeing(3, 3);
		Orders.await()
			.untilAsserted(() -> assertThat(cluster.endpoints("orders")).hasSize(3)
				.allMatch((endpoint) -> endpoint.at("/conditions/ready").asBoolean()));
	}

	private void replace(String kind) {
		List<Pod> old = cluster.pods();
		start(InnerLoad.PREFIX, InnerLoad.DEVICES);
		start(ServiceLoad.WEB_PREFIX, ServiceLoad.WEB_DEVICES);
		awaitSettled();
		try (ServiceLoad load = new ServiceLoad(cluster, this.orders, RATE)) {
			rollOut(kind, old);
			Orders.await().until(load::usesAllPods);
			awaitSettled();
			load.assertNoneFailed("Kubernetes " + kind);
		}
		assertThat(cluster.allPods()).hasSize(6).allMatch((pod) -> pod.restarts() == 0);
		assertThat(old).as("drained before SIGTERM")
			.allSatisfy((pod) -> assertThat(pod.log()).contains("processes: 0 moved to other nodes, 0 stopped"));
	}

	private void rollOut(String kind, List<Pod> old) {
		cluster.kubectl("set image %s/orders orders=%s:1.1".formatted(kind, Orders.IMAGE));
		Orders.await()
			.atMost(Duration.ofMinutes(5))
			.untilAsserted(() -> assertThat(cluster.pods()).hasSameSizeAs(old)
				.doesNotContainAnyElementsOf(old)
				.allMatch(Pod::isReady));
	}

	private void start(String prefix, int count) {
		this.orders.nodes()
			.get(0)
			.post("/api/devices?count=%d&prefix=%s".formatted(count, prefix))
			.expect(HttpStatus.CREATED);
	}

	private void awaitSettled() {
		Orders.await().untilAsserted(() -> new Side(this.orders.nodes()).assertSettled(SIZE));
	}

}
