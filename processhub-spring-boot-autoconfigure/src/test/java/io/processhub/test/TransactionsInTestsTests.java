/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.time.Duration;
import java.util.concurrent.CompletionException;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.TestConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.context.ContextConfiguration;
import org.springframework.test.context.TestPropertySource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.test.slice.SliceApplication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for states that are saved in a transaction in a {@link ProcessHubTest}.
 */
@ProcessHubTest
@ContextConfiguration(classes = SliceApplication.class)
@Import({ TransactionsInTestsTests.Till.class, TransactionsInTestsTests.Tally.class,
		TransactionsInTestsTests.Transactions.class })
@TestPropertySource(properties = "processhub.store.type=jdbc")
class TransactionsInTestsTests {

	@Autowired
	private ProcessHubOperations hub;

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@Autowired
	private FailingCommits commits;

	@Test
	void stateAndMessagesAreLostIfTheCommitFails() {
		this.hub.start(ProcessSpec.of("till", "till"), ProcessSpec.of("drawer", "till")).join().orThrow();
		assertThat(this.hub.<Long>call("till", 5L).join()).isEqualTo(5);
		this.tester.awaitQuiet();
		this.commits.failing = true;
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> this.hub.call("till", 7L).join())
			.withMessageContaining("Told to fail");
		this.commits.failing = false;
		this.time.advance(Duration.ofSeconds(1));
		assertThat(this.hub.<Long>call("till", 1L).join()).isEqualTo(6);
		this.tester.awaitQuiet();
		assertThat(this.hub.<Integer>call("drawer", "receipts").join()).isEqualTo(2);
	}

	@Test
	void transactionOnTheClassIncludesTheStateAndIsNotOpenedToReadIt() {
		this.hub.start(ProcessSpec.of("tally", "tally")).join().orThrow();
		assertThat(this.hub.<Long>call("tally", 5L).join()).isEqualTo(5);
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> this.hub.call("tally", -7L).join())
			.withMessageContaining("negative");
		assertThat(this.hub.<Long>call("tally", 1L).join()).isEqualTo(6);
	}

	@Test
	void checkpointInAReadOnlyTransactionIsSavedOnItsOwn() {
		this.hub.start(ProcessSpec.of("counted", "tally")).join().orThrow();
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> this.hub.call("counted", 5).join())
			.withMessageContaining("Declined after the checkpoint");
		assertThat(this.hub.<Long>call("counted", 1L).join()).isEqualTo(6);
	}

	@Transactional
	@HubProcess(value = "tally", durable = Durability.STORE)
	static class Tally implements HandoverAware<Long> {

		private long sum;

		@OnMessage
		public long add(Long amount) {
			this.sum += amount;
			Assert.state(this.sum >= 0, "The sum is negative");
			return this.sum;
		}

		@OnMessage
		@Transactional(readOnly = true)
		public void addAndDecline(Integer amount, ProcessContext context) {
			this.sum += amount;
			context.checkpoint().join();
			throw new IllegalStateException("Declined after the checkpoint");
		}

		@Override
		public Long handoverState() {
			String transaction = TransactionSynchronizationManager.getCurrentTransactionName();
			assertThat(String.valueOf(transaction)).doesNotEndWith("handoverState");
			return this.sum;
		}

		@Override
		public void restoreState(Long state) {
			this.sum = state;
		}

	}

	@HubProcess(value = "till", durable = Durability.STORE)
	static class Till implements HandoverAware<Long> {

		private final ProcessHubOperations hub;

		private long sum;

		private int receipts;

		Till(ProcessHubOperations hub) {
			this.hub = hub;
		}

		@Transactional
		@OnMessage
		long pay(Long amount, ProcessContext context) {
			this.sum += amount;
			context.checkpoint();
			this.hub.send("drawer", "receipt");
			return this.sum;
		}

		@OnMessage
		int receipt(String text) {
			this.receipts += text.equals("receipt") ? 1 : 0;
			return this.receipts;
		}

		@Override
		public Long handoverState() {
			return this.sum;
		}

		@Override
		public void restoreState(Long state) {
			this.sum = state;
		}

	}

	@TestConfiguration(proxyBeanMethods = false)
	@EnableTransactionManagement
	static class Transactions {

		@Bean
		FailingCommits transactionManager() {
			return new FailingCommits();
		}

	}

	/**
	 * A {@link PlatformTransactionManager} without a database.
	 */
	static class FailingCommits extends AbstractPlatformTransactionManager {

		private static final long serialVersionUID = 1L;

		private volatile boolean failing;

		@Override
		protected Object doGetTransaction() {
			return this;
		}

		@Override
		protected void doBegin(Object transaction, TransactionDefinition definition) {
		}

		@Override
		protected void doCommit(DefaultTransactionStatus status) {
			if (this.failing) {
				throw new TransactionSystemException("Told to fail");
			}
		}

		@Override
		protected void doRollback(DefaultTransactionStatus status) {
		}

	}

}
