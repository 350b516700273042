/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.ProcessHubProperties;
import io.processhub.autoconfigure.ProcessHubProperties.AcceptProcesses;
import io.processhub.autoconfigure.bind.ValueBindHandler;
import io.processhub.cluster.ClusterSettings.Detection;
import io.processhub.cluster.ClusterSettings.FailureDetection;
import io.processhub.core.ProcessHubs;
import io.processhub.examples.ConfiguredPoller.PollerSettings;
import io.processhub.examples.ConfiguredPoller.Retry;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What docs/operate/configuration.md says and shows, in applications that run.
 */
@Tag("integration")
class ConfigurationExamplesTests {

	private static final Path GUIDE = Path.of("..", "docs", "operate/configuration.md");

	private static final Pattern YAML = Pattern.compile("(?s)```yaml\n(.*?)```");

	@TempDir
	private Path directory;

	@Test
	void firstConfigurationIsAsTheGuideHasIt() throws IOException {
		ProcessHubProperties properties = properties(example(0), Map.of());
		assertThat(properties.cluster().name()).isEqualTo("orders");
		assertThat(properties.cluster().members()).containsExactly("10.0.0.11", "10.0.0.12", "10.0.0.13");
		assertThat(properties.hubs()).containsOnlyKeys("orders", "devices");
		assertThat(properties.hubs().get("orders").callTimeout()).hasSeconds(2);
		assertThat(properties.hubs().get("orders").partitionTolerance().quorumSize()).isEqualTo(2);
		assertThat(properties.hubs().get("devices").callTimeout()).hasSeconds(30);
	}

	@ParameterizedTest
	@EnumSource(FailureDetection.class)
	void presetsHaveTheValuesOfTheGuide(FailureDetection preset) throws IOException {
		Detection detection = Detection.of(preset);
		assertThat(valueInTable("heartbeat-interval", preset)).isEqualTo(detection.heartbeatInterval());
		assertThat(valueInTable("max-no-heartbeat", preset)).isEqualTo(detection.maxNoHeartbeat());
		assertThat(valueInTable("merge-first-run-delay", preset)).isEqualTo(detection.mergeFirstRunDelay());
		assertThat(valueInTable("merge-next-run-delay", preset)).isEqualTo(detection.mergeNextRunDelay());
	}

	@Test
	void processesThatAreAlwaysThere() throws IOException {
		try (ConfigurableApplicationContext context = run(example(1), Map.of())) {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			assertThat(hub.hubId()).isEqualTo("orders");
			ProcessInfo process = hub.lookup("poller-eu").orElseThrow();
			assertThat(process.tag()).isEqualTo("europe");
			assertThat(process.metadata()).containsEntry("team", "pricing");
			assertThat(hub.<PollerSettings>call("poller-eu", "settings").join())
				.isEqualTo(new PollerSettings("https://example.org/eu", Duration.ofMillis(250), new Retry(5)));
		}
	}

	@Test
	void profileChangesSingleValues() throws IOException {
		String yml = """
				processhub.cluster.name: shop
				---
				spring.config.activate.on-profile: production
				processhub:
				  cluster:
				    interface: 10.0.0.*
				    members: [shop-1, shop-2]
				  hubs.default.mailbox-capacity: 50000
				""";
		ProcessHubProperties usual = properties(yml, Map.of());
		assertThat(usual.cluster().networkInterface()).isNull();
		assertThat(usual.hubs()).isEmpty();
		ProcessHubProperties production = properties(yml, Map.of(), "--spring.profiles.active=production");
		assertThat(production.cluster().name()).isEqualTo("shop");
		assertThat(production.cluster().networkInterface()).isEqualTo("10.0.0.*");
		assertThat(production.cluster().members()).containsExactly("shop-1", "shop-2");
		assertThat(production.hubs().get("default").mailboxCapacity()).isEqualTo(50_000);
	}

	@Test
	void nodeWaitsUntilTheApplicationIsReady() throws IOException {
		assertThat(properties(example(0), Map.of()).acceptProcesses()).isEqualTo(AcceptProcesses.HUB_STARTED);
		assertThat(properties("processhub.accept-processes: application-ready", Map.of()).acceptProcesses())
			.isEqualTo(AcceptProcesses.APPLICATION_READY);
	}

	@Test
	void variablesOfTheEnvironmentChangeWhatIsInTheFile() throws IOException {
		Map<String, Object> variables = Map.of("PROCESSHUB_NODENAME", "node-7", "PROCESSHUB_CLUSTER_MEMBERS",
				"10.0.0.1,10.0.0.2", "PROCESSHUB_HUBS_ORDERS_CALLTIMEOUT", "750ms",
				"PROCESSHUB_HUBS_ORDERS_DISTRIBUTION_STRATEGY", "sticky");
		ProcessHubProperties properties = properties(example(1), variables);
		assertThat(properties.nodeName()).isEqualTo("node-7");
		assertThat(properties.cluster().members()).containsExactly("10.0.0.1", "10.0.0.2");
		assertThat(properties.hubs()).containsOnlyKeys("orders");
		assertThat(properties.hubs().get("orders").callTimeout()).hasMillis(750);
		assertThat(properties.hubs().get("orders").distribution().strategy()).isEqualTo("sticky");
		assertThat(properties.hubs().get("orders").processes()).hasSize(1);
	}

	@Test
	void processesInVariablesOfTheEnvironmentAreTheOnlyOnes() throws IOException {
		Map<String, Object> variables = Map.of("PROCESSHUB_HUBS_ORDERS_PROCESSES_0_ID", "poller-us",
				"PROCESSHUB_HUBS_ORDERS_PROCESSES_0_TYPE", "poller",
				"PROCESSHUB_HUBS_ORDERS_PROCESSES_0_ARGUMENT_MAXWAIT", "2s");
		try (ConfigurableApplicationContext context = run(example(1), variables)) {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			assertThat(hub.processes()).extracting(ProcessInfo::id).containsExactly("poller-us");
			assertThat(hub.<PollerSettings>call("poller-us", "settings").join())
				.isEqualTo(new PollerSettings(null, Duration.ofSeconds(2), new Retry(3)));
		}
	}

	@Test
	void placeholderChangesOneValueOfAList() throws IOException {
		String yml = example(1).replace("250ms", "${EU_MAX_WAIT:250ms}");
		try (ConfigurableApplicationContext context = run(yml, Map.of("EU_MAX_WAIT", "4s"))) {
			assertThat(context.getBean(ProcessHubOperations.class).<PollerSettings>call("poller-eu", "settings").join())
				.extracting(PollerSettings::maxWait)
				.isEqualTo(Duration.ofSeconds(4));
		}
	}

	@Test
	void hubsMayHaveAnInstanceOfTheirOwn() throws IOException {
		assertThat(properties("processhub.cluster.own-instance: true", Map.of()).cluster().ownInstance()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(strings = { "call-timeout", "callTimeout", "call_timeout", "CALL-TIMEOUT" })
	void namesMayBeWrittenInSeveralWays(String name) throws IOException {
		String yml = "processhub:\n  hubs:\n    my-hub:\n      " + name + ": 3s\n";
		assertThat(properties(yml, Map.of()).hubs().get("my-hub").callTimeout()).hasSeconds(3);
	}

	@Test
	void thereAreNoHubsWhenTheyAreSwitchedOff() throws IOException {
		try (ConfigurableApplicationContext context = run("", Map.of("PROCESSHUB_ENABLED", "false"))) {
			assertThat(context.getBeanProvider(ProcessHubs.class).getIfAvailable()).isNull();
		}
	}

	private static String example(int index) throws IOException {
		String guide = Files.readString(GUIDE);
		List<String> examples = YAML.matcher(guide).results().map((result) -> result.group(1)).toList();
		return examples.get(index);
	}

	private static Duration valueInTable(String property, FailureDetection preset) throws IOException {
		Matcher row = Pattern.compile("(?m)^\\|.*`" + property + "`.*$").matcher(Files.readString(GUIDE));
		assertThat(row.find()).isTrue();
		String value = row.group().split("\\|")[preset.ordinal() + 2];
		return DurationStyle.detectAndParse(value.replace("`", "").strip());
	}

	/**
	 * Return the properties of an application that has hubs, but does not start them.
	 */
	private ProcessHubProperties properties(String yml, Map<String, Object> variables, String... arguments)
			throws IOException {
		try (ConfigurableApplicationContext context = run(Properties.class, yml, variables, arguments)) {
			return context.getBean(ProcessHubProperties.class);
		}
	}

	private ConfigurableApplicationContext run(String yml, Map<String, Object> variables) throws IOException {
		return run(Application.class, yml, variables, "--processhub.cluster.name=configuration-examples",
				"--processhub.cluster.discovery=none", "--processhub.cluster.port=" + FreePorts.next());
	}

	private ConfigurableApplicationContext run(Class<?> source, String yml, Map<String, Object> variables,
			String... arguments) throws IOException {
		Path file = Files.writeString(this.directory.resolve("application.yml"), yml);
		SpringApplication application = new SpringApplication(source);
		application.setWebApplicationType(WebApplicationType.NONE);
		application.setEnvironment(environment(variables));
		String[] all = new String[arguments.length + 1];
		System.arraycopy(arguments, 0, all, 0, arguments.length);
		all[arguments.length] = "--spring.config.location=" + file.toUri();
		return application.run(all);
	}

	private static ConfigurableEnvironment environment(Map<String, Object> variables) {
		StandardEnvironment environment = new StandardEnvironment();
		environment.getPropertySources()
			.replace(StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, new SystemEnvironmentPropertySource(
					StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME, variables));
		return environment;
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(ProcessHubAutoConfiguration.class)
	@Import(ConfiguredPoller.class)
	static class Application {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableConfigurationProperties(ProcessHubProperties.class)
	static class Properties {

		@Bean
		static ConfigurationPropertiesBindHandlerAdvisor advisor() {
			return ValueBindHandler::new;
		}

	}

}
