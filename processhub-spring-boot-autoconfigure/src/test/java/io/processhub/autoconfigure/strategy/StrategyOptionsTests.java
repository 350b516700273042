/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.strategy;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.env.SystemEnvironmentPropertySource;

import io.processhub.autoconfigure.HubProperties;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.RecordingHubFactory;
import io.processhub.context.HubConfigurationException;
import io.processhub.strategy.SynchronizationStrategy;
import io.processhub.strategy.synchronization.Gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/**
 * Tests for {@link StrategyOptions}.
 */
class StrategyOptionsTests {

	private static final String PREFIX = "processhub.hubs.orders.";

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withBean(RecordingHubFactory.class);

	@Test
	void everyOptionBelongsToStrategies() {
		assertThat(StrategyOptions.GROUPS.stream()
			.flatMap((group) -> group.options().stream().map((option) -> group.kind() + "." + option)))
			.containsExactlyInAnyOrderElementsOf(Arrays.stream(HubProperties.class.getRecordComponents())
				.filter((kind) -> kind.getType().isRecord() && hasStrategy(kind))
				.flatMap((kind) -> Arrays.stream(kind.getType().getRecordComponents())
					.filter((option) -> !List.of("strategy", "properties").contains(option.getName()))
					.map((option) -> dashed(kind) + "." + dashed(option)))
				.toList());
	}

	private static boolean hasStrategy(RecordComponent kind) {
		return Arrays.stream(kind.getType().getRecordComponents())
			.anyMatch((option) -> option.getName().equals("strategy"));
	}

	private static String dashed(RecordComponent component) {
		return DataObjectPropertyName.toDashedForm(component.getName());
	}

	@Test
	void environmentVariableIsSeen() {
		assertRefused(
				this.runner.withInitializer((context) -> context.getEnvironment()
					.getPropertySources()
					.addFirst(new SystemEnvironmentPropertySource("test-systemEnvironment",
							Map.of("PROCESSHUB_HUBS_ORDERS_SYNCHRONIZATION_RESTRICTEDINIT", "true")))),
				PREFIX + "synchronization.restricted-init",
				"Choose 'gossip' as '" + PREFIX + "synchronization.strategy', or leave 'restricted-init' out.");
	}

	@Test
	void hubMayHaveAnyName() {
		assertRefused(this.runner.withPropertyValues("processhub.hubs[Orders.EU].redundancy.replicationFactor=2"),
				"processhub.hubs.Orders.EU.redundancy.replication-factor", "Choose 'replication' as ");
	}

	@Test
	void beanHasNoneOfTheOptionsThoughItHasTheNameOfAStrategyOfOurs() {
		assertRefused(this.runner.withBean("gossip", SynchronizationStrategy.class, () -> mock(Gossip.class))
			.withPropertyValues(PREFIX + "synchronization.strategy=gossip", PREFIX + "synchronization.recipients=3"),
				PREFIX + "synchronization.recipients",
				"options of a bean belong in '" + PREFIX + "synchronization.properties'");
	}

	private static void assertRefused(ApplicationContextRunner runner, String property, String action) {
		runner.run((context) -> {
			assertThat(context).hasFailed();
			assertThat(context.getStartupFailure()).rootCause()
				.isInstanceOfSatisfying(HubConfigurationException.class, (ex) -> {
					assertThat(ex.getDescription()).containsOnlyOnce("The property '").contains("'" + property + "'");
					assertThat(ex.getAction()).contains(action);
				});
		});
	}

}
