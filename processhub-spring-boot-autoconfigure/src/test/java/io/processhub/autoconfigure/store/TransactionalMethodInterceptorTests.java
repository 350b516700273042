/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.store;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAttributeSourceAdvisor;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.processhub.supervisor.TransactionListener;
import io.processhub.supervisor.TransactionOrigin;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link TransactionalMethodInterceptor}.
 */
class TransactionalMethodInterceptorTests {

	private final List<@Nullable Object> reported = new ArrayList<>();

	private final List<TransactionListener> hubs = List.of(new TransactionListener() {

		@Override
		public void afterReturn(TransactionOrigin origin, Object bean, @Nullable Object value) {
			TransactionalMethodInterceptorTests.this.reported.add(value);
		}

	});

	private final TransactionalMethodInterceptor interceptor = new TransactionalMethodInterceptor(() -> this.hubs);

	private final Service service = transactionalService();

	private final Advised proxy = (Advised) this.service;

	@Test
	void reportsOnlyImmutableValuesIfThereIsAPersistenceContext() {
		this.interceptor.addTo(this.proxy);
		Price price = new Price(BigDecimal.ONE, new Price(BigDecimal.TEN, null));
		TransactionSynchronizationManager.bindResource("session", new ResourceHolderSupport() {
		});
		try {
			this.service.echo(null);
			this.service.echo(1L);
			this.service.echo(price);
			this.service.echo(new ArrayList<>());
			this.service.echo(new Basket(new ArrayList<>()));
		}
		finally {
			TransactionSynchronizationManager.unbindResource("session");
		}
		assertThat(this.reported).containsExactly(null, 1L, price);
	}

	@Test
	void reportsMutableValuesOfAJdbcTransaction() {
		this.interceptor.addTo(this.proxy);
		Basket basket = new Basket(new ArrayList<>());
		this.service.echo(basket);
		assertThat(this.reported).containsExactly(basket);
	}

	@Test
	void ignoresAMethodThatJoinsTheTransaction() {
		this.interceptor.addTo(this.proxy);
		this.service.delegate(this.service);
		assertThat(this.reported).containsExactly("outer");
	}

	@Test
	void reportsTheResultOfAdviceWithinTheTransaction() {
		this.proxy.addAdvice((MethodInterceptor) (invocation) -> "filtered");
		this.interceptor.addTo(this.proxy);
		this.service.echo("secret");
		assertThat(this.reported).containsExactly("filtered");
	}

	@Test
	void reportsNothingIfAdviceIsAddedAroundTheTransaction() {
		this.interceptor.addTo(this.proxy);
		this.proxy.addAdvice(0, (MethodInterceptor) MethodInvocation::proceed);
		this.service.echo("secret");
		assertThat(this.reported).isEmpty();
	}

	@Test
	void transactionCommitsIfTheMethodReturnsACompletedMinimalStage() {
		this.interceptor.addTo(this.proxy);
		List<Integer> statuses = new ArrayList<>();
		CompletionStage<String> reply = this.service.reply(CompletableFuture.completedStage("done"), statuses);
		assertThat(reply).isCompletedWithValue("done");
		assertThat(statuses).containsExactly(TransactionSynchronization.STATUS_COMMITTED);
	}

	@Test
	void transactionRollsBackIfTheMethodReturnsAFailedMinimalStage() {
		this.interceptor.addTo(this.proxy);
		List<Integer> statuses = new ArrayList<>();
		CompletionStage<String> reply = this.service.reply(CompletableFuture.failedStage(new IllegalStateException()),
				statuses);
		assertThat(reply).isCompletedExceptionally();
		assertThat(statuses).containsExactly(TransactionSynchronization.STATUS_ROLLED_BACK);
	}

	@Test
	void transactionCommitsIfTheMethodReturnsAPendingMinimalStage() {
		this.interceptor.addTo(this.proxy);
		List<Integer> statuses = new ArrayList<>();
		CompletableFuture<String> source = new CompletableFuture<>();
		CompletionStage<String> reply = this.service.reply(source.minimalCompletionStage(), statuses);
		assertThat(statuses).containsExactly(TransactionSynchronization.STATUS_COMMITTED);
		source.complete("later");
		assertThat(reply).isCompletedWithValue("later");
	}

	@Test
	void transactionCommitsIfAMethodThatJoinsItReturnsAMinimalStage() {
		this.interceptor.addTo(this.proxy);
		List<Integer> statuses = new ArrayList<>();
		assertThat(this.service.delegateReply(this.service, statuses)).isCompletedWithValue("inner");
		assertThat(statuses).containsExactly(TransactionSynchronization.STATUS_COMMITTED);
	}

	private Service transactionalService() {
		ConfigurableTransactionManager manager = new JdbcTransactionManager(
				new DriverManagerDataSource("jdbc:h2:mem:"));
		manager.addListener(new TransactionEventForwarder(List::of, this.interceptor, () -> 0));
		ProxyFactory factory = new ProxyFactory(new Service());
		factory.addAdvisor(new TransactionAttributeSourceAdvisor(
				new TransactionInterceptor(manager, new AnnotationTransactionAttributeSource())));
		return (Service) factory.getProxy();
	}

	@Transactional
	static class Service {

		public @Nullable Object echo(@Nullable Object value) {
			return value;
		}

		public String delegate(Service self) {
			self.echo("inner");
			return "outer";
		}

		public CompletionStage<String> reply(CompletionStage<String> stage, List<Integer> statuses) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCompletion(int status) {
					statuses.add(status);
				}

			});
			return stage;
		}

		public CompletionStage<String> delegateReply(Service self, List<Integer> statuses) {
			return self.reply(CompletableFuture.completedStage("inner"), statuses);
		}

	}

	record Price(BigDecimal amount, @Nullable Price previous) {
	}

	record Basket(List<Price> prices) {
	}

}
