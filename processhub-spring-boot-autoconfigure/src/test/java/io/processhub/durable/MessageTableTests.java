/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import java.time.Duration;
import java.util.UUID;

import javax.sql.DataSource;

import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

/**
 * Applications whose database has no table of messages.
 */
class MessageTableTests {

	private final ApplicationContextRunner runner = new LoopbackCluster().application(0);

	@Test
	void withoutAStoreTheCallSaysWhatToAdd() {
		this.runner.run((context) -> assertThatIllegalStateException().isThrownBy(() -> send(context))
			.withMessageContaining("Add spring-boot-starter-jdbc with a DataSource"));
	}

	@Test
	void databaseWithProcessesOpensAndGetsTheTable() {
		DataSource database = new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
		new ResourceDatabasePopulator(new ClassPathResource("io/processhub/store/jdbc/schema-h2.sql"),
				new ClassPathResource("io/processhub/store/jdbc/cluster-h2.sql"))
			.execute(database);
		ApplicationContextRunner application = this.runner.withBean(DataSource.class, () -> database)
			.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class))
			.withUserConfiguration(Journal.Script.class, Journal.Stored.class)
			.withPropertyValues("processhub.store.type=jdbc", "processhub.hubs.default.call-timeout=30s");
		application.withPropertyValues("processhub.store.jdbc.initialize-schema=never").run((context) -> {
			journal(context).note("called");
			assertThatIllegalStateException().isThrownBy(() -> send(context))
				.withMessageContaining("io/processhub/store/jdbc/messages-h2.sql");
		});
		application.withPropertyValues("processhub.store.jdbc.initialize-schema=always").run((context) -> {
			send(context);
			await().atMost(Duration.ofSeconds(30))
				.untilAsserted(() -> assertThat(journal(context).entries()).containsExactly("called", "sent"));
		});
	}

	private static Journal journal(ApplicationContext context) {
		return context.getBean(ProcessHubOperations.class).client(Journal.class, "stored-1");
	}

	private static void send(ApplicationContext context) {
		context.getBean(ProcessHubOperations.class).send("stored-1", "sent", SendOptions.durable()).join();
	}

}
