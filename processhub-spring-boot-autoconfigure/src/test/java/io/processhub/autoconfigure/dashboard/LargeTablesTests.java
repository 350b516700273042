/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.dashboard;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.assertj.core.api.SoftAssertions;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import io.processhub.ProcessHubOperations;
import io.processhub.StoredQuery;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.process.ProcessContext;
import io.processhub.testing.DatabaseServer;

/**
 * Measures the routes of the dashboard and the endpoint with the large tables of
 * {@code large-tables.sql}.
 */
@Tag("database")
@Tag("slow")
@Tag("extended")
class LargeTablesTests {

	/**
	 * Each line has a route, and a text that only its complete response contains.
	 */
	private static final String DASHBOARD = """
			load-report? IOException
			search-passivated?prefix=order-54321 order-543210
			search-passivated?prefix=missing [
			process-report?id=order-543210 passivated
			process-report?id=order-last Declined order-last
			process-report?id=order-waiting is paused
			process-report?id=missing absent
			open-requests?id=order-last Declined order-last
			stored-state?id=order-543210 paid
			process-journal?id=order-543210 Charge
			process-journal?id=order-1 Charge
			task-report? ship
			task-report?id=charge charge
			dead-letters? 100002
			dead-letters?error=order-last order-last
			list-messages?status=dead IOException
			list-messages?status=waiting is paused
			list-messages?status=stuck [
			list-messages?status=retrying [
			list-stored? order-1
			list-stored?prefix=order-54321 order-543210
			list-stored?prefix=missing [
			list-stored?tag=missing [
			list-reminders? [
			""";

	private static final String ENDPOINT = """
			diagnostics IOException
			inspect/order-last Declined order-last
			requests/order-waiting is paused
			journal/order-1 Charge
			journal/order-543210 Charge
			tasks ship
			dead-letters 100002
			messages?status=dead IOException
			stored?prefix=order-54321 order-543210
			stored/order-543210 paid
			failed-reminders [
			""";

	private final HttpClient client = HttpClient.newHttpClient();

	@Test
	void eachRouteReturnsItsResultFromLargeTables() {
		String url = System.getProperty("large-tables.url");
		if (url != null) {
			fillAndMeasure(url);
			return;
		}
		try (DatabaseServer server = DatabaseServer.postgresql()) {
			// As on most servers, the collation does not support prefix searches by index
			new JdbcTemplate(new DriverManagerDataSource(server.url()))
				.execute("CREATE DATABASE shop TEMPLATE template0 LOCALE_PROVIDER icu ICU_LOCALE 'en-US'");
			fillAndMeasure(server.url().replace("/postgres?", "/shop?"));
		}
	}

	private void fillAndMeasure(String url) {
		boolean empty;
		try (ConfigurableApplicationContext node = start(url)) {
			ProcessHubOperations hub = node.getBean(ProcessHubOperations.class);
			empty = hub.stored(StoredQuery.all()).join().items().isEmpty();
			if (empty) {
				hub.tasks("ship").pause().join();
				hub.call("order-paid", new Charge("order-paid")).join();
				placeDelayedOrders(node, "order-first", "order-queued");
			}
			// Load the classes. The caches of this node end with it
			routes().keySet().forEach((route) -> get(node, route));
		}
		if (empty) {
			new ResourceDatabasePopulator(new ClassPathResource("large-tables.sql", getClass()))
				.execute(new DriverManagerDataSource(url));
		}
		try (ConfigurableApplicationContext node = start(url)) {
			if (empty) {
				placeDelayedOrders(node, "order-last", "order-waiting");
			}
			SoftAssertions
				.assertSoftly((softly) -> routes().forEach((route, text) -> measure(softly, node, route, text)));
		}
	}

	private static ConfigurableApplicationContext start(String url) {
		return new SpringApplicationBuilder(Application.class).properties(new LoopbackCluster(1).properties(0))
			.properties("spring.main.web-application-type=servlet", "server.address=127.0.0.1", "server.port=0",
					"spring.mvc.servlet.load-on-startup=1", "spring.datasource.url=" + url,
					"processhub.store.type=jdbc", "processhub.store.jdbc.initialize-schema=always",
					"processhub.messages.retry.max-attempts=1", "processhub.hubs.default.call-timeout=30s",
					"processhub.dashboard.enabled=true", "processhub.show-states=true",
					"management.endpoints.web.exposure.include=processhub",
					"management.endpoint.processhub.access=read-only")
			.run();
	}

	private static void placeDelayedOrders(ConfigurableApplicationContext node, String declined, String queued) {
		ProcessHubOperations hub = node.getBean(ProcessHubOperations.class);
		hub.call(declined, new Charge(declined)).join();
		hub.call(queued, new Ship(queued)).join();
		JdbcTemplate jdbc = new JdbcTemplate(node.getBean(DataSource.class));
		Awaitility.await()
			.atMost(Duration.ofMinutes(1))
			.until(() -> jdbc
				.queryForList("SELECT ID FROM PROCESSHUB_MESSAGE WHERE PHASE = 0 AND PROCESS_ID NOT LIKE '%:ship:'"),
					List::isEmpty);
	}

	private static Map<String, String> routes() {
		Map<String, String> routes = new LinkedHashMap<>();
		Stream
			.concat(DASHBOARD.lines().map((line) -> "/processhub/" + line.replace("?", "?hub=default&")),
					ENDPOINT.lines().map((line) -> "/actuator/processhub/default/" + line))
			.map((line) -> line.split(" ", 2))
			.forEach((parts) -> routes.put(parts[0], parts[1]));
		return routes;
	}

	private void measure(SoftAssertions softly, ConfigurableApplicationContext node, String route, String text) {
		List<Long> millis = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			long start = System.nanoTime();
			HttpResponse<String> response = route.contains("dead-letters") ? getCompleteCount(node, route)
					: get(node, route);
			millis.add(Duration.ofNanos(System.nanoTime() - start).toMillis());
			softly.assertThat(response.statusCode()).as(route).isEqualTo(200);
			softly.assertThat(response.body()).as(route).contains(text);
		}
		System.out.printf("%20s ms  %s%n", millis, route);
	}

	/**
	 * Repeat a request whose count has stopped at its timeout, as it does on a busy
	 * machine.
	 */
	private HttpResponse<String> getCompleteCount(ConfigurableApplicationContext node, String route) {
		return Awaitility.await(route)
			.pollDelay(Duration.ZERO)
			.atMost(Duration.ofMinutes(1))
			.until(() -> get(node, route), (response) -> !response.body().contains("\"complete\":false"));
	}

	private HttpResponse<String> get(ConfigurableApplicationContext node, String route) {
		URI uri = URI.create("http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port") + route);
		return this.client.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString()).join();
	}

	record Charge(String order) {
	}

	record Ship(String order) {
	}

	@HubProcess(value = "order", onDemand = "order-*", durable = Durability.STORE, idle = "1m", journal = "365d")
	static class Order {

		@ProcessState
		private String status = "new";

		@OnMessage
		void charge(Charge charge, ProcessContext context) {
			context.request(charge);
		}

		@OnMessage
		void ship(Ship ship, ProcessContext context) {
			context.request(ship);
		}

		@OnReply
		void charged(Charge charge) {
			this.status = "paid";
		}

		@OnReply
		void shipped(Ship ship) {
			this.status = "shipped";
		}

	}

	static class Provider {

		@HubTask(name = "charge")
		void charge(Charge charge) throws IOException {
			if (!charge.order().equals("order-paid")) {
				throw new IOException("Declined " + charge.order());
			}
		}

		@HubTask(name = "ship")
		void ship(Ship ship) {
		}

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import({ Order.class, Provider.class })
	static class Application {

	}

}
