/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import org.springframework.http.HttpStatus;

import io.processhub.sample.kubernetes.Family;
import io.processhub.sample.kubernetes.KubernetesCluster;
import io.processhub.sample.kubernetes.Manual;
import io.processhub.sample.kubernetes.Pod;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for nodes that ask the API server for each other.
 */
@Tag("kubernetes")
@Tag("slow")
@Tag("extended")
class RealKubernetesApiE2eTests {

	private static final String FAST = "--processhub.cluster.failure-detection.preset=fast";

	private static final Pattern COMMAND = Pattern.compile("kubectl ((?:.*\\\\\n)*.*)");

	private static final int SILENT_PODS = 198;

	@RegisterExtension
	static final KubernetesCluster cluster = new KubernetesCluster("", Family.IPV4);

	private final Orders orders = new Orders(cluster);

	@Test
	void nodeWithoutRightsSaysWhichItNeeds() {
		this.orders.useApiWithoutRights();
		cluster.apply(Manual.statefulSet(1) + "---\n" + Orders.SERVICE);
		Orders.await().until(() -> cluster.pods().get(0).restarts() > 0);
		assertThat(COMMAND.matcher(cluster.pods().get(0).log()).results().map((match) -> match.group(1)).distinct())
			.hasSize(2)
			.allSatisfy(cluster::kubectl);
		assertThat(this.orders.awaitReady(1).get(0).zones()).singleElement().isIn("a", "b", "c");
		String rights = "auth can-i --list --as=system:serviceaccount:shop:default";
		String granted = cluster.kubectl(rights);
		cluster.kubectl("delete roles,rolebindings --all");
		cluster.apply(Manual.example("kind: Role"));
		assertThat(cluster.kubectl(rights)).as("the rights of the manual").isEqualTo(granted);
	}

	@Test
	void podThatIsNotReadyIsFoundAmongTwoHundred() {
		cluster.apply("""
				apiVersion: apps/v1
				kind: ReplicaSet
				metadata: {name: silent}
				spec:
				  replicas: %d
				  selector: {matchLabels: {silent: "true"}}
				  template:
				    metadata: {labels: {app: orders, silent: "true"}}
				    spec: {containers: [{name: silent, image: silent, ports: [{name: http, containerPort: 8080}]}]}
				""".formatted(SILENT_PODS));
		Orders.await()
			.untilAsserted(
					() -> assertThat(cluster.get("apps/v1", "replicasets/silent").at("/status/readyReplicas").asInt())
						.isEqualTo(SILENT_PODS));
		String quorum = "--processhub.hubs.default.partition-tolerance.";
		String[] args = { quorum + "strategy=static-quorum", quorum + "quorum-size=2",
				quorum + "startup-confirm=true" };
		this.orders.useApi(args);
		cluster.apply(Manual.statefulSet(1));
		this.orders.awaitSeeing(1, 1);
		this.orders.nodes().get(0).get("/readyz").expect(HttpStatus.SERVICE_UNAVAILABLE);
		assertThat(this.orders.addNode()).contains("has found another node");
		this.orders.useDns(args);
		assertThat(this.orders.addNode()).contains("has found 2 other nodes");
		assertThat(cluster.allPods()).allMatch((pod) -> pod.restarts() == 0);
	}

	@Test
	void splitHealsAndRestartWaitsWhileTheApiIsAway() {
		this.orders.useApi(FAST);
		cluster.apply(Manual.statefulSet(2));
		Pod second = this.orders.awaitReady(2).get(1).pod();
		this.orders.awaitSeeing(2, 2);
		cluster.withoutApi(() -> {
			second.plug(false);
			Orders.await().untilAsserted(() -> assertThat(this.orders.nodes()).allMatch(PodNode::isAlone));
			second.plug(true);
			this.orders.awaitSeeing(2, 2);
			second.kill();
			Orders.await().until(() -> second.log().contains("Allow the pod to reach the API"));
		});
		this.orders.awaitSeeing(2, 2);
	}

	@Test
	void nodesFindEachOtherWithRenewedTokens() {
		this.orders.useApi(FAST);
		select("nothing");
		cluster.apply(Manual.statefulSet(2));
		this.orders.awaitReady(2);
		this.orders.awaitSeeing(2, 1);
		// Makes the tokens invalid, which takes ten minutes at least by their age
		cluster.kubectl("delete serviceaccount default");
		Orders.await()
			.untilAsserted(() -> assertThat(cluster.pods()).allMatch((pod) -> pod.log().contains("HTTP status 401")));
		select("orders");
		cluster.pods().forEach(Pod::renewToken);
		this.orders.awaitSeeing(2, 2);
	}

	@Test
	void podThatStartsWhileTheApiIsBusyWaitsAndJoins() {
		this.orders.useApi(FAST);
		cluster.apply(Manual.statefulSet(1));
		this.orders.awaitReady(1);
		cluster.withBusyApi(() -> {
			cluster.kubectl("scale statefulset orders --replicas=2");
			Orders.await()
				.untilAsserted(() -> assertThat(cluster.requests())
					.filteredOn((request) -> request.pod().equals("orders-1") && request.status() == 429)
					.hasSizeGreaterThan(1));
		});
		Pod second = this.orders.awaitReady(2).get(1).pod();
		assertThat(second.log()).contains("has found another node");
		assertThat(second.restarts()).isZero();
	}

	private void select(String app) {
		cluster.kubectl("set selector service orders app=" + app);
	}

}
