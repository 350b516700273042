/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ConfigurableApplicationContext;

import io.processhub.actuate.endpoint.HubCatalog;
import io.processhub.autoconfigure.ConfiguredHubCatalog;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.autoconfigure.ProcessHubProperties;
import io.processhub.cluster.NodeTable;
import io.processhub.testing.transaction.TestDatabase;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for the selection of {@code store-quorum}, and for the tables that it and the
 * discovery {@code jdbc} need.
 */
@Tag("integration")
class StoreQuorumConfigurationTests {

	private static final String DISCOVERY = "processhub.cluster.discovery=jdbc";

	private static final String STRATEGY = "processhub.hubs.default.partition-tolerance.strategy=store-quorum";

	private final TestDatabase database = TransactionSetup.H2_JDBC.createDatabase();

	private final ApplicationContextRunner store = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(DataSourceAutoConfiguration.class, ProcessStoreAutoConfiguration.class))
		.withPropertyValues(this.database.properties());

	@Test
	void storeQuorumIsTheDefaultUnlessMembersAreListed() {
		this.store.run((context) -> assertThat(strategy(context)).isEqualTo("store-quorum"));
		this.store.withPropertyValues("processhub.cluster.members=127.0.0.1")
			.run((context) -> assertThat(strategy(context)).isEqualTo("divergence"));
	}

	private static @Nullable String strategy(ConfigurableApplicationContext context) {
		return new ConfiguredHubCatalog(context.getBean(ProcessHubProperties.class), context.getBeanFactory())
			.strategies("default")
			.get("partition-tolerance");
	}

	@Test
	void discoveryChangesOnlyTheDefaultStrategy() {
		this.store
			.withPropertyValues(DISCOVERY, "processhub.hubs.default.call-timeout=7s",
					"processhub.hubs.myCache.partitionTolerance.strategy=divergence")
			.run((context) -> {
				HubCatalog catalog = new ConfiguredHubCatalog(context.getBean(ProcessHubProperties.class),
						context.getBeanFactory());
				assertThat(catalog.strategies("default")).containsEntry("partition-tolerance", "store-quorum");
				assertThat(catalog.strategies("myCache")).containsEntry("partition-tolerance", "divergence");
			});
	}

	@Test
	void optionOfAnotherStrategyIsRefused() {
		this.database.application()
			.withPropertyValues(DISCOVERY, "processhub.hubs.default.partition-tolerance.quorum-size=2")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("has no effect with the strategy 'store-quorum'"));
	}

	@Test
	void strategyWithoutTheJdbcStoreIsRefusedWithTheRemedy() {
		new LoopbackCluster(1).application(0)
			.withPropertyValues(STRATEGY)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("Give the application a DataSource"));
	}

	@Test
	void otherApplicationNeedsAPrefixAndThenSeesNoNode() {
		ApplicationContextRunner node = this.store.withPropertyValues(DISCOVERY);
		node.withPropertyValues("spring.application.name=shop")
			.run((context) -> context.getBean(NodeTable.class)
				.register(new NodeTable.Node("1", "shop", List.of(), 10, "5.5.0", null, true)));
		ApplicationContextRunner other = node.withPropertyValues("spring.application.name=billing");
		other
			.withInitializer(
					(context) -> context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
			.run((context) -> assertThatRuntimeException().isThrownBy(() -> context.getBean(NodeTable.class))
				.withMessageContaining("table-prefix"));
		other.withPropertyValues("processhub.store.jdbc.table-prefix=PUBLIC.BILLING_")
			.run((context) -> assertThat(context.getBean(NodeTable.class).list()).isEmpty());
	}

}
