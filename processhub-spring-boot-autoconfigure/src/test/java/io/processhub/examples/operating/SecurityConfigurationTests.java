/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.operating;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpHeaders;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetailsService;
import org.springframework.test.annotation.DirtiesContext;

import io.processhub.test.AutoConfigureTestProcessHub;
import io.processhub.test.TestTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link SecurityConfiguration} on a real server.
 */
@Tag("integration")
@SpringBootTest(classes = { SecurityConfiguration.class, SecurityConfigurationTests.Application.class },
		webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "spring.config.import=classpath:io/processhub/examples/operating/web.yml",
				"server.address=127.0.0.1", "server.shutdown=immediate", "processhub.node-name=node-1",
				"management.endpoint.health.probes.add-additional-paths=true" })
@AutoConfigureTestProcessHub(time = TestTime.SYSTEM)
@DirtiesContext
class SecurityConfigurationTests {

	private static final HttpClient client = HttpClient.newHttpClient();

	@Value("${local.server.port}")
	private int port;

	@ParameterizedTest
	@ValueSource(strings = { "/livez", "/readyz", "/actuator/health/readiness" })
	void probesNeedNoLogin(String path) throws Exception {
		assertThat(status(get(path))).isEqualTo(200);
	}

	@ParameterizedTest
	@ValueSource(strings = { "/actuator/processhub", "/actuator/processhub/default/nodes", "/processhub",
			"/processhub/hubs" })
	void onlyOperatorsMayRead(String path) throws Exception {
		assertThat(status(get(path))).isEqualTo(401);
		assertThat(status(get(path), "CUSTOMER")).isEqualTo(403);
		assertThat(status(get(path), "OPERATOR")).isEqualTo(200);
	}

	@ParameterizedTest
	@CsvSource({ "/actuator/processhub/default/rebalance, 204", "/processhub/undrain?hub=default&node=node-1, 200" })
	void onlyOperatorsWithTheHeaderMayWrite(String path, int success) throws Exception {
		assertThat(status(post(path), "OPERATOR")).isEqualTo(403);
		assertThat(status(post(path).header("X-ProcessHub", "true"))).isEqualTo(401);
		assertThat(status(post(path).header("X-ProcessHub", "true"), "CUSTOMER")).isEqualTo(403);
		assertThat(status(post(path).header("X-ProcessHub", "true"), "OPERATOR")).isEqualTo(success);
	}

	private HttpRequest.Builder get(String path) {
		return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + path));
	}

	private HttpRequest.Builder post(String path) {
		return get(path).POST(BodyPublishers.noBody());
	}

	private static int status(HttpRequest.Builder request, String role) throws Exception {
		String credentials = HttpHeaders.encodeBasicAuth(role, "password", null);
		return status(request.header(HttpHeaders.AUTHORIZATION, "Basic " + credentials));
	}

	private static int status(HttpRequest.Builder request) throws Exception {
		return client.send(request.build(), BodyHandlers.discarding()).statusCode();
	}

	@EnableAutoConfiguration
	static class Application {

		@Bean
		UserDetailsService usersNamedAfterTheirRole() {
			return (name) -> User.withUsername(name).password("{noop}password").roles(name).build();
		}

	}

}
