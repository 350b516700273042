/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.stateversions;

import java.util.ArrayList;
import java.util.List;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import io.processhub.ProcessHubOperations;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that the second release of an application reads the state of the first.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ChangingCodeTests {

	private final ConfigurableApplicationContext secondRelease;

	private final ProcessHubOperations hub;

	ChangingCodeTests() {
		try (ConfigurableApplicationContext firstRelease = start(FirstCustomer.class, FirstWallet.class,
				FirstTill.class, FirstPurse.class, FirstBasket.class)) {
			ProcessHubOperations hub = firstRelease.getBean(ProcessHubOperations.class);
			hub.call("cart-1", "tea").join();
			hub.call("customer-1", "Ann Lee").join();
			hub.call("wallet-1", 5L).join();
			hub.call("purse-1", 7L).join();
			hub.call("till-1", new CreditCard("4242")).join();
			await().until(() -> !hub.stored(StoredQuery.all().withAsleep(true)).join().items().isEmpty());
			hub.call("cart-2", "tea").join();
		}
		this.secondRelease = start(CustomerProcess.class, WalletProcess.class, WalletUpgrade.class, SecondTill.class,
				SecondPurse.class, CartProcess.class);
		this.hub = this.secondRelease.getBean(ProcessHubOperations.class);
	}

	@AfterAll
	void close() {
		this.secondRelease.close();
	}

	@Test
	void fieldsAreAddedAndRenamed() {
		assertThat(this.hub.call("customer-1", "Hello", String.class).join()).isEqualTo("Hello, Ann Lee (en)");
		assertThat(this.hub.storedState("customer-1").join().orElseThrow()).doesNotContain("fax");
	}

	@Test
	void fieldsAreConverted() {
		assertThat(this.hub.call("wallet-1", 20L, Long.class).join()).isEqualTo(520);
		assertThat(this.hub.call("purse-1", 20L, Long.class).join()).as("a subclass").isEqualTo(720);
	}

	@Test
	void subtypeWithAStableNameIsRenamed() {
		assertThat(this.hub.storedState("till-1").join().orElseThrow().strip())
			.isEqualTo("{\"payments\":[{\"kind\":\"card\",\"lastDigits\":\"4242\"}]}");
		assertThat(this.hub.<List<Payment>>call("till-1", new Payment.Transfer("DE02")).join())
			.containsExactly(new Payment.Card("4242"), new Payment.Transfer("DE02"));
	}

	@Test
	void typeIsRenamed() {
		assertThat(this.hub.call("cart-1", "milk", Integer.class).join()).isEqualTo(2);
		assertThat(this.hub.call("cart-2", "milk", Integer.class).join()).isEqualTo(2);
		assertThat(this.hub.call("cart-3", "milk", Integer.class).join()).isEqualTo(1);
		assertThat(this.hub.stored(StoredQuery.all().withIdPrefix("cart-")).join().items())
			.extracting(StoredProcessInfo::type)
			.containsExactly("cart", "cart", "cart");
	}

	private static ConfigurableApplicationContext start(Class<?>... beans) {
		List<Class<?>> classes = new ArrayList<>(List.of(beans));
		classes.add(DataSourceAutoConfiguration.class);
		classes.add(ProcessStoreAutoConfiguration.class);
		return new LoopbackCluster(1).start(0,
				List.of("processhub.store.type=jdbc",
						"spring.datasource.url=jdbc:h2:mem:stateversions;DB_CLOSE_DELAY=-1"),
				classes.toArray(Class<?>[]::new));
	}

	@HubProcess(value = "customer", onDemand = "customer-*", durable = Durability.STORE)
	static class FirstCustomer {

		@ProcessState
		private String name = "";

		@ProcessState
		private String fax = "";

		@OnMessage
		void rename(String name) {
			this.name = name;
		}

	}

	@HubProcess(value = "wallet", onDemand = "wallet-*", durable = Durability.STORE)
	static class FirstWallet {

		@ProcessState
		private long euros;

		@OnMessage
		void deposit(Long amount) {
			this.euros += amount;
		}

	}

	@HubProcess(value = "purse", onDemand = "purse-*", durable = Durability.STORE)
	static class FirstPurse extends FirstWallet {

	}

	@HubProcess(value = "purse", onDemand = "purse-*", durable = Durability.STORE, stateVersion = 2)
	static class SecondPurse extends WalletProcess {

	}

	@HubProcess(value = "basket", onDemand = "cart-*", idle = "1s", durable = Durability.STORE)
	static class FirstBasket extends CartProcess {

	}

	@JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "kind")
	@JsonSubTypes(@JsonSubTypes.Type(value = CreditCard.class, name = "card"))
	sealed interface FirstPayment {

	}

	record CreditCard(String lastDigits) implements FirstPayment {
	}

	@HubProcess(value = "till", onDemand = "till-*", durable = Durability.STORE)
	static class FirstTill {

		@ProcessState
		private final List<FirstPayment> payments = new ArrayList<>();

		@OnMessage
		void pay(FirstPayment payment) {
			this.payments.add(payment);
		}

	}

	@HubProcess(value = "till", onDemand = "till-*", durable = Durability.STORE)
	static class SecondTill {

		@ProcessState
		private final List<Payment> payments = new ArrayList<>();

		@OnMessage
		List<Payment> pay(Payment payment) {
			this.payments.add(payment);
			return List.copyOf(this.payments);
		}

	}

}
