/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.io.Serializable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.processhub.ProcessHubOperations;
import io.processhub.annotation.HubProcess;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for environment variables and system properties that do not bind to the intended
 * configuration property.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class UnknownPropertyTests {

	private final Map<String, Object> variables = new HashMap<>();

	private ConfigurableEnvironment environment;

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withBean(RecordingHubFactory.class)
		.withUserConfiguration(Poller.class)
		.withInitializer((context) -> {
			String name = StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME;
			this.environment = context.getEnvironment();
			this.environment.getPropertySources()
				.replace(name, new SystemEnvironmentPropertySource(name, this.variables));
		});

	@ParameterizedTest
	@CsvSource({ "PROCESSHUB_CLUSTER_SSL_BUNDEL, PROCESSHUB_CLUSTER_SSL_BUNDLE",
			"PROCESSHUB_CLUSTRE_SSL_BUNDEL, PROCESSHUB_CLUSTER_SSL_BUNDLE",
			"PROCESSHUB_SSL_BUNDLE, PROCESSHUB_CLUSTER_SSL_BUNDLE",
			"PROCESSHUB_CLUSTER_PORT_CONT, PROCESSHUB_CLUSTER_PORTCOUNT",
			"PROCESSHUB_CLUSTER_MEMBER_0, PROCESSHUB_CLUSTER_MEMBERS_0",
			"PROCESSHUB_HUBS_A_CALTIMEOUT, PROCESSHUB_HUBS_A_CALLTIMEOUT",
			"PROCESSHUB_CLUSTER_FAILURE_DETECTION_MAXNOHEARTBEAT, PROCESSHUB_CLUSTER_FAILUREDETECTION_MAXNOHEARTBEAT",
			"processhub.cluster.nmae, PROCESSHUB_CLUSTER_NAME" })
	void misspeltVariableGetsTheNearestName(String written, String meant, CapturedOutput output) {
		this.variables.put(written, "s3cret");
		this.runner.run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).containsOnlyOnce("The environment variable '" + written + "' is ignored")
				.contains("Did you mean '" + meant + "'?")
				.doesNotContain("s3cret");
		});
	}

	@ParameterizedTest
	@CsvSource({ "processhub.cluster.ssl.bundel, processhub.cluster.ssl.bundle",
			"processhub.cluster.ssl.peer.name, processhub.cluster.ssl.peer-name",
			"processhub.cluster.membres[0], processhub.cluster.members[0]" })
	void misspeltSystemPropertyGetsTheNearestName(String written, String meant, CapturedOutput output) {
		this.runner.withSystemProperties(written + "=x")
			.run((context) -> assertThat(output).contains("The property '" + written + "' is ignored",
					"Did you mean '" + meant + "'?"));
	}

	@Test
	void misspeltVariableDoesNotDeclareAHub() {
		this.variables.put("PROCESSHUB_HUBS_OTHER_CALTIMEOUT", "5s");
		this.runner.run((context) -> assertThat(context.getBeansOfType(ProcessHubOperations.class).values())
			.extracting(ProcessHubOperations::hubId)
			.containsOnly("default"));
	}

	@Test
	void variableThatResemblesNoPropertyGetsTheValidNames(CapturedOutput output) {
		this.variables.put("PROCESSHUB_CLUSTER_SSL_CERTIFICATEFILE", "x");
		this.runner.run((context) -> assertThat(output)
			.contains("The properties under 'processhub.cluster.ssl' are 'bundle', 'mode', 'peer-name'."));
	}

	@Test
	void misspeltPropertyOfAnArgumentGetsTheNearestName(CapturedOutput output) {
		String process = "PROCESSHUB_HUBS_A_PROCESSES_0_";
		this.variables.putAll(Map.of(process + "ID", "p", process + "TYPE", "poller", process + "ARGUMENT_MAXWAT", "1s",
				process + "ARGUMENT_FEEDS_0", "eu"));
		this.runner.run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).containsOnlyOnce("is ignored")
				.contains("Did you mean '" + process + "ARGUMENT_MAXWAIT'?");
		});
	}

	@Test
	void validSpellingsAreAccepted(CapturedOutput output) {
		this.variables.putAll(Map.of("PROCESSHUB_NODE_NAME", "n", "PROCESSHUB_CLUSTER_PORTCOUNT", "3",
				"PROCESSHUB_CLUSTER_INTERFACE", "127.0.0.1", "PROCESSHUB_CLUSTER_MEMBERS_0", "127.0.0.1",
				"PROCESSHUB_CLUSTER_LABELS_GPU_MODEL", "a100", "PROCESSHUB_CLUSTER_FAILURE_DETECTION_MAX_NO_HEARTBEAT",
				"20s", "PROCESSHUB_HUBS_A_MIGRATION_BASE_TIMEOUT", "3s", "processhub.show-states", "true"));
		this.runner.withSystemProperties("processhub.hubs.a.callTimeout=2s", "processhub.hubs[B-1].primary=true")
			.run((context) -> {
				ProcessHubProperties properties = context.getBean(ProcessHubProperties.class);
				assertThat(properties.nodeName()).isEqualTo("n");
				assertThat(properties.showStates()).isTrue();
				assertThat(properties.cluster().failureDetection().maxNoHeartbeat()).hasSeconds(20);
				assertThat(properties.hubs().get("a").migrationBaseTimeout()).hasSeconds(3);
				assertThat(output).doesNotContain("is ignored");
			});
	}

	@Test
	void variablesWithAnotherPurposeAreAccepted(CapturedOutput output) {
		this.variables.putAll(Map.of("PROCESSHUB_SERVICE_HOST", "10.0.0.1", "PROCESSHUB_SERVICE_PORT", "80",
				"PROCESSHUB_APP_PORT", "tcp://10.0.0.1:80", "PROCESSHUB_APP_PORT_80_TCP_ADDR", "10.0.0.1",
				"PROCESSHUB_WAIT", "3s", "PROCESSHUBX_NAME", "x"));
		this.runner.withPropertyValues("processhub.hubs.a.call-timeout=${PROCESSHUB_WAIT:1s}").run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).doesNotContain("is ignored");
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "PROCESSHUB_HUBS_DEFAULT_CALLTIMEOUT", "PROCESSHUB_HUBS_ORDER_CALLTIMEOUT" })
	void failureNamesTheVariableThatAddedAHub(String variable) {
		this.variables.put(variable, "2s");
		this.runner
			.withPropertyValues("processhub.hubs.orders.processes[0].id=p",
					"processhub.hubs.orders.processes[0].type=poller")
			.run((context) -> assertThat(
					FailureAnalyses.of(context.getStartupFailure(), this.environment).getDescription())
				.contains("'" + variable + "' defines an additional hub", "beside 'orders'"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void additionalHubCausesAWarningUnlessItIsDeliberate(boolean deliberate, CapturedOutput output) {
		this.variables.put("PROCESSHUB_HUBS_DEFAULT_CALLTIMEOUT", "2s");
		if (deliberate) {
			this.variables.put("PROCESSHUB_HUBS_DEFAULT_PRIMARY", "true");
		}
		this.runner.withPropertyValues("processhub.hubs.orders.mailbox-capacity=50").run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output.getAll().contains("defines an additional hub 'default'")).isNotEqualTo(deliberate);
		});
	}

	@HubProcess(value = "poller", argumentType = PollerSettings.class)
	static class Poller {

	}

	public static class PollerSettings implements Serializable {

		private static final long serialVersionUID = 1L;

		private final ArrayList<String> feeds = new ArrayList<>();

		private Duration maxWait = Duration.ZERO;

		public List<String> getFeeds() {
			return this.feeds;
		}

		public Duration getMaxWait() {
			return this.maxWait;
		}

		public void setMaxWait(Duration maxWait) {
			this.maxWait = maxWait;
		}

	}

}
