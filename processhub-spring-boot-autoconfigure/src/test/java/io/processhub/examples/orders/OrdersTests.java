/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.orders;

import java.time.Duration;

import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.examples.orders.Warehouse.Order;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.testing.transaction.TransactionConfiguration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Orders}, with the store of tests.
 *
 * @see StoredOrdersTests
 */
@Tag("integration")
@ProcessHubTest(properties = "processhub.messages.retry.max-attempts=1")
class OrdersTests {

	@Test
	void orderThatHasFailedIsRepeated(@Autowired ProcessHubOperations hub, @Autowired Orders orders,
			@Autowired ManualTime time, @Autowired JdbcTemplate jdbc, @Autowired TransactionTemplate transaction) {
		jdbc.execute("CREATE TABLE ORDERS (ID BIGINT)");
		Warehouse warehouse = hub.client(Warehouse.class, "warehouse-1");
		transaction.executeWithoutResult((status) -> {
			orders.place(new Order(1));
			status.setRollbackOnly();
		});
		orders.place(new Order(2));
		orders.place(new Order(3));
		time.advance(Duration.ofSeconds(1));
		assertThat(warehouse.reserved()).containsExactly(2L);

		time.advance(Duration.ofHours(2));
		for (MessageInfo message : hub.messages(MessageQuery.of(MessageStatus.FAILED)).join().items()) {
			hub.repeatMessage(message.id()).join();
		}

		time.advance(Duration.ofSeconds(1));
		assertThat(warehouse.reserved()).containsExactly(3L);
	}

	@Nested
	@TestPropertySource(properties = "test.jpa=true")
	class WithJpa {

		@Test
		void orderThatHasFailedIsRepeated(@Autowired ProcessHubOperations hub, @Autowired Orders orders,
				@Autowired ManualTime time, @Autowired JdbcTemplate jdbc, @Autowired TransactionTemplate transaction) {
			assertThat(transaction.getTransactionManager()).isInstanceOf(JpaTransactionManager.class);
			OrdersTests.this.orderThatHasFailedIsRepeated(hub, orders, time, jdbc, transaction);
		}

	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@Import({ TransactionConfiguration.class, Orders.class, WarehouseProcess.class })
	static class Application {

	}

}
