/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.dashboard;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;

import io.processhub.test.AutoConfigureTestProcessHub;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a dashboard that has the same path as the Actuator endpoint.
 */
@Tag("integration")
@SpringBootTest(classes = DashboardBesideEndpointTests.Application.class, webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "spring.main.web-application-type=servlet", "processhub.dashboard.enabled=true",
				"management.endpoints.web.base-path=/", "management.endpoints.web.exposure.include=processhub" })
@AutoConfigureTestProcessHub
class DashboardBesideEndpointTests {

	@Value("${local.server.port}")
	private int port;

	@ParameterizedTest
	@CsvSource({ "/processhub, */*, text/html, ProcessHub", "/processhub/, */*, text/html, ProcessHub",
			"/processhub/dashboard.js, */*, text/javascript, import",
			"/processhub/hubs, */*, application/json, default", "/processhub, application/json, json, alive",
			"/processhub/default, */*, json, strategies", "/processhub/default/nodes, */*, json, nodes",
			"/processhub/default/processes, */*, json, total" })
	void bothWork(String path, String accept, String type, String text) throws Exception {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + this.port + path))
			.header("Accept", accept)
			.build();
		HttpResponse<String> response = HttpClient.newHttpClient().send(request, BodyHandlers.ofString());
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(response.headers().firstValue("Content-Type").orElse("")).contains(type);
		assertThat(response.body()).contains(text);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Application {

	}

}
