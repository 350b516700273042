/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import jakarta.persistence.EntityManagerFactory;
import org.aspectj.lang.ProceedingJoinPoint;
import org.aspectj.lang.annotation.Around;
import org.aspectj.lang.annotation.Aspect;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.aop.framework.AopContext;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.EnableAspectJAutoProxy;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.event.TransactionalEventListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import io.processhub.ProcessCallException;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.StateProjection;
import io.processhub.process.TaskContext;
import io.processhub.testing.transaction.DatabaseCluster;
import io.processhub.testing.transaction.EmbeddedSetups;
import io.processhub.testing.transaction.ExtendedSetups;
import io.processhub.testing.transaction.Ledger;
import io.processhub.testing.transaction.LedgerEntry;
import io.processhub.testing.transaction.ServerSetups;
import io.processhub.testing.transaction.TransactionConfiguration;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests that a commit is acknowledged only if it has happened, wherever application code
 * runs in the transaction.
 */
@Tag("integration")
class TransactionPhaseTests {

	@Nested
	@EmbeddedSetups
	class Embedded extends Cases {

	}

	@Nested
	@ServerSetups
	class OnServers extends Cases {

	}

	@Nested
	@ExtendedSetups
	class Extended extends Cases {

	}

	@Timeout(120)
	@TestInstance(TestInstance.Lifecycle.PER_CLASS)
	abstract static class Cases {

		private final Steps steps = new Steps();

		@Parameter
		private TransactionSetup setup;

		private DatabaseCluster cluster;

		private ProcessHubOperations hub;

		private String id;

		@BeforeParameterizedClassInvocation
		void start() throws IOException {
			this.cluster = new DatabaseCluster(this.setup, 1, (node) -> {
				node.registerBean(Steps.class, () -> this.steps);
				node.register(Application.class);
			});
			this.hub = this.cluster.bean(ProcessHubOperations.class);
			this.cluster.bean(ConfigurableTransactionManager.class).addListener(new TransactionExecutionListener() {

				@Override
				public void beforeCommit(TransactionExecution transaction) {
					Cases.this.steps.run("listener");
				}

			});
		}

		@AfterParameterizedClassInvocation
		void stop() throws IOException {
			if (this.cluster != null) {
				this.cluster.close();
			}
		}

		@BeforeEach
		void nextId() {
			this.steps.clear();
			this.id = "till-" + UUID.randomUUID();
		}

		@ParameterizedTest
		@EnumSource
		void silentRollbackFailsTheHandler(Phase phase) {
			this.steps.once("a", in(phase, this::rollBackSilently));
			assertOnlySecondCallCommits(new Sale("a"));
		}

		@ParameterizedTest
		@EnumSource
		void silentRollbackFailsTheTransactionOfAProjection(Phase phase) {
			this.steps.once("update " + this.id, in(phase, this::rollBackSilently));
			assertOnlySecondCallCommits("a");
		}

		@ParameterizedTest
		@EnumSource(names = "EXECUTION_LISTENER", mode = EnumSource.Mode.EXCLUDE)
		void silentRollbackInAProjectionFailsTheTransactionalHandler(Phase phase) {
			this.steps.once("update " + this.id, in(phase, this::rollBackSilently));
			assertOnlySecondCallCommits(new Sale("a"));
		}

		@Test
		void eventOfAProjectionReachesItsListenerBeforeTheHandlerCommits() {
			this.steps.once("update " + this.id,
					in(Phase.EVENT_LISTENER, () -> this.cluster.bean(Ledger.class).add(this.id, "audit")));
			this.hub.call(this.id, new Sale("a")).join();
			assertThat(ledger()).containsExactly("a", "audit");
		}

		@ParameterizedTest
		@EnumSource(names = { "METHOD", "FLUSH" })
		void deadlockAfterAnImplicitCommitAndTheSaveFailsTheHandler(Phase phase) {
			this.cluster.database().assumeSilentRollbacks();
			this.cluster.database().assumeImplicitCommits();
			this.steps.once("a",
					(run) -> this.cluster.database().commitImplicitly(this.cluster.bean(JdbcTemplate.class)));
			this.steps.once("update " + this.id, in(phase, this::rollBackSilently));
			assertOnlySecondCallCommits(new Sale("a"));
		}

		@Test
		void rollbackOnlyInAProjectionFailsTheTransactionalHandler() {
			this.steps.once("update " + this.id,
					(run) -> transactions().executeWithoutResult(TransactionStatus::setRollbackOnly));
			assertOnlySecondCallCommits(new Sale("a"));
		}

		@ParameterizedTest
		@EnumSource
		void silentRollbackRetriesTheTask(Phase phase) {
			this.steps.once("task", in(phase, this::rollBackSilently));
			submit(new Sale(this.id));
			assertThat(ledger()).containsExactly("attempt 2");
		}

		@ParameterizedTest
		@EnumSource
		void silentRollbackFailsTheSenderOfADurableMessage(Phase phase) {
			this.cluster.database().assumeSilentRollbacks();
			this.steps.once("service", in(phase, this::rollBackSilently));
			List<CompletableFuture<Void>> sent = new ArrayList<>();
			assertThatExceptionOfType(UnexpectedRollbackException.class)
				.isThrownBy(() -> transactions().executeWithoutResult((status) -> {
					sent.add(this.hub.send(this.id, "a", SendOptions.durable()));
					this.steps.run("service");
				}));
			assertThatExceptionOfType(CompletionException.class).isThrownBy(sent.get(0)::join);
		}

		@ParameterizedTest
		@EnumSource
		void firstDurableMessageCanBeSentInEveryPhase(Phase phase) {
			this.steps.once("service", in(phase, () -> this.hub.send(this.id, "a", SendOptions.durable())));
			transactions().executeWithoutResult((status) -> this.steps.run("service"));
			awaitMessages();
			assertThat(ledger()).containsExactly("a");
			assertThat(this.cluster.database()
				.jdbc()
				.queryForList("SELECT PROCESS_ID FROM PROCESSHUB_PROCESS WHERE HUB_ID = ' transaction'")).isEmpty();
		}

		@Test
		void checkedExceptionOfATaskInACircularReferenceRollsBack() {
			this.steps.once("task", Steps.throwing(new IOException()));
			submit(new Refund(this.id));
			assertThat(ledger()).containsExactly("attempt 2");
		}

		@Test
		void fallbackOfAnAspectWithinTheTransactionIsCommitted() {
			this.steps.once("task", Steps.throwing(new Clerk.Declined()));
			submit(new Sale(this.id));
			assertThat(ledger()).containsExactly("attempt 1", "fallback");
		}

		@Test
		void innerTransactionOfAnOverloadDoesNotCommitTheState() {
			this.steps.once("a", (run) -> {
				((Till) AopContext.currentProxy())
					.on(() -> this.hub.send(this.id + "-other", "c", SendOptions.durable()));
				throw new Clerk.Declined();
			});
			assertOnlySecondCallCommits(new Sale("a"));
			awaitMessages();
		}

		private void assertOnlySecondCallCommits(Object first) {
			assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> this.hub.call(this.id, first).join())
				.withCauseInstanceOf(ProcessCallException.class);
			assertThat(this.hub.<List<String>>call(this.id, "b").join()).containsExactly("b").isEqualTo(ledger());
		}

		private Steps.Step in(Phase phase, Runnable action) {
			assumeTrue(phase != Phase.FLUSH || this.setup.isJpa(), "Only JPA has a flush");
			return switch (phase) {
				case METHOD -> (run) -> action.run();
				case EVENT_LISTENER -> (run) -> this.cluster.bean(Events.class).publisher().publishEvent(action);
				case EXECUTION_LISTENER -> (run) -> this.steps.once("listener", (later) -> action.run());
				case FLUSH -> (run) -> SharedEntityManagerCreator
					.createSharedEntityManager(this.cluster.bean(EntityManagerFactory.class))
					.persist(new LedgerEntry(action));
				case BEFORE_COMPLETION -> (run) -> TransactionSynchronizationManager
					.registerSynchronization(new TransactionSynchronization() {

						@Override
						public void beforeCompletion() {
							action.run();
						}

					});
			};
		}

		private void rollBackSilently() {
			this.cluster.database().rollBackSilently(this.cluster.bean(JdbcTemplate.class));
		}

		private TransactionTemplate transactions() {
			return this.cluster.bean(TransactionTemplate.class);
		}

		private List<String> ledger() {
			return this.cluster.database().ledger(this.id);
		}

		private void submit(Object task) {
			this.hub.submit(task).join();
			awaitMessages();
		}

		private void awaitMessages() {
			await().atMost(DatabaseCluster.TIMEOUT)
				.until(() -> this.cluster.database()
					.jdbc()
					.queryForList("SELECT ID FROM PROCESSHUB_MESSAGE WHERE PHASE < 3")
					.isEmpty());
		}

	}

	enum Phase {

		METHOD, EVENT_LISTENER, BEFORE_COMPLETION, EXECUTION_LISTENER, FLUSH

	}

	record Sale(String name) {
	}

	@HubProcess(value = "till", onDemand = "till-*", durable = Durability.STORE)
	static class Till {

		@ProcessState
		final List<String> log = new ArrayList<>();

		@Autowired
		private Steps steps;

		@OnMessage
		List<String> on(String entry) {
			this.log.add(entry);
			this.steps.run(entry);
			return List.copyOf(this.log);
		}

		@OnMessage
		@Transactional
		void on(Sale sale) {
			on(sale.name());
		}

		@Transactional(propagation = Propagation.REQUIRES_NEW)
		void on(Runnable action) {
			action.run();
		}

	}

	record TillRows(Ledger ledger, Steps steps) implements StateProjection<Till> {

		@Override
		public void update(String id, Till till) {
			this.ledger.add(id, till.log.get(till.log.size() - 1));
			this.steps.run("update " + id);
		}

		@Override
		public void remove(String id) {
		}

	}

	static class Billing {

		@Autowired
		private Ledger ledger;

		@Autowired
		private Steps steps;

		@HubTask
		@Transactional
		void bill(Sale sale, TaskContext task) throws Exception {
			this.ledger.add(sale.name(), "attempt " + task.attempt());
			this.steps.run("task", task);
		}

	}

	record Refund(String name) {
	}

	static class Refunds {

		@Autowired
		private Refunds circularReference;

		@Autowired
		private Billing billing;

		@HubTask
		@Transactional
		void refund(Refund refund, TaskContext task) throws Exception {
			this.billing.bill(new Sale(refund.name()), task);
		}

	}

	@Aspect
	static class Fallback {

		@Autowired
		private Ledger ledger;

		@Around("within(io.processhub.workflow..*) && execution(void bill(..))")
		void fallBack(ProceedingJoinPoint call) throws Throwable {
			try {
				call.proceed();
			}
			catch (Clerk.Declined ex) {
				this.ledger.add(((Sale) call.getArgs()[0]).name(), "fallback");
			}
		}

	}

	record Events(ApplicationEventPublisher publisher) {

		@TransactionalEventListener(phase = TransactionPhase.BEFORE_COMMIT)
		void on(Runnable action) {
			action.run();
		}

	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@EnableAspectJAutoProxy(exposeProxy = true)
	@ImportAutoConfiguration({ ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class })
	@Import({ TransactionConfiguration.class, Till.class, TillRows.class, Billing.class, Refunds.class, Fallback.class,
			Events.class })
	static class Application {

	}

}
