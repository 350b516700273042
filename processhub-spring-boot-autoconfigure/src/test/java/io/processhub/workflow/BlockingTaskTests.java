/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.sql.Connection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import com.jayway.jsonpath.JsonPath;
import com.zaxxer.hikari.HikariDataSource;
import org.awaitility.core.ConditionFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.support.JdbcUtils;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.MessageInfo;
import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.core.ProcessHubs;
import io.processhub.diagnostics.HubDiagnostics;
import io.processhub.process.ProcessContext;
import io.processhub.process.RequestFailure;
import io.processhub.process.TaskContext;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTestAutoConfiguration;
import io.processhub.test.ProcessHubTester;
import io.processhub.testing.transaction.Ledger;
import io.processhub.testing.transaction.TestDatabase;
import io.processhub.testing.transaction.TransactionConfiguration;
import io.processhub.testing.transaction.TransactionSetup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for tasks that block a thread and a connection, with a real pool in manual time.
 */
@Tag("integration")
@Timeout(120)
@ExtendWith(OutputCaptureExtension.class)
class BlockingTaskTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(3);

	private static final ConditionFactory WAIT = await().pollInterval(Duration.ofMillis(10))
		.atMost(Duration.ofSeconds(60));

	private final Steps steps = new Steps();

	private final Semaphore begun = new Semaphore(0);

	private final CompletableFuture<Void> gate = new CompletableFuture<>();

	private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();

	private TestDatabase database;

	private ProcessHubOperations hub;

	private ManualTime time;

	private void start(TransactionSetup setup, String... properties) {
		this.database = setup.createDatabase();
		TestPropertyValues.of(this.database.properties(this.database.url()))
			.and("spring.datasource.hikari.maximum-pool-size=5", "test.timeout=" + TIMEOUT,
					"processhub.messages.retry.max-attempts=1")
			.and(properties)
			.applyTo(this.context);
		this.context.registerBean(Steps.class, () -> this.steps);
		this.context.register(Application.class);
		this.context.refresh();
		this.hub = this.context.getBean(ProcessHubOperations.class);
		this.time = this.context.getBean(ManualTime.class);
	}

	@AfterEach
	void stop() {
		this.gate.complete(null);
		this.context.close();
	}

	@Test
	void timeoutInterruptsTheTaskAndRollsBackDespiteNoRollbackFor() throws Exception {
		start(TransactionSetup.H2_JPA);
		this.steps.on("a", (run) -> {
			this.context.getBean(Ledger.class).add("a", "entry");
			this.begun.release();
			this.gate.get();
		});
		runIntoTimeout(new Export("a", 0));
		assertTimedOut();
		assertThat(this.database.ledger("a")).isEmpty();
	}

	@Test
	void timeoutOfTheLastAttemptIsAnUnknownOutcome() throws Exception {
		CompletableFuture<RequestFailure> reported = new CompletableFuture<>();
		this.context.register(Requester.class);
		this.context.registerBean(Report.class, () -> new Report(reported));
		start(TransactionSetup.H2_JDBC);
		this.steps.on("a", (run) -> {
			this.begun.release();
			this.gate.get();
		});
		this.hub.call("requester-1", new Export("a", 0)).join();
		this.begun.acquire();
		this.time.advanceWithoutWaiting(TIMEOUT);
		assertThat(reported.get().isOutcomeUnknown()).isTrue();
		assertThat(reported.get().isCausedBy(TimeoutException.class)).isTrue();
	}

	@Test
	void timeoutInterruptsAMonoThatBlocksItsSubscriber() throws Exception {
		start(TransactionSetup.H2_JDBC);
		this.steps.on("a", (run) -> {
			this.begun.release();
			this.gate.get();
		});
		runIntoTimeout("a");
		assertTimedOut();
	}

	@Test
	void blockedAttemptIsListedWithItsRequesterAndStackUntilItEnds() throws Exception {
		this.context.register(Requester.class);
		this.context.registerBean(Report.class, () -> new Report(new CompletableFuture<>()));
		start(TransactionSetup.H2_JDBC);
		this.steps.on("a", (run) -> {
			this.begun.release();
			this.gate.join();
		});
		this.hub.send("requester-1", new Export("a", 7));
		this.begun.acquire();
		this.time.advanceWithoutWaiting(Duration.ofSeconds(1));
		Map<String, Object> attempt = attempts().get(0);
		assertThat(attempt).containsEntry("requester", "requester-1")
			.containsEntry("key", "7")
			.containsEntry("status", "running");
		assertThat(attempt.get("stack")).asString().contains("Exports.export").doesNotContain("TaskExecution");
		this.hub.dropMessage(Long.parseLong((String) attempt.get("id"))).join();
		WAIT.untilAsserted(() -> assertThat(attempts()).extracting("status").containsExactly("cancelled"));
		WAIT.untilAsserted(() -> {
			this.time.advanceWithoutWaiting(Duration.ofSeconds(1));
			assertThat(attempts()).extracting("status").containsExactly("abandoned");
		});
		this.gate.complete(null);
		WAIT.until(() -> attempts().isEmpty());
	}

	private List<Map<String, Object>> attempts() {
		HubDiagnostics diagnostics = HubDiagnostics.of(this.context.getBean(ProcessHubs.class), this.hub.hubId());
		return JsonPath.read(diagnostics.tasks("").toCompletableFuture().join().toJson(), "$.tasks[*].attempts[*]");
	}

	@Test
	void abandonedAttemptIsLoggedWithItsStackAndCannotCommit(CapturedOutput output) throws Exception {
		start(TransactionSetup.H2_JDBC);
		this.steps.on("a", (run) -> {
			this.context.getBean(Ledger.class).add("a", "entry");
			this.begun.release();
			this.gate.join();
		});
		runIntoTimeout(new Export("a", 0));
		WAIT.until(() -> {
			this.time.advanceWithoutWaiting(Duration.ofMillis(500));
			return output.getAll().contains("is abandoned");
		});
		this.gate.complete(null);
		assertTimedOut();
		assertThat(output.getAll()).containsSubsequence("is abandoned", "CancellationException", "Exports.export");
		assertThat(this.database.ledger("a")).isEmpty();
	}

	@Test
	void transactionalTasksOfManyKeysLeaveAConnection() throws Exception {
		start(TransactionSetup.H2_JDBC);
		this.steps.on("a", (run) -> {
			this.begun.release();
			this.gate.get();
		});
		IntStream.range(0, 30).forEach((tenant) -> this.hub.submit(new Export("a", tenant)));
		this.begun.acquire(3);
		this.steps.on("other", (run) -> this.begun.release());
		WAIT.until(() -> this.hub.size() == 30);
		this.hub.submit("other");
		this.begun.acquire();
		pool().getConnection().close();
		assertThat(this.steps.runs("a")).hasSize(3);
		assertThat(Thread.getAllStackTraces().values())
			.filteredOn((stack) -> Arrays.toString(stack).contains("Exports"))
			.hasSizeLessThan(12);
		this.gate.complete(null);
		assertThat(failures()).isEmpty();
		assertThat(this.steps.runs("a")).hasSize(30);
	}

	@ParameterizedTest
	@NullSource
	@ValueSource(ints = 0)
	void hungTransactionalTasksOfOneKeyDoNotBlockAnotherKey(@Nullable Integer tenant) throws Exception {
		start(TransactionSetup.H2_JDBC);
		this.steps.on("hung", (run) -> {
			this.begun.release();
			this.gate.get();
		});
		IntStream.range(0, 10).forEach((task) -> this.hub.submit(new Export("hung", tenant)));
		this.begun.acquire(2);
		this.steps.on("healthy", (run) -> this.begun.release());
		IntStream.range(0, 3).forEach((task) -> this.hub.submit(new Export("healthy", 1)));
		WAIT.until(() -> this.steps.runs("healthy").size() == 3);
		assertThat(this.steps.runs("hung")).hasSize(2);
		this.gate.complete(null);
		assertThat(failures()).isEmpty();
		assertThat(this.steps.runs("hung")).hasSize(10);
	}

	@Test
	void waitingForAnExhaustedPoolUsesNoAttempt(CapturedOutput output) throws Exception {
		start(TransactionSetup.H2_JPA, "spring.datasource.hikari.connection-timeout=1000");
		List<Connection> connections = new ArrayList<>();
		for (int i = 0; i < 5; i++) {
			connections.add(pool().getConnection());
		}
		this.hub.submit(new Export("a", 0));
		WAIT.until(() -> output.getAll().contains("No database connection is available"));
		connections.forEach(JdbcUtils::closeConnection);
		this.time.advance(Duration.ofSeconds(2));
		assertThat(failures()).isEmpty();
		assertThat(this.steps.runs("a")).extracting(Steps.Run::attempt).containsExactly(1);
	}

	private HikariDataSource pool() {
		return this.context.getBean(HikariDataSource.class);
	}

	private void runIntoTimeout(Object task) throws InterruptedException {
		this.hub.submit(task);
		this.begun.acquire();
		this.time.advanceWithoutWaiting(TIMEOUT);
	}

	private void assertTimedOut() {
		assertThat(failures()).singleElement().extracting(MessageInfo::error).asString().contains("TimeoutException");
	}

	private List<MessageInfo> failures() {
		this.context.getBean(ProcessHubTester.class).awaitQuiet();
		return this.hub.messages(MessageQuery.of(MessageStatus.FAILED)).join().items();
	}

	record Export(String name, @Nullable Integer tenant) {
	}

	record Report(CompletableFuture<RequestFailure> failure) {
	}

	@HubProcess(onDemand = "requester-*", durable = Durability.STORE)
	static class Requester {

		@ProcessState
		int requests;

		@Autowired
		private Report report;

		@OnMessage
		void export(Export export, ProcessContext context) {
			this.requests++;
			context.request(export);
		}

		@OnFailure
		void failed(Export export, RequestFailure failure) {
			this.report.failure().complete(failure);
		}

	}

	static class Exports {

		@Autowired
		private Steps steps;

		@HubTask(per = "tenant", timeout = "${test.timeout}")
		@Transactional(noRollbackFor = InterruptedException.class)
		void export(Export export, TaskContext task) throws Exception {
			this.steps.run(export.name(), task);
		}

		@HubTask(timeout = "${test.timeout}")
		Mono<Void> fetch(String name) {
			return Mono.fromRunnable(() -> this.steps.run(name));
		}

	}

	@Configuration(proxyBeanMethods = false)
	@AutoConfigurationPackage
	@ImportAutoConfiguration({ ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class,
			ProcessHubTestAutoConfiguration.class })
	@Import({ TransactionConfiguration.class, Exports.class })
	static class Application {

	}

}
