/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.durablestock;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.mockito.ArgumentCaptor;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.test.context.bean.override.mockito.MockitoBean;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.testing.transaction.TransactionConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoMoreInteractions;

@ProcessHubTest(verifySerialization = true)
class DurableStockTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ManualTime time;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private JdbcTemplate jdbc;

	@MockitoBean
	private ShippingProcess.Carrier carrier;

	@MockitoBean
	private InvoiceTasks.Mailer mailer;

	@MockitoBean
	private CustomerEvents.Broker broker;

	private final ArgumentCaptor<String> keys = ArgumentCaptor.captor();

	@Test
	void reservationIsReleasedUnlessItIsKept(@Autowired OrderService orders) {
		this.jdbc.execute("CREATE TABLE ORDERS (ID BIGINT)");
		orders.place(1);
		orders.place(2);
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.tester.process("warehouse-1", WarehouseProcess.class).reserved).containsOnly(1L, 2L);
		assertThat(orders.keepReservation(1)).isTrue();
		this.time.advance(Duration.ofHours(3));
		assertThat(this.tester.process("warehouse-1", WarehouseProcess.class).reserved).containsOnly(1L);
		assertThat(orders.keepReservation(2)).isFalse();
	}

	@Test
	void retriesBackOffAndKeepTheirKey() {
		doThrow(new IllegalStateException("Unavailable")).when(this.carrier).bookPickup(eq(7L), any(), any());
		this.hub.send("shipping-1", new ShippingProcess.Ship(7), SendOptions.durable().key("ship-7")).join();
		this.time.advance(Duration.ofSeconds(18));
		verify(this.carrier).bookPickup(7, "ship-7", Duration.ofSeconds(2));
		verify(this.carrier).bookPickup(7, "ship-7", Duration.ofSeconds(4));
		verifyNoMoreInteractions(this.carrier);
		// The seven backoffs add up to 5,420 seconds, or 5,465 without the maximum
		this.time.advance(Duration.ofSeconds(5420));
		assertThat(deadLetters()).extracting(MessageInfo::attempts).containsExactly(8);
	}

	@Test
	void refusedMessageFailsAtOnceAndCanBeRedriven() {
		doThrow(new IllegalArgumentException("No address")).doNothing()
			.when(this.carrier)
			.bookPickup(eq(7L), any(), any());
		this.hub.send("shipping-1", new ShippingProcess.Ship(7), SendOptions.durable()).join();
		this.time.advance(Duration.ofMinutes(1));
		assertThat(deadLetters()).extracting(MessageInfo::attempts).containsExactly(1);
		for (MessageInfo message : this.hub.messages(MessageQuery.of(MessageStatus.FAILED)).join().items()) {
			this.hub.repeatMessage(message.id()).join();
		}
		this.time.advance(Duration.ofSeconds(2));
		verify(this.carrier, times(2)).bookPickup(eq(7L), this.keys.capture(), any());
		assertThat(this.keys.getAllValues()).containsOnly(this.keys.getValue()).allMatch((key) -> key.startsWith("#"));
		assertThat(deadLetters()).isEmpty();
	}

	@Test
	void tasksRunWhenTheyAreDue() {
		this.hub.submit(new SendInvoice("acme", 7)).join();
		this.hub.submit(new SendInvoice("acme", 8), SendOptions.durable().after(Duration.ofDays(1)).key("invoice-8"))
			.join();
		this.time.advance(Duration.ofHours(23));
		verify(this.mailer).send(eq(new SendInvoice("acme", 7)), any());
		verifyNoMoreInteractions(this.mailer);
		this.time.advance(Duration.ofHours(2));
		verify(this.mailer).send(new SendInvoice("acme", 8), "invoice-8");
	}

	@Test
	void pausedTasksRunAfterTheyAreResumed() {
		this.hub.tasks("SendInvoice").pause().join();
		this.hub.submit(new SendInvoice("acme", 9)).join();
		this.time.advance(Duration.ofSeconds(3));
		verifyNoMoreInteractions(this.mailer);
		this.hub.tasks("SendInvoice").resume().join();
		this.time.advance(Duration.ZERO);
		verify(this.mailer).send(eq(new SendInvoice("acme", 9)), any());
	}

	@Test
	void eachTenantHasItsOwnRate() {
		this.jdbc.execute("CREATE TABLE EXPORTS (TENANT VARCHAR(20), ATTEMPT INT)");
		List.of("acme", "acme", "globex").forEach((tenant) -> this.hub.submit(new ExportTasks.Export(tenant)).join());
		this.time.advance(Duration.ofSeconds(5));
		String query = "SELECT TENANT FROM EXPORTS WHERE ATTEMPT = 1 ORDER BY TENANT";
		assertThat(this.jdbc.queryForList(query, String.class)).containsExactly("acme", "globex");
		assertThat(this.hub.messages(MessageQuery.of(MessageStatus.WAITING)).join().items())
			.extracting(MessageInfo::processId)
			.containsExactly("processhub.task:export:acme");
		this.time.advance(Duration.ofSeconds(10));
		assertThat(this.jdbc.queryForList(query, String.class)).containsExactly("acme", "acme", "globex");
	}

	@Test
	void onlyCommittedEventsArePublished(@Autowired CustomerService customers,
			@Autowired TransactionTemplate transaction) {
		this.jdbc.execute("CREATE TABLE CUSTOMERS (ID BIGINT)");
		doThrow(new IllegalStateException("Unavailable")).doNothing().when(this.broker).publish(any(), any());
		transaction.executeWithoutResult((status) -> {
			customers.register(1);
			status.setRollbackOnly();
		});
		customers.register(2);
		this.time.advance(Duration.ofSeconds(10));
		verify(this.broker, times(2)).publish(this.keys.capture(), eq(new CustomerRegistered(2)));
		verifyNoMoreInteractions(this.broker);
		assertThat(this.keys.getAllValues()).containsOnly(this.keys.getValue());
	}

	private List<MessageInfo> deadLetters() {
		return this.hub.messages(MessageQuery.of(MessageStatus.FAILED)).join().items();
	}

	@SpringBootConfiguration(proxyBeanMethods = false)
	@Import({ TransactionConfiguration.class, WarehouseProcess.class, OrderService.class, ShippingProcess.class,
			InvoiceTasks.class, ExportTasks.class, CustomerService.class, CustomerEvents.class })
	static class Application {

	}

}
