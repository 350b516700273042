/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.io.Serializable;
import java.nio.file.Path;
import java.sql.Connection;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;

import javax.sql.DataSource;

import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.beans.factory.config.YamlPropertiesFactoryBean;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.process.HandoverAware;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoreCodec;
import io.processhub.test.InMemoryProcessStore;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ProcessStoreAutoConfiguration}.
 */
@Tag("integration")
class ProcessStoreAutoConfigurationTests {

	private static final String JDBC = "processhub.store.type=jdbc";

	@TempDir
	@SuppressWarnings("NullAway.Init")
	private Path directory;

	private final ApplicationContextRunner runner = new LoopbackCluster().application(0)
		.withConfiguration(
				AutoConfigurations.of(ProcessStoreAutoConfiguration.class, DataSourceAutoConfiguration.class))
		.withUserConfiguration(Account.class);

	@Test
	void processesAreThereAfterTheOnlyNodeWasDown() {
		ApplicationContextRunner stored = withDatabase().withPropertyValues(asDocumented());
		stored.run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			hub.start(ProcessSpec.of("alice", "account")).join();
			hub.start(ProcessSpec.of("closed", "account")).join();
			assertThat(hub.<Long>call("alice", new Deposit(5)).join()).isEqualTo(5);
			hub.stop("closed").join();
		});
		stored.run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> hub.lookup("alice").isPresent());
			assertThat(hub.<Long>call("alice", new Deposit(2)).join()).isEqualTo(7);
			assertThat(hub.lookup("closed")).isEmpty();
		});
	}

	@Test
	void transactionsAreIntegratedWithoutJackson() {
		new ApplicationContextRunner().withClassLoader(new FilteredClassLoader("tools.jackson"))
			.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class))
			.withPropertyValues(JDBC)
			.run((context) -> assertThat(context).hasSingleBean(TransactionPostProcessor.class)
				.doesNotHaveBean(StoreCodec.class)
				.doesNotHaveBean(ProcessStore.class));
	}

	@Test
	void callsAreAnsweredWhileTheirTransactionsHaveAllConnections() {
		this.runner
			.withPropertyValues("spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("twins"),
					"spring.datasource.hikari.maximum-pool-size=2")
			.withPropertyValues(asDocumented())
			.run((context) -> {
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				hub.start(ProcessSpec.of("alice", "account")).join();
				DataSource pool = context.getBean(DataSource.class);
				try (Connection first = pool.getConnection(); Connection second = pool.getConnection()) {
					assertThat(first).isNotSameAs(second);
					assertThat(hub.<Long>call("alice", new Deposit(5)).join()).isEqualTo(5);
				}
			});
	}

	@Test
	void tableHasThePrefixOfTheProperty() {
		withDatabase().withPropertyValues(asDocumented())
			.withPropertyValues("processhub.store.jdbc.table-prefix=TWIN_")
			.run((context) -> {
				context.getBean(ProcessHubOperations.class).start(ProcessSpec.of("alice", "account")).join();
				JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
				assertThat(jdbc.queryForList("SELECT PROCESS_ID FROM TWIN_PROCESS", String.class))
					.containsExactly("alice");
			});
	}

	@Test
	void prefixThatIsNoNameIsExplained() {
		withDatabase().withPropertyValues(asDocumented())
			.withPropertyValues("processhub.store.jdbc.table-prefix=my-shop_")
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("does not take my-shop_PROCESS as the name of a table")
				.hasStackTraceContaining("Use only letters, digits and underscores in "));
	}

	@Test
	void applicationsDoNotTakeEachOthersProcesses() {
		ApplicationContextRunner stored = this.runner
			.withPropertyValues("spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("twins"),
					"spring.datasource.hikari.auto-commit=false")
			.withPropertyValues(asDocumented());
		stored.withPropertyValues("spring.application.name=bank")
			.run((context) -> context.getBean(ProcessHubOperations.class)
				.start(ProcessSpec.of("alice", "account"))
				.join());
		stored.withPropertyValues("spring.application.name=shop")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("has the processes of the application 'bank', but this is 'shop'")
				.hasMessageContaining("table-prefix"));
		stored.withPropertyValues("spring.application.name=shop", "processhub.store.application=bank")
			.run((context) -> Awaitility.await()
				.atMost(Duration.ofSeconds(20))
				.until(() -> context.getBean(ProcessHubOperations.class).lookup("alice").isPresent()));
		stored.withPropertyValues("spring.application.name=shop", "processhub.store.jdbc.table-prefix=SHOP_")
			.run((context) -> assertThat(context.getBean(ProcessHubOperations.class).size()).isZero());
	}

	@Test
	void databaseThatIsAwayIsExplained() {
		this.runner
			.withPropertyValues(JDBC, "spring.datasource.url=jdbc:h2:file:/dev/null/none;IFEXISTS=TRUE",
					"spring.datasource.hikari.connection-timeout=250")
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("The database of the process store cannot be reached: ")
				.hasStackTraceContaining("Start the database, or check the properties"));
	}

	@Test
	void missingTableIsExplained() {
		withDatabase().withPropertyValues(JDBC, "processhub.store.jdbc.initialize-schema=never")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.satisfies((cause) -> assertThat(context.getStartupFailure()).hasStackTraceContaining(
						"The table PROCESSHUB_SCHEMA of the process store is missing, or cannot be read: ")));
	}

	@Test
	void tableThatCannotBeCreatedIsExplainedByTheDatabase() {
		String url = "jdbc:h2:file:" + this.directory.resolve("twins");
		new JdbcTemplate(new DriverManagerDataSource(url)).execute("CREATE USER GUEST PASSWORD 'guest'");
		this.runner
			.withPropertyValues("spring.datasource.url=" + url, "spring.datasource.username=GUEST",
					"spring.datasource.password=guest")
			.withPropertyValues(asDocumented())
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining(
						"R__processhub_000_version.sql has failed: Not enough rights for object \"PUBLIC\"")
				.hasStackTraceContaining(
						"Let the database user create and alter the tables, or run the scripts in classpath:io/processhub/store/jdbc/migration/h2"));
	}

	@ParameterizedTest
	@CsvSource({ "processhub.hubs.%s.primary=true, 100, HUB_ID", "processhub.node-name=%s, 255, NODE_NAME" })
	void nameThatIsTooLongForTheTableIsRefused(String property, int longest, String column) {
		ApplicationContextRunner stored = withDatabase().withPropertyValues(asDocumented());
		stored.withPropertyValues(property.formatted("x".repeat(longest + 1)))
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining(
						"Use %d characters at most, which is the length of the column %s".formatted(longest, column)));
	}

	@Test
	void storeIsAskedForOnlyIfItIsMissing() {
		this.runner.withPropertyValues("processhub.store.type=none")
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("The process types [account] of hub 'default' are durable = STORE")
				.hasMessageContaining("leave 'processhub.store.type' unset"));
	}

	@Test
	void storeOfTheApplicationComesFirst() {
		this.runner.withBean(ProcessStore.class, InMemoryProcessStore::new)
			.withPropertyValues(JDBC)
			.run((context) -> assertThat(context).hasNotFailed()
				.getBean(ProcessStore.class)
				.isInstanceOf(InMemoryProcessStore.class));
	}

	@Test
	void applicationWithoutStoreNeedsNeitherJdbcNorJackson() {
		new LoopbackCluster().application(0)
			.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class))
			.withClassLoader(new FilteredClassLoader("org.springframework.jdbc", "org.springframework.boot.jdbc",
					"org.springframework.boot.sql", "tools.jackson"))
			.run((context) -> assertThat(context).hasNotFailed().hasBean("processHubTemplate"));
	}

	private static String[] asDocumented() {
		YamlPropertiesFactoryBean yaml = new YamlPropertiesFactoryBean();
		yaml.setResources(new ClassPathResource("io/processhub/examples/stored/application.yml"));
		Properties properties = Objects.requireNonNull(yaml.getObject());
		return properties.entrySet().stream().map(Object::toString).toArray(String[]::new);
	}

	private ApplicationContextRunner withDatabase() {
		return this.runner.withPropertyValues("spring.datasource.url=jdbc:h2:file:" + this.directory.resolve("twins"),
				"spring.datasource.type=org.springframework.jdbc.datasource.SimpleDriverDataSource");
	}

	@HubProcess(value = "account", durable = Durability.STORE)
	static class Account implements HandoverAware<Balance> {

		private long euros;

		@OnMessage
		long deposit(Deposit deposit) {
			this.euros += deposit.euros();
			return this.euros;
		}

		@Override
		public Balance handoverState() {
			return new Balance(this.euros);
		}

		@Override
		public void restoreState(@Nullable Balance state) {
			this.euros = (state != null) ? state.euros() : 0;
		}

	}

	record Balance(long euros) {
	}

	record Deposit(long euros) implements Serializable {
	}

}
