/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.dashboard;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import com.jayway.jsonpath.JsonPath;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.context.SpringBootTest.WebEnvironment;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.http.HttpHeaders;
import org.springframework.security.authentication.ReactiveAuthenticationManager;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.config.Customizer;
import org.springframework.security.config.annotation.web.reactive.EnableWebFluxSecurity;
import org.springframework.security.config.web.server.ServerHttpSecurity;
import org.springframework.security.web.server.SecurityWebFilterChain;
import org.springframework.security.web.server.csrf.CsrfWebFilter;
import org.springframework.security.web.server.util.matcher.AndServerWebExchangeMatcher;
import org.springframework.security.web.server.util.matcher.NegatedServerWebExchangeMatcher;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.util.Assert;

import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.annotation.ErrorPolicy;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.dashboard.DashboardExchangeMatcher;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the dashboard and the diagnostics of the Actuator endpoint in a WebFlux
 * application, where both have the same path.
 */
@Tag("integration")
@SpringBootTest(classes = ReactiveDashboardTests.Application.class, webEnvironment = WebEnvironment.RANDOM_PORT,
		properties = { "spring.main.web-application-type=reactive", "processhub.dashboard.enabled=true",
				"processhub.dashboard.read-only=false", "management.endpoints.web.base-path=/",
				"management.endpoints.web.exposure.include=processhub,metrics",
				"management.endpoint.processhub.access=unrestricted", "processhub.cluster.discovery=none",
				"processhub.store.type=jdbc", "processhub.messages.retry.max-attempts=1" })
@DirtiesContext
class ReactiveDashboardTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(60);

	private static volatile boolean failing = true;

	private final HttpClient client = HttpClient.newHttpClient();

	@Value("${local.server.port}")
	private int port;

	@Autowired
	private ProcessHubOperations hub;

	@DynamicPropertySource
	static void port(DynamicPropertyRegistry properties) {
		int free = FreePorts.next();
		properties.add("processhub.cluster.port", () -> free);
	}

	@ParameterizedTest
	@CsvSource({ "/processhub, */*, text/html, <base href=\"processhub/\">",
			"/processhub/, */*, text/html, <base href=\"./\">", "/processhub/overview.js, */*, text/javascript, import",
			"/processhub/hubs, */*, application/json, default",
			"/processhub/load-report?hub=default, */*, application/json, problems",
			"/processhub, application/json, json, alive", "/processhub/default/nodes, */*, json, nodes",
			"/processhub/default/diagnostics, */*, json, workerThreads" })
	void pageAndEndpointBothWork(String path, String accept, String type, String text) throws Exception {
		HttpResponse<String> response = send(request(path).header("Accept", accept));
		assertThat(response.statusCode()).isEqualTo(200);
		assertThat(response.headers().firstValue("Content-Type").orElse("")).contains(type);
		assertThat(response.body()).contains(text);
	}

	@ParameterizedTest
	@ValueSource(strings = { "/processhub", "/processhub/", "/processhub/load-report?hub=default",
			"/processhub/events?hub=default", "/processhub/default/diagnostics" })
	void springSecurityProtectsThePage(String path) throws Exception {
		assertThat(send(anonymousRequest(path)).statusCode()).isEqualTo(401);
		assertThat(send(request(path, "CUSTOMER")).statusCode()).isEqualTo(403);
	}

	@Test
	void otherSitesCannotUseThePage() throws Exception {
		assertThat(send(request("/processhub/")).headers().firstValue("Content-Security-Policy")).isPresent();
		assertThat(send(request("/processhub/drain?hub=default").POST(BodyPublishers.noBody())).statusCode())
			.isEqualTo(403);
	}

	@Test
	void changesAreStreamed() throws Exception {
		try (Stream<String> lines = this.client
			.send(request("/processhub/events?hub=default").build(), BodyHandlers.ofLines())
			.body()) {
			Iterator<String> events = lines.filter((line) -> line.startsWith("data: {")).iterator();
			assertThat(events.next()).contains("\"nodes\"");
			this.hub.start(ProcessSpec.of("invoice-streamed", "invoice")).join().orThrow();
			assertThat(events.next()).contains("\"cells\"");
		}
	}

	@Test
	void deadMessagesAreGroupedByErrorAndRetriedTogether() throws Exception {
		List<CompletableFuture<Void>> sent = new ArrayList<>();
		for (int i = 0; i < 130; i++) {
			sent.add(this.hub.send("invoice-" + i % 7, new Charge(i, i >= 120), SendOptions.durable()));
		}
		sent.add(this.hub.send("missing", new Charge(0, false), SendOptions.durable()));
		sent.forEach(CompletableFuture::join);
		await().atMost(TIMEOUT)
			.until(() -> this.hub.messages(MessageQuery.of(MessageStatus.FAILED).withLimit(200))
				.join()
				.items()
				.size() == 130);
		// Also discards the last count
		assertThat(retryByEndpoint("{\"status\": \"dead\", \"message\": \"other\", \"exception\": \"other\"}").body())
			.isEqualTo("{\"retried\":0}");
		assertThat(groups()).containsExactly("120 dead java.lang.IllegalStateException",
				"10 dead java.lang.IllegalArgumentException", "1 stuck ");
		assertThat(send(request("/metrics/processhub.durable.backlog?tag=status:dead")).body())
			.contains("\"value\":130.0");
		assertThat(send(request("/metrics/processhub.method.failures?tag=outcome:error")).body())
			.contains("\"value\":130.0", "ReactiveDashboardTests.Charge");
		failing = false;
		assertThat(
				send(request("/processhub/retry-messages?hub=default&status=dead&message=ReactiveDashboardTests.Charge"
						+ "&exception=java.lang.IllegalStateException")
					.header("X-ProcessHub", "dashboard")
					.POST(BodyPublishers.noBody())).body())
			.isEqualTo("120 messages are delivered again.");
		assertThat(groups()).filteredOn((group) -> group.contains("dead"))
			.containsExactly("10 dead java.lang.IllegalArgumentException");
		assertThat(retryByEndpoint(
				"""
						{"status": "dead", "message": "ReactiveDashboardTests.Charge", "exception": "java.lang.IllegalArgumentException"}""")
			.body()).isEqualTo("{\"retried\":10}");
		await().atMost(TIMEOUT)
			.untilAsserted(
					() -> assertThat(send(request("/metrics/processhub.durable.messages?tag=outcome:handled")).body())
						.contains("\"value\":130.0"));
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "{}", "{\"status\": \"stuck\", \"message\": \"a\", \"exception\": \"b\"}", "{\"id\": 17}" })
	void retryNeedsAGroup(String body) throws Exception {
		HttpResponse<String> response = retryByEndpoint(body);
		assertThat(response.statusCode()).isEqualTo(400);
		assertThat(response.body()).contains("'status'", "'exception'");
	}

	private List<String> groups() throws Exception {
		return JsonPath
			.<List<Map<String, Object>>>read(send(request("/processhub/default/diagnostics")).body(),
					"$.messages.groups")
			.stream()
			.map((group) -> group.get("count") + " " + group.get("status") + " " + group.get("exception"))
			.toList();
	}

	private HttpResponse<String> retryByEndpoint(String body) throws Exception {
		return send(request("/processhub/default/retry-messages").header("Content-Type", "application/json")
			.POST(BodyPublishers.ofString(body)));
	}

	private HttpRequest.Builder request(String path) {
		return request(path, "OPERATOR");
	}

	private HttpRequest.Builder request(String path, String user) {
		return anonymousRequest(path).header("Authorization", "Basic " + HttpHeaders.encodeBasicAuth(user, "", null));
	}

	private HttpRequest.Builder anonymousRequest(String path) {
		return HttpRequest.newBuilder(URI.create("http://localhost:" + this.port + path));
	}

	private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
		return this.client.send(request.build(), BodyHandlers.ofString());
	}

	record Charge(int number, boolean invalid) {

	}

	@HubProcess(value = "invoice", onDemand = "invoice-*", onError = ErrorPolicy.CONTINUE)
	static class Invoice {

		@OnMessage
		void charge(Charge charge) {
			Assert.isTrue(!failing || !charge.invalid(), "Charge " + charge.number() + " is not valid");
			Assert.state(!failing, "The provider has refused charge " + charge.number());
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableWebFluxSecurity
	@Import(Invoice.class)
	static class Application {

		@Bean
		SecurityWebFilterChain security(ServerHttpSecurity http) {
			return http
				.authorizeExchange((exchanges) -> exchanges.matchers(new DashboardExchangeMatcher())
					.hasRole("OPERATOR")
					.anyExchange()
					.authenticated())
				.csrf((csrf) -> csrf
					.requireCsrfProtectionMatcher(new AndServerWebExchangeMatcher(CsrfWebFilter.DEFAULT_CSRF_MATCHER,
							new NegatedServerWebExchangeMatcher(new DashboardExchangeMatcher()))))
				.httpBasic(Customizer.withDefaults())
				.build();
		}

		@Bean
		ReactiveAuthenticationManager usersWhoseNameIsTheirRole() {
			return (user) -> Mono.just(new TestingAuthenticationToken(user.getName(), "", "ROLE_" + user.getName()));
		}

	}

}
