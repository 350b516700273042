/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.actuate.endpoint;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.MediaType;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.client.RestClient;

import io.processhub.HubProcessSupervisor;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.test.AutoConfigureTestProcessHub;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the parts of the endpoint and of the health report that come from the
 * {@link HubProcessSupervisor}.
 */
@Tag("integration")
@SpringBootTest(classes = SupervisorEndpointTests.Application.class, webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "spring.main.web-application-type=servlet", "management.endpoints.web.exposure.include=*",
				"management.endpoint.processhub.access=unrestricted",
				"management.endpoint.health.show-details=always" })
@AutoConfigureTestProcessHub
class SupervisorEndpointTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	private RestClient client;

	@BeforeEach
	void start(@Value("${local.server.port}") int port) {
		this.client = RestClient.create("http://localhost:" + port + "/actuator");
		this.hub.start(ProcessSpec.of("a", "fragile"), ProcessSpec.of("b", "fragile")).join().orThrow();
	}

	@Test
	void crashIsShownWithItsFailure(@Autowired ManualTime time) {
		this.hub.send("a", "broken");
		this.tester.awaitQuiet();
		time.advance(Duration.ofSeconds(1));
		assertThat(this.<List<String>>read("/processhub/default", "$.crashed[*].id")).containsExactly("a");
		assertThat(this.<Map<String, Object>>read("/processhub/default/processes/a", "$.local.lastFailure"))
			.containsEntry("exception", IllegalStateException.class.getName())
			.containsEntry("message", "broken")
			.containsKey("time");
		assertThat(this.<Map<String, Object>>read("/health/processHub/default", "$.details"))
			.containsEntry("localProcesses", 2)
			.containsEntry("crashed", Map.of("RUNNING", 1));
	}

	@Test
	void restartReplacesTheBean() {
		Fragile before = this.tester.process("a", Fragile.class);
		restart(Map.of("id", "a"));
		assertThat(this.tester.process("a", Fragile.class)).isNotSameAs(before);
		assertThat(this.<String>read("/processhub/default/processes/a", "$.local.status")).isEqualTo("RUNNING");
	}

	@Test
	void restartNeedsTheIdOfAnExistingProcess() {
		assertThatExceptionOfType(HttpClientErrorException.NotFound.class).isThrownBy(() -> restart(Map.of("id", "x")))
			.withMessageContaining("'x'");
		assertThatExceptionOfType(HttpClientErrorException.BadRequest.class).isThrownBy(() -> restart(Map.of()))
			.withMessageContaining("'id'");
	}

	private <T> T read(String uri, String path) {
		return JsonPath.read(this.client.get().uri(uri).retrieve().body(String.class), path);
	}

	private void restart(Map<String, String> body) {
		this.client.post()
			.uri("/processhub/default/restart")
			.contentType(MediaType.APPLICATION_JSON)
			.body(body)
			.retrieve()
			.toBodilessEntity();
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Fragile.class)
	static class Application {

	}

	@HubProcess(value = "fragile", durable = Durability.NONE)
	static class Fragile {

		@OnMessage
		void crash(String message) {
			throw new IllegalStateException(message);
		}

	}

}
