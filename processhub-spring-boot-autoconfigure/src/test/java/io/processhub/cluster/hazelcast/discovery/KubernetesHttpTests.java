/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.discovery;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;

import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.testing.TestCa;
import io.processhub.testing.TestCa.Identity;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link KubernetesHttp} in a JVM that is configured with a proxy.
 */
class KubernetesHttpTests {

	private static final int FROM_API = 204;

	private static final int FROM_PROXY = 502;

	private static final InetSocketAddress ANY_PORT = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

	private static final Identity IDENTITY = new TestCa().issueForServer("localhost");

	private final Map<String, String> previousProperties = new HashMap<>();

	private HttpsServer api;

	private HttpServer proxy;

	@BeforeEach
	void start() throws IOException {
		this.api = HttpsServer.create(ANY_PORT, 0);
		this.api.setHttpsConfigurator(new HttpsConfigurator(IDENTITY.bundle().createSslContext()));
		serve(this.api, FROM_API);
		this.proxy = HttpServer.create(ANY_PORT, 0);
		serve(this.proxy, FROM_PROXY);
		for (String scheme : new String[] { "http", "https" }) {
			setProperty(scheme + ".proxyHost", "localhost");
			setProperty(scheme + ".proxyPort", port(this.proxy));
		}
		// By default, loopback addresses are exempt from the proxy
		setProperty("http.nonProxyHosts", "");
	}

	@AfterEach
	void stop() {
		Properties properties = System.getProperties();
		this.previousProperties.forEach((name, value) -> properties.compute(name, (key, current) -> value));
		this.api.stop(0);
		this.proxy.stop(0);
	}

	@Test
	void apiFromTheEnvironmentIsContactedWithoutTheProxy() {
		KubernetesHttp http = KubernetesHttp.create(null, environment("localhost", port(this.api)), "secret",
				IDENTITY.trusted());
		assertThat(http.url()).isEqualTo("https://localhost:" + port(this.api));
		assertThat(http.get("/api").status()).isEqualTo(FROM_API);
	}

	@Test
	void configuredUrlTakesPrecedenceAndUsesTheProxy() {
		String url = "http://localhost:" + port(this.api);
		KubernetesHttp http = KubernetesHttp.create(url, environment("localhost", port(this.api)), "secret", "");
		assertThat(http.get("/api").status()).isEqualTo(FROM_PROXY);
	}

	@ParameterizedTest
	@CsvSource({ "127.0.0.1, 6443, https://127.0.0.1:6443", "::1, 443, https://[::1]:443",
			"[::1], 443, https://[::1]:443", "localhost, , https://localhost",
			"'', 443, https://kubernetes.default.svc", ", , https://kubernetes.default.svc" })
	void urlIsDerivedFromTheEnvironment(String host, String port, String url) {
		assertThat(KubernetesHttp.create(null, environment(host, port), "secret", "").url()).isEqualTo(url);
	}

	private void setProperty(String name, String value) {
		this.previousProperties.put(name, System.setProperty(name, value));
	}

	private static Map<String, String> environment(String host, String port) {
		Map<String, String> environment = new HashMap<>();
		environment.put("KUBERNETES_SERVICE_HOST", host);
		environment.put("KUBERNETES_SERVICE_PORT", port);
		return environment;
	}

	private static void serve(HttpServer server, int status) {
		server.createContext("/", (exchange) -> {
			exchange.sendResponseHeaders(status, -1);
			exchange.close();
		});
		server.start();
	}

	private static String port(HttpServer server) {
		return String.valueOf(server.getAddress().getPort());
	}

}
