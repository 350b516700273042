/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import com.hazelcast.config.KubernetesConfig;
import com.sun.net.httpserver.HttpServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for what {@link KubernetesApi} asks for, and how it reads the answers.
 */
class KubernetesApiTests {

	private final List<String> requests = new CopyOnWriteArrayList<>();

	private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

	private volatile String answer = "{}";

	KubernetesApiTests() throws IOException {
		this.server.createContext("/", (exchange) -> {
			this.requests.add(exchange.getRequestURI().getPath() + "?" + exchange.getRequestURI().getQuery());
			exchange.sendResponseHeaders(200, 0);
			exchange.getResponseBody().write(this.answer.getBytes(StandardCharsets.UTF_8));
			exchange.close();
		});
		this.server.start();
	}

	@AfterEach
	void stop() {
		this.server.stop(0);
	}

	@ParameterizedTest
	@CsvSource({ "pod-label, /api/v1/namespaces/shop/pods",
			"service-label, /apis/discovery.k8s.io/v1/namespaces/shop/endpointslices" })
	void labelsInTheSettingsOfHazelcastSelectThePods(String setting, String path) {
		ask(Map.of(setting + "-name", "app,tier", setting + "-value", "orders,hub"));
		assertThat(this.requests).containsExactly(path + "?labelSelector=app=orders,tier=hub");
	}

	@Test
	void podHasAllItsAddressesAndNoneBeforeItRuns() {
		this.answer = """
				{"items":[{"status":{}},
				 {"metadata":{"labels":{"topology.kubernetes.io/zone":"a"}},
				  "status":{"podIP":"10.0.0.2","podIPs":[{"ip":"10.0.0.2"},{"ip":"fd00::2"}]}}]}""";
		assertThat(ask(Map.of())).containsExactly(new KubernetesApi.Pod("10.0.0.2", "a"),
				new KubernetesApi.Pod("fd00::2", "a"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "<html>", "{\"items\":[", "{\"items\":[1]}" })
	void answerThatCannotBeReadIsNotTakenForAnEmptyOne(String answer) {
		this.answer = answer;
		assertThatExceptionOfType(HazelcastClusterKubernetesException.class).isThrownBy(() -> ask(Map.of()))
			.withMessageContaining("cannot be read");
	}

	private List<KubernetesApi.Pod> ask(Map<String, String> settings) {
		KubernetesConfig config = new KubernetesConfig().setProperty("namespace", "shop")
			.setProperty("kubernetes-master", "http://127.0.0.1:" + this.server.getAddress().getPort())
			.setProperty("api-token", "secret")
			.setProperty("ca-certificate", "");
		settings.forEach(config::setProperty);
		return new KubernetesAccess(config).lookUpPodsOnce();
	}

}
