/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.saga;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.ArgumentCaptor;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseBuilder;
import org.springframework.jdbc.datasource.embedded.EmbeddedDatabaseType;
import org.springframework.test.context.bean.override.mockito.MockitoBean;

import io.processhub.ProcessHubOperations;
import io.processhub.StopOptions;
import io.processhub.examples.saga.Shop.Basket;
import io.processhub.examples.saga.Shop.CardDeclined;
import io.processhub.examples.saga.Shop.Charge;
import io.processhub.examples.saga.Shop.Provider;
import io.processhub.examples.saga.Shop.Status;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

@ProcessHubTest(verifySerialization = true)
@Import(OrderRows.class)
class SagaTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@Autowired
	private JdbcClient jdbc;

	@MockitoBean
	private Provider provider;

	@Test
	void repeatedChargeHasTheSameKey() {
		this.tester.killBeforeCommit(Charge.class);
		this.hub.call("order-1", new Basket(2)).join();
		this.time.advance(Duration.ofSeconds(1));

		ArgumentCaptor<String> keys = ArgumentCaptor.captor();
		verify(this.provider, times(2)).charge(any(), keys.capture());
		assertThat(keys.getAllValues()).containsOnly(keys.getValue());
		assertThat(this.tester.process("order-1", OrderProcess.class).status).isEqualTo(Status.PAID);
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 11 })
	void declinedOrSoldOutOrderLeavesTheStockUnchanged(int items) {
		when(this.provider.charge(any(), any())).thenThrow(new CardDeclined());
		this.tester.deliverTwice();
		this.hub.call("order-1", new Basket(items)).join();
		this.time.advance(Duration.ofSeconds(2));
		assertThat(statuses()).containsExactly("CANCELLED");
		assertThat(this.tester.process("warehouse-1", WarehouseProcess.class).stock).isEqualTo(10);
		this.hub.stop(List.of("order-1"), StopOptions.defaults().withErase(true)).join().orThrow();
		assertThat(statuses()).isEmpty();
	}

	private List<String> statuses() {
		return this.jdbc.sql("SELECT STATUS FROM ORDERS").query(String.class).list();
	}

	@TestConfiguration(proxyBeanMethods = false)
	static class Database {

		@Bean
		JdbcClient jdbcClient() {
			JdbcClient jdbc = JdbcClient.create(
					new EmbeddedDatabaseBuilder().setType(EmbeddedDatabaseType.H2).generateUniqueName(true).build());
			jdbc.sql("CREATE TABLE ORDERS (ID VARCHAR(100) PRIMARY KEY, STATUS VARCHAR(20))").update();
			return jdbc;
		}

	}

}
