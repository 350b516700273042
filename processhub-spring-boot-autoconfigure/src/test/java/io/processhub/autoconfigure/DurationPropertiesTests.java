/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.convert.DurationUnit;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.MapPropertySource;

import io.processhub.annotation.HubTask;
import io.processhub.annotation.Redelivery;
import io.processhub.strategy.MigrationStrategy;
import io.processhub.strategy.StrategyFactory;
import io.processhub.strategy.migration.ColdSwap;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the durations in properties and in the attributes of tasks.
 */
class DurationPropertiesTests {

	private static final String CALL_TIMEOUT = "processhub.hubs.default.call-timeout";

	private static final String OPTIONS = "processhub.hubs.default.migration.properties.";

	private final AtomicReference<Options> options = new AtomicReference<>();

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withBean(RecordingHubFactory.class);

	@ParameterizedTest
	@ValueSource(strings = { CALL_TIMEOUT, "processhub.messages.keep-keys", "processhub.messages.retry.max-delay",
			"processhub.cluster.failure-detection.max-no-heartbeat", "processhub.hubs.default.migration.retention",
			"processhub.hubs.default.processes[0].shutdown-timeout" })
	void ambiguousValueIsRefusedWithThePropertyAndTheRemedy(String property) {
		assertRefused(with(this.runner, Map.of(property, "7")), property, "'7' has no unit. Add ms, s, m, h or d");
		assertRefused(with(this.runner, Map.of(property, "1M")), property, "Write 1m for minutes");
	}

	@Test
	void numberFromYamlIsRefused() {
		assertRefused(with(this.runner, Map.of(CALL_TIMEOUT, 7)), CALL_TIMEOUT, "'7' has no unit");
	}

	@Test
	void valueOfAPlaceholderIsChecked() {
		assertRefused(with(this.runner, Map.of(CALL_TIMEOUT, "${wait}", "wait", 7)), CALL_TIMEOUT, "'7' has no unit");
	}

	@Test
	void zeroNeedsNoUnit() {
		with(this.runner, Map.of("processhub.hubs.default.max-move-delay", 0))
			.run((context) -> assertThat(hub(context.getBean(ProcessHubProperties.class)).maxMoveDelay()).isZero());
	}

	@ParameterizedTest
	@ValueSource(strings = { "1m", " 60s ", "PT1M\t", "${missing: 1m }" })
	void validValueIsBoundDespiteSurroundingBlanks(String value) {
		assertCallTimeout(value, Duration.ofMinutes(1));
	}

	@Test
	void durationObjectKeepsItsPrecision() {
		assertCallTimeout(Duration.ofNanos(1_500_000), Duration.ofNanos(1_500_000));
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " ", "${missing:}" })
	void emptyValueLeavesTheDefault(String value) {
		with(this.runner, Map.of(CALL_TIMEOUT, value, "processhub.hubs.default.primary", true,
				"processhub.accept-processes", value.strip(), "processhub.cluster.discovery", value.strip()))
			.run((context) -> {
				ProcessHubProperties properties = context.getBean(ProcessHubProperties.class);
				assertThat(hub(properties).callTimeout()).hasSeconds(30);
				assertThat(properties.acceptProcesses()).isEqualTo(ProcessHubProperties.AcceptProcesses.HUB_STARTED);
			});
	}

	@Test
	void propertiesOfTheApplicationKeepTheRulesOfSpringBoot() {
		with(this.runner, Map.of("shop.pause", 7, "shop.timeout", "1M")).withUserConfiguration(ShopConfiguration.class)
			.run((context) -> assertThat(context.getBean(Shop.class))
				.isEqualTo(new Shop(Duration.ofMillis(7), Duration.ofMinutes(1))));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			pause        | 7     | '7' has no unit
			delays       | 1s, 7 | '7' has no unit
			delays[0]    | 1M    | Write 1m for minutes
			limits.first | 7     | '7' has no unit
			days         | 1M    | Write 1m for minutes
			""", quoteCharacter = '"')
	void ambiguousOptionOfACustomStrategyIsRefused(String option, String value, String remedy) {
		assertRefused(with(withCustomStrategy(), Map.of(OPTIONS + option, value)), OPTIONS + option, remedy);
	}

	@Test
	void optionWithADeclaredUnitAcceptsAPlainNumber() {
		with(withCustomStrategy(), Map.of(OPTIONS + "days", 7, OPTIONS + "delays", "1s, 2m", OPTIONS + "pause", "3s "))
			.run((context) -> assertThat(this.options).hasValue(new Options(Duration.ofSeconds(3),
					List.of(Duration.ofSeconds(1), Duration.ofMinutes(2)), Map.of(), Duration.ofDays(7))));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			timeout  | 30  | the timeout '30' has no unit
			shutdown | 1M  | the shutdownTimeout '1M' has an upper-case M
			rate     | 5/M | with the unit ms, s, m, h or d
			""", quoteCharacter = '"')
	void ambiguousAttributeOfATaskIsRefused(String attribute, String value, String description) {
		with(this.runner, Map.of(attribute, value)).withBean(Imports.class)
			.run((context) -> assertThat(FailureAnalyses.of(context.getStartupFailure()).getDescription())
				.contains("@HubTask method 'run'", description));
	}

	private ApplicationContextRunner withCustomStrategy() {
		StrategyFactory<MigrationStrategy> factory = (context) -> {
			this.options.set(context.bind(Options.class));
			return new ColdSwap();
		};
		return this.runner.withBean("custom", StrategyFactory.class, () -> factory)
			.withPropertyValues("processhub.hubs.default.migration.strategy=custom");
	}

	private void assertCallTimeout(Object value, Duration expected) {
		with(this.runner, Map.of(CALL_TIMEOUT, value))
			.run((context) -> assertThat(hub(context.getBean(ProcessHubProperties.class)).callTimeout())
				.isEqualTo(expected));
	}

	private static HubProperties hub(ProcessHubProperties properties) {
		return properties.hubs().get("default");
	}

	/**
	 * Add properties as they are, because the runner would trim their values and convert
	 * them to strings.
	 */
	private static ApplicationContextRunner with(ApplicationContextRunner runner, Map<String, Object> properties) {
		return runner.withInitializer((context) -> context.getEnvironment()
			.getPropertySources()
			.addFirst(new MapPropertySource("durations", properties)));
	}

	private static void assertRefused(ApplicationContextRunner runner, String property, String remedy) {
		runner.run((context) -> {
			assertThat(context).hasFailed();
			FailureAnalysis analysis = FailureAnalyses.of(context.getStartupFailure());
			assertThat(analysis.getDescription()).contains("'" + property + "'");
			assertThat(analysis.getAction()).contains(remedy);
		});
	}

	record Options(@DefaultValue("1s") Duration pause, @DefaultValue List<Duration> delays,
			@DefaultValue Map<String, Duration> limits,
			@DurationUnit(ChronoUnit.DAYS) @DefaultValue("1") Duration days) {
	}

	@ConfigurationProperties("shop")
	record Shop(Duration pause, Duration timeout) {
	}

	@EnableConfigurationProperties(Shop.class)
	static class ShopConfiguration {

	}

	record ImportFile(String name) {
	}

	static class Imports {

		@HubTask(timeout = "${timeout:}", shutdownTimeout = "${shutdown:}", rate = "${rate:}")
		@Redelivery(initialDelay = "${delay:1s}")
		void run(ImportFile file) {
		}

	}

}
