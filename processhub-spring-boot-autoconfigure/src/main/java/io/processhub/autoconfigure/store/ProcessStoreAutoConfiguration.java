/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JacksonModule;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.DependsOn;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.util.StringUtils;

import io.processhub.autoconfigure.ApplicationName;
import io.processhub.autoconfigure.ProcessHubProperties;
import io.processhub.autoconfigure.StoreDatabase;
import io.processhub.autoconfigure.StoreProperties;
import io.processhub.cluster.ClusterName;
import io.processhub.cluster.ClusterSettings;
import io.processhub.cluster.NodeTable;
import io.processhub.logging.StartupWatchdog;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoreCodec;
import io.processhub.store.jackson.JacksonStoreCodec;

/**
 * Auto-configuration for the process store, in which processes survive a full cluster
 * restart.
 *
 * @since 0.1.0
 */
@AutoConfiguration(beforeName = "io.processhub.autoconfigure.ProcessHubAutoConfiguration",
		afterName = "org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration")
@EnableConfigurationProperties(ProcessHubProperties.class)
@ConditionalOnBooleanProperty(name = "processhub.enabled", matchIfMissing = true)
public final class ProcessStoreAutoConfiguration {

	/**
	 * Applies if {@link JdbcConfiguration}, which is processed first, lacks a library.
	 */
	@Bean
	@Conditional(OnJdbcStoreCondition.class)
	@ConditionalOnMissingBean(ProcessStore.class)
	StoreDatabase processHubUnusableDatabase() {
		return new StoreDatabase.Unusable("a library that the JDBC store needs is not on the class path",
				"Add spring-boot-starter-jdbc and spring-boot-starter-jackson.");
	}

	/**
	 * Configuration for the JSON codec of the store.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(JsonMapper.class)
	static class JacksonConfiguration {

		@Bean
		@ConditionalOnMissingBean(StoreCodec.class)
		JacksonStoreCodec processHubStoreCodec(ProcessHubProperties properties,
				ConfigurableListableBeanFactory beanFactory, ObjectProvider<JacksonModule> modules) {
			List<String> packages = new ArrayList<>(properties.cluster().deserialization().allowedPackages());
			if (AutoConfigurationPackages.has(beanFactory)) {
				packages.addAll(AutoConfigurationPackages.get(beanFactory));
			}
			return new JacksonStoreCodec(packages, beanFactory.getBeanClassLoader(),
					() -> modules.orderedStream().toList());
		}

	}

	/**
	 * Configuration for the JDBC process store. Only a connection shows whether the store
	 * can use the database. If it cannot, the beans that need it are {@code null}.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ JsonMapper.class, JdbcTemplate.class, DependsOnDatabaseInitialization.class })
	@Conditional(OnJdbcStoreCondition.class)
	@ConditionalOnMissingBean(ProcessStore.class)
	static class JdbcConfiguration {

		private static final String DATABASE = "processHubStoreDatabase";

		@Bean(DATABASE)
		@DependsOnDatabaseInitialization
		StoreDatabase processHubStoreDatabase(ObjectProvider<DataSource> dataSources, ProcessHubProperties properties,
				ConfigurableListableBeanFactory beanFactory) {
			// Have Spring close the data source after the store. A lookup through an
			// ObjectProvider does not register the dependency.
			for (String name : beanFactory.getBeanNamesForType(DataSource.class, true, false)) {
				beanFactory.registerDependentBean(name, DATABASE);
			}
			return DatabaseInspector.inspect(dataSources, properties.store().type() != null);
		}

		@Bean
		@Nullable StoreConnections processHubStoreConnections(StoreDatabase database, ObjectProvider<DataSource> dataSources,
				ProcessHubProperties properties) {
			if (database instanceof StoreDatabase.Unusable) {
				return null;
			}
			DataSource primary = PrimaryDataSource.of(dataSources.getObject());
			return StartupWatchdog.call("a connection to the database of the process store",
					() -> StoreConnections.to(primary, properties.store().jdbc().tablePrefix() + "PROCESS"));
		}

		@Bean
		@Nullable ProjectionConnections processHubProjectionConnections(@Nullable StoreConnections connections,
				ListableBeanFactory beanFactory) {
			return (connections != null) ? new ProjectionConnections(connections.dataSource(), beanFactory) : null;
		}

		@Bean
		@Nullable ProcessStore processHubStore(ObjectProvider<DataSource> dataSources, @Nullable StoreConnections connections,
				ProcessHubProperties properties, ObjectProvider<Clock> clock, ListableBeanFactory beanFactory,
				Environment environment) {
			if (connections == null) {
				return null;
			}
			DataSource dataSource = dataSources.getObject();
			StoreProperties store = properties.store();
			String application = StringUtils.hasText(store.application()) ? store.application()
					: ApplicationName.of(beanFactory, environment);
			NameLengthCheck.check(properties, beanFactory, environment);
			return JdbcStores.create(dataSource, connections.dataSource(), store.jdbc(), application,
					clock.getIfUnique(Clock::systemUTC));
		}

		/**
		 * The store comes first because it creates the tables and checks their owner.
		 */
		@Bean
		@DependsOn("processHubStore")
		@Nullable ClusterTables processHubClusterTables(StoreDatabase database, ObjectProvider<DataSource> dataSources,
				ProcessHubProperties properties, Environment environment) {
			if (database instanceof StoreDatabase.Unusable) {
				return null;
			}
			String cluster = ClusterName.of(properties.cluster().name());
			boolean generatedForTest = cluster.equals(environment.getProperty(ClusterName.GENERATED_PROPERTY));
			return new ClusterTables(dataSources.getObject(), properties.store().jdbc(), cluster, generatedForTest);
		}

		/**
		 * Nodes register in the table whatever their discovery, so that two clusters on
		 * one store notice each other.
		 */
		@Bean
		@ConditionalOnMissingBean
		@Nullable NodeTable processHubNodeTable(@Nullable ClusterTables tables, ProcessHubProperties properties) {
			boolean requested = properties.cluster().discovery() == ClusterSettings.Discovery.JDBC;
			return (tables != null && (requested || tables.canDetectOtherNodes())) ? tables.openNodeTable() : null;
		}

	}

	/**
	 * Configuration that connects handlers to the application's transactions. Applies
	 * with any type of store, and without a store.
	 */
	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(ConfigurableTransactionManager.class)
	static class TransactionConfiguration {

		@Bean
		static TransactionPostProcessor processHubTransactionPostProcessor(ListableBeanFactory beanFactory) {
			return new TransactionPostProcessor(beanFactory);
		}

	}

}
