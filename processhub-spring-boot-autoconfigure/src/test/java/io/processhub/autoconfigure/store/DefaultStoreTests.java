/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.mockito.BDDMockito;
import org.mockito.Mockito;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.init.DataSourceScriptDatabaseInitializer;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.sql.init.DatabaseInitializationSettings;
import org.springframework.boot.sql.init.dependency.DatabaseInitializationDependencyConfigurer;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.autoconfigure.StoreDatabase;
import io.processhub.store.ProcessStore;
import io.processhub.testing.TestTables;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the JDBC store of an application that does not set its type.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class DefaultStoreTests {

	private static final String TABLES = "SELECT TABLE_NAME FROM INFORMATION_SCHEMA.TABLES WHERE TABLE_SCHEMA = 'PUBLIC'";

	private final ApplicationContextRunner store = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class));

	private final ApplicationContextRunner application = new LoopbackCluster().application(0)
		.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class));

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID();

	private final SingleConnectionDataSource owner = new SingleConnectionDataSource(this.url, "owner", "", true);

	private final JdbcTemplate jdbc = new JdbcTemplate(this.owner);

	private final LoggingSystem logging = LoggingSystem.get(getClass().getClassLoader());

	@BeforeEach
	void logTheSummary() {
		this.logging.setLogLevel("io.processhub.autoconfigure", LogLevel.INFO);
	}

	@AfterEach
	void close() {
		this.logging.setLogLevel("io.processhub.autoconfigure", null);
		this.owner.destroy();
	}

	@Test
	void withoutDataSourceThereIsNoStore() {
		this.store.run((context) -> assertThat(context).doesNotHaveBean(ProcessStore.class)
			.doesNotHaveBean(StoreDatabase.class));
	}

	@Test
	void typeNoneLeavesTheDatabaseAlone() {
		withUser("owner").withPropertyValues("processhub.store.type=none")
			.run((context) -> assertThat(context).doesNotHaveBean(ProcessStore.class));
		assertThat(tables()).isEmpty();
	}

	@Test
	void tablesAreCreatedAfterTheMigrationsOfTheApplication() {
		List<String> seen = new ArrayList<>(List.of("no migration has run"));
		withUser("owner").withUserConfiguration(InitializationOrder.class)
			.withBean(DataSourceScriptDatabaseInitializer.class,
					() -> new DataSourceScriptDatabaseInitializer(this.owner, new DatabaseInitializationSettings()) {

						@Override
						public boolean initializeDatabase() {
							seen.clear();
							return seen.addAll(tables());
						}

					}, (definition) -> definition.setLazyInit(true))
			.run((context) -> assertThat(context).hasSingleBean(ProcessStore.class));
		assertThat(seen).isEmpty();
		assertThat(tables()).contains("PROCESSHUB_SCHEMA", "PROCESSHUB_PROCESS", "PROCESSHUB_MESSAGE",
				"PROCESSHUB_JOURNAL", "PROCESSHUB_NODE", "PROCESSHUB_MEMBER_LIST");
	}

	@Test
	void nodesThatCreateTheTablesAtTheSameTimeAllStart() throws Exception {
		assertThat(tables()).isEmpty();
		Callable<Object> node = () -> withUser("owner").run((context) -> assertThat(context).hasNotFailed());
		try (ExecutorService nodes = Executors.newCachedThreadPool()) {
			for (Future<Object> start : nodes.invokeAll(List.of(node, node, node))) {
				start.get();
			}
		}
		assertThat(this.jdbc.queryForList("SELECT VERSION = DATA_VERSION FROM PROCESSHUB_SCHEMA", Boolean.class))
			.containsExactly(true);
	}

	@Test
	void existingTablesNeedNoPrivilegeToCreateTables() {
		createAsOwner();
		withUser("guest").run((context) -> assertThat(context).hasSingleBean(ProcessStore.class));
	}

	@Test
	void scriptThatTheUserMayNotRunFailsTheStartAndIsNamed() {
		TestTables.createOld(this.owner);
		createGuest();
		withUser("guest").run((context) -> assertThat(context).getFailure()
			.hasMessageContainingAll("R__processhub_003_columns.sql",
					"classpath:io/processhub/store/jdbc/migration/h2"));
	}

	@ParameterizedTest
	@MethodSource("unusableDataSources")
	void unusableDataSourceIsRefusedIfATypeWouldBeStored(UnaryOperator<ApplicationContextRunner> dataSource,
			String reason) {
		dataSource.apply(this.application)
			.withUserConfiguration(Counter.class)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll("[counter]", reason, "'processhub.store.type' to 'none'", "'memory'"));
	}

	@ParameterizedTest
	@MethodSource("unusableDataSources")
	void unusableDataSourceIsAcceptedIfNoTypeWouldBeStored(UnaryOperator<ApplicationContextRunner> dataSource,
			String reason, CapturedOutput output) {
		dataSource.apply(this.application).run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("state is kept in the memory of the cluster", reason);
	}

	static Stream<Arguments> unusableDataSources() {
		return Stream.of(
				unusable("does not support Oracle",
						(runner) -> runner.withBean(DataSource.class, () -> mockDatabase("Oracle", false))),
				unusable("are read-only",
						(runner) -> runner.withBean(DataSource.class, () -> mockDatabase("H2", true))),
				unusable("is the primary one",
						(runner) -> runner.withBean("orders", DataSource.class, () -> mockDatabase("H2", false))
							.withBean("reports", DataSource.class, () -> mockDatabase("H2", false))),
				unusable("chooses no database", (runner) -> runner.withBean(TenantDataSource.class)),
				unusable("not on the class path",
						(runner) -> runner.withBean(DataSource.class, () -> mockDatabase("H2", false))
							.withClassLoader(new FilteredClassLoader("org.springframework.boot.sql"))));
	}

	private static Arguments unusable(String reason, UnaryOperator<ApplicationContextRunner> dataSource) {
		return Arguments.argumentSet(reason, dataSource, reason);
	}

	private static DataSource mockDatabase(String product, boolean readOnly) {
		try {
			DataSource dataSource = Mockito.mock(DataSource.class, Mockito.RETURNS_DEEP_STUBS);
			BDDMockito.given(dataSource.getConnection().getMetaData().getDatabaseProductName()).willReturn(product);
			BDDMockito.given(dataSource.getConnection().isReadOnly()).willReturn(readOnly);
			return dataSource;
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void createGuest() {
		this.jdbc
			.execute("CREATE USER GUEST PASSWORD ''; GRANT SELECT, INSERT, UPDATE, DELETE ON SCHEMA PUBLIC TO GUEST");
	}

	private void createAsOwner() {
		createGuest();
		withUser("owner").run((context) -> assertThat(context).hasNotFailed());
	}

	private ApplicationContextRunner withUser(String user) {
		// Keeps the database open
		tables();
		return this.store.withBean(DataSource.class, () -> new DriverManagerDataSource(this.url, user, ""));
	}

	private List<String> tables() {
		return this.jdbc.queryForList(TABLES, String.class);
	}

	@Configuration(proxyBeanMethods = false)
	@Import(DatabaseInitializationDependencyConfigurer.class)
	static class InitializationOrder {

	}

	static class TenantDataSource extends AbstractRoutingDataSource {

		TenantDataSource() {
			setTargetDataSources(Map.of());
		}

		@Override
		protected @Nullable Object determineCurrentLookupKey() {
			return null;
		}

	}

	@HubProcess(value = "counter", onDemand = "counter-*")
	static class Counter {

		@ProcessState
		private long value;

		@OnMessage
		long add(String message) {
			return ++this.value;
		}

	}

}
