/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.stateversions;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.processhub.ProcessHubOperations;
import io.processhub.StoredProcessInfo;
import io.processhub.StoredQuery;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.test.ProcessHubTestAutoConfiguration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests that the second release of an application reads the state of the first.
 */
class ChangingCodeTests {

	private final InMemoryProcessStore store = new InMemoryProcessStore(Instant::now);

	@Test
	void fieldsAreAddedRenamedAndConverted() {
		run((hub) -> {
			hub.call("customer-1", "Ann Lee").join();
			hub.call("wallet-1", 5L).join();
		}, FirstCustomer.class, FirstWallet.class);
		run((hub) -> {
			assertThat(hub.call("customer-1", "Hello", String.class).join()).isEqualTo("Hello, Ann Lee (en)");
			assertThat(hub.call("wallet-1", 20L, Long.class).join()).isEqualTo(520);
		}, CustomerProcess.class, WalletProcess.class, WalletUpgrade.class);
	}

	@Test
	void subtypeWithAStableNameIsRenamed() {
		run((hub) -> {
			hub.call("till-1", new CreditCard("4242")).join();
			assertThat(hub.storedState("till-1").join().orElseThrow().strip())
				.isEqualTo("{\"payments\":[{\"kind\":\"card\",\"lastDigits\":\"4242\"}]}");
		}, FirstTill.class);
		run((hub) -> assertThat(hub.<List<Payment>>call("till-1", new Payment.Transfer("DE02")).join())
			.containsExactly(new Payment.Card("4242"), new Payment.Transfer("DE02")), SecondTill.class);
	}

	@Test
	void typeIsRenamed() {
		run((hub) -> {
			hub.call("cart-1", "tea").join();
			await().until(() -> !hub.stored(StoredQuery.all().withAsleep(true)).join().items().isEmpty());
			hub.call("cart-2", "tea").join();
		}, FirstBasket.class);
		run((hub) -> {
			assertThat(hub.call("cart-1", "milk", Integer.class).join()).isEqualTo(2);
			assertThat(hub.call("cart-2", "milk", Integer.class).join()).isEqualTo(2);
			assertThat(hub.call("cart-3", "milk", Integer.class).join()).isEqualTo(1);
			assertThat(hub.stored(StoredQuery.all()).join().items()).extracting(StoredProcessInfo::type)
				.containsExactly("basket", "basket", "cart");
		}, CartProcess.class, BasketProcess.class);
	}

	private void run(Consumer<ProcessHubOperations> test, Class<?>... beans) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessHubTestAutoConfiguration.class,
					ProcessHubAutoConfiguration.class, ProcessStoreAutoConfiguration.class))
			.withPropertyValues("processhub-test.time=system")
			.withBean(InMemoryProcessStore.class, () -> this.store)
			.withUserConfiguration(beans)
			.run((context) -> test.accept(context.getBean(ProcessHubOperations.class)));
	}

	@HubProcess(value = "customer", onDemand = "customer-*", durable = Durability.STORE)
	static class FirstCustomer {

		@ProcessState
		private String name = "";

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
