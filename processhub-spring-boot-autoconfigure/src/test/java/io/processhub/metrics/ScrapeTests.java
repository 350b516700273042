/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import com.hazelcast.core.HazelcastInstance;
import com.jayway.jsonpath.JsonPath;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.Yaml;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnMessage;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.autoconfigure.metrics.ProcessHubMetricsAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.core.ProcessHubs;
import io.processhub.process.HandoverAware;
import io.processhub.store.MessagePolicy;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoreCodec;
import io.processhub.test.InMemoryProcessStore;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for what Prometheus gets from a node that has lived through a few things, and for
 * the dashboard and the alerts that are made for it.
 */
class ScrapeTests {

	private static final Path DOCS = Path.of("..", "docs");

	private static final ProcessStore STORE = new InMemoryProcessStore();

	private static final int COUNT = 40;

	private static final List<String> PROPERTIES = List.of("spring.lifecycle.timeout-per-shutdown-phase=3s");

	private static ConfigurableApplicationContext context;

	private static Scrape scrape;

	@BeforeAll
	static void liveThroughAFewThings() {
		LoopbackCluster cluster = new LoopbackCluster();
		context = start(cluster, 0);
		ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
		List<ProcessSpec> specs = IntStream.range(0, COUNT)
			.mapToObj((i) -> ProcessSpec.of("counter-" + i, "counter"))
			.toList();
		hub.start(specs, StartOptions.defaults()).join();
		ConfigurableApplicationContext other = start(cluster, 1);
		await(() -> hub.localProcesses().size() < COUNT && !hub.isRebalancing());
		specs.forEach((spec) -> assertThat(hub.<Long>call(spec.id(), 1L).join()).isOne());
		String here = hub.localProcesses().iterator().next().id();
		hub.send(here, "crash");
		await(() -> hub.lookup(here).orElseThrow().instance().restarts() == 1);
		int moved = COUNT - hub.localProcesses().size();
		other.getBean(HazelcastInstance.class).getLifecycleService().terminate();
		await(() -> hub.localProcesses().size() == COUNT && !hub.isRebalancing());
		// A process is listed before its start has been counted
		await(() -> hasCountedFailoverOf(moved));
		scrape = scrape();
		other.close();
	}

	private static ConfigurableApplicationContext start(LoopbackCluster cluster, int index) {
		return cluster.start(index, PROPERTIES, Registry.class, ProcessHubMetricsAutoConfiguration.class,
				ProcessStoreAutoConfiguration.class, Counter.class, Mailer.class);
	}

	private static boolean hasCountedFailoverOf(int processes) {
		PrometheusMeterRegistry registry = context.getBean(PrometheusMeterRegistry.class);
		return registry.get("processhub.failover.duration").timer().count() > 0 && registry.get("processhub.starts")
			.tags("cause", "taken-over", "outcome", "started")
			.counter()
			.count() >= processes;
	}

	private static void await(Callable<Boolean> condition) {
		Awaitility.await().atMost(Duration.ofSeconds(20)).until(condition);
	}

	private static Scrape scrape() {
		return Scrape.of(context.getBean(PrometheusMeterRegistry.class).scrape());
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void whatHasHappenedIsCounted() {
		assertThat(sum("processhub_nodes")).isOne();
		assertThat(sum("processhub_quorum")).isOne();
		assertThat(sum("processhub_processes", "type", "counter", "role", "active", "state", "running"))
			.isEqualTo(COUNT);
		assertThat(sum("processhub_registry_processes", "state", "running")).isEqualTo(COUNT);
		assertThat(sum("processhub_starts_total", "cause", "requested", "outcome", "started")).isEqualTo(COUNT);
		double moved = sum("processhub_migrations_total", "outcome", "moved");
		assertThat(moved).isBetween(1.0, COUNT - 1.0);
		assertThat(sum("processhub_starts_total", "cause", "taken-over", "outcome", "started")).isEqualTo(moved);
		assertThat(sum("processhub_stops_total", "type", "counter", "reason", "migrated")).isEqualTo(moved);
		assertThat(sum("processhub_migration_duration_seconds_count")).isPositive();
		assertThat(sum("processhub_failover_duration_seconds_count")).isPositive();
		assertThat(sum("processhub_crashes_total", "type", "counter")).isOne();
		assertThat(sum("processhub_restarts_total", "type", "counter")).isOne();
		assertThat(sum("processhub_message_errors_total", "type", "counter")).isOne();
		assertThat(sum("processhub_calls_seconds_count", "place", "remote", "outcome", "answered")).isEqualTo(moved);
		assertThat(sum("processhub_messages_seconds_count", "type", "counter")).isEqualTo(COUNT - moved + 1);
		assertThat(sum("processhub_mailbox_wait_seconds_count", "type", "counter")).isPositive();
		assertThat(sum("processhub_synchronization_sent_bytes_total")).isPositive();
		assertThat(sum("processhub_method_messages_total", "type", "counter", "method", "Long"))
			.isEqualTo(COUNT - moved);
		assertThat(sum("processhub_method_failures_total", "method", "String", "outcome", "error")).isOne();
		assertThat(sum("processhub_method_duration_seconds", "method", "Long", "percentile", "99")).isPositive();
		assertThat(sum("processhub_memory_limit_bytes")).isEqualTo(Runtime.getRuntime().maxMemory() / 3);
		assertThat(sum("processhub_processes_memory_limit_bytes")).isEqualTo(Runtime.getRuntime().maxMemory() / 2);
		assertThat(sum("processhub_processes_memory_used_bytes")).isPositive();
	}

	private static double sum(String name, String... labels) {
		Map<String, String> wanted = new HashMap<>(Map.of("hub", "default"));
		for (int i = 0; i < labels.length; i += 2) {
			wanted.put(labels[i], labels[i + 1]);
		}
		return scrape.sum(name, wanted);
	}

	@Test
	void everyMeterIsThere() {
		Set<String> documented = MeterReferenceTests.allMeters()
			.map(DescribedMeter::getName)
			.collect(Collectors.toSet());
		assertThat(registry().getMeters()).extracting((meter) -> meter.getId().getName()).hasSameElementsAs(documented);
		assertThat(registry().getMeters()).allSatisfy((meter) -> {
			DescribedMeter documentation = MeterReferenceTests.allMeters()
				.filter((each) -> each.getName().equals(meter.getId().getName()))
				.findFirst()
				.orElseThrow();
			assertThat(meter.getId().getType()).isEqualTo(documentation.getType());
			assertThat(meter.getId().getDescription()).isEqualTo(documentation.description());
		});
	}

	@Test
	void alertsAskForWhatIsThere() throws IOException {
		Map<String, Object> alerts = new Yaml()
			.load(Files.readString(DOCS.resolve("prometheus/processhub-alerts.yml")));
		List<Map<String, Object>> rules = JsonPath.read(alerts, "$.groups[*].rules[*]");
		assertThat(rules).isNotEmpty().allSatisfy((rule) -> {
			assertThat(scrape.missing((String) rule.get("expr"))).isEmpty();
			assertThat(JsonPath.<String>read(rule, "$.annotations.summary")).isNotBlank();
			assertThat(JsonPath.<String>read(rule, "$.annotations.description")).isNotBlank();
		});
	}

	@Test
	void dashboardAsksForWhatIsThere() throws IOException {
		String dashboard = Files.readString(DOCS.resolve("grafana/processhub-dashboard.json"));
		List<String> expressions = new ArrayList<>(
				JsonPath.<List<String>>read(dashboard, "$.panels[*].targets[*].expr"));
		expressions.addAll(JsonPath.<List<String>>read(dashboard, "$.templating.list[*].definition"));
		assertThat(expressions).hasSizeGreaterThan(HubMeter.values().length)
			.allSatisfy((expression) -> assertThat(scrape.missing(expression)).isEmpty());
		assertThat(String.join(" ", expressions))
			.contains(MeterReferenceTests.allMeters().map((meter) -> meter.getName().replace('.', '_')).toList());
	}

	@Test
	void everyQueryOfAPanelSelectsOneJob() throws IOException {
		String dashboard = Files.readString(DOCS.resolve("grafana/processhub-dashboard.json"));
		assertThat(JsonPath.<List<Boolean>>read(dashboard, "$.templating.list[?(@.name == 'job')].multi"))
			.containsExactly(false);
		assertThat(JsonPath.<List<String>>read(dashboard, "$.panels[*].targets[*].expr")).isNotEmpty()
			.allSatisfy((expression) -> assertThat(expression)
				.doesNotContainPattern("processhub_\\w++(?!\\{job=\"\\$job\")"));
	}

	@Test
	void whatIsNotThereIsFound() {
		assertThat(scrape.missing("sum by (hub, node) (processhub_nodes{hub=~\"$hub\"}) + processhub_notes"))
			.containsExactly("node", "processhub_notes");
		assertThat(scrape.missing("processhub_starts_total{outcome=\"fail\", type=\"counter\"}")).hasSize(2);
	}

	@Test
	void metersGoWithTheHubAndComeBack() {
		ProcessHubs hubs = context.getBean(ProcessHubs.class);
		int count = registry().getMeters().size();
		hubs.stop("default");
		assertThat(registry().getMeters()).isEmpty();
		hubs.start("default");
		// The meters of a method appear with its first message
		ProcessHubOperations hub = hubs.primary();
		hub.start(ProcessSpec.of("again", "counter")).join().orThrow();
		hub.call("again", "fail").exceptionally((failure) -> null).join();
		hub.call("again", 1L).join();
		assertThat(registry().getMeters()).hasSize(count);
		assertThat(registry().get("processhub.nodes").gauge().value()).isOne();
	}

	private static MeterRegistry registry() {
		return context.getBean(MeterRegistry.class);
	}

	@Configuration(proxyBeanMethods = false)
	static class Registry {

		@Bean
		MessagePolicy messagePolicy(StoreCodec codec) {
			Duration second = Duration.ofSeconds(1);
			return new MessagePolicy(codec, 1, second, 1, second, second);
		}

		@Bean
		ProcessStore store() {
			return STORE;
		}

		@Bean
		PrometheusMeterRegistry registry() {
			return new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
		}

	}

	static class Mailer {

		@HubTask(name = "mail")
		void send(String text) {
		}

	}

	@HubProcess(value = "counter", durable = Durability.PERIODIC)
	static class Counter implements HandoverAware<Long> {

		private long value;

		@OnMessage
		long add(Long amount) {
			this.value += amount;
			return this.value;
		}

		@OnMessage
		void fail(String why) {
			throw new IllegalStateException(why);
		}

		@Override
		public Long handoverState() {
			return this.value;
		}

		@Override
		public void restoreState(Long state) {
			this.value = state;
		}

	}

}
