/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.orders;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.examples.orders.Warehouse.Order;
import io.processhub.testing.transaction.EmbeddedSetups;
import io.processhub.testing.transaction.ExtendedSetups;
import io.processhub.testing.transaction.ServerSetups;
import io.processhub.testing.transaction.TestDatabase;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for {@link Orders}, with the store in the database of the application.
 */
@Tag("integration")
class StoredOrdersTests {

	@Nested
	@EmbeddedSetups
	class Embedded extends Cases {

	}

	@Nested
	@ServerSetups
	@Tag("extended")
	class OnServers extends Cases {

	}

	@Nested
	@ExtendedSetups
	class Extended extends Cases {

	}

	@SuppressWarnings("NullAway.Init")
	abstract static class Cases {

		private static final Duration TIMEOUT = Duration.ofSeconds(60);

		@Parameter
		private TransactionSetup setup;

		@Test
		void orderThatHasFailedIsRepeated() {
			TestDatabase database = this.setup.createDatabase();
			database.jdbc().execute("CREATE TABLE ORDERS (ID BIGINT)");
			application(database).run((context) -> {
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				Orders orders = context.getBean(Orders.class);
				Warehouse warehouse = hub.client(Warehouse.class, "warehouse-1");
				context.getBean(TransactionTemplate.class).executeWithoutResult((status) -> {
					orders.place(new Order(1));
					status.setRollbackOnly();
				});
				orders.place(new Order(2));
				orders.place(new Order(3));
				await().atMost(TIMEOUT).until(() -> messages(hub, MessageStatus.FAILED).size() == 1);
				assertThat(warehouse.reserved()).containsExactly(2L);
				assertThat(database.jdbc().queryForList("SELECT ID FROM ORDERS ORDER BY ID", Long.class))
					.containsExactly(2L, 3L);
				assertThat(messages(hub, MessageStatus.DELAYED)).hasSize(2);

				// Instead of waiting two hours for the release
				database.jdbc().update("UPDATE PROCESSHUB_MESSAGE SET DUE_AT = 1 WHERE MESSAGE_KEY = 'release-2'");
				await().atMost(TIMEOUT).until(() -> warehouse.reserved().isEmpty());
				messages(hub, MessageStatus.FAILED).forEach((message) -> hub.repeatMessage(message.id()).join());
				await().atMost(TIMEOUT).untilAsserted(() -> assertThat(warehouse.reserved()).containsExactly(3L));
			});
		}

		private static ApplicationContextRunner application(TestDatabase database) {
			return database.application()
				.withUserConfiguration(OrdersTests.Application.class)
				.withPropertyValues("processhub.messages.retry.max-attempts=1");
		}

		private static List<MessageInfo> messages(ProcessHubOperations hub, MessageStatus status) {
			return hub.messages(MessageQuery.of(status)).join().items();
		}

	}

}
