/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

import javax.sql.DataSource;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.init.DatabasePopulatorUtils;
import org.springframework.jdbc.datasource.init.ResourceDatabasePopulator;

import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.SendOptions;
import io.processhub.autoconfigure.LoopbackCluster;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.testing.TestTables;
import io.processhub.workflow.Clerk.Read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

/**
 * Tests that the rows in {@code workflows.sql} open, as they must in every later version.
 * They are a requester with three open requests, one request with its timeout, a reply, a
 * failure, and a submitted task.
 */
class WorkflowFormatTests {

	private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";

	private final DataSource dataSource = new DriverManagerDataSource(this.url, "sa", "");

	@BeforeEach
	void loadRows() {
		execute("workflows.sql");
	}

	@Test
	void storedWorkflowContinues() {
		assertWorkflowContinues();
	}

	@Test
	void committedExceptionReachesTheRequester() {
		execute("workflows-exception.sql");
		assertWorkflowContinues();
	}

	@Test
	void outcomesOfATaskWhoseClassWasRenamedReachTheRequester() {
		assertThat(new JdbcTemplate(this.dataSource).update("""
				UPDATE PROCESSHUB_MESSAGE SET BODY = STRINGTOUTF8(REPLACE(UTF8TOSTRING(BODY), 'Jobs$Job', 'FormerJob'))
				WHERE UTF8TOSTRING(BODY) LIKE '%Jobs$Job%'""")).isEqualTo(3);
		assertWorkflowContinues();
	}

	@Test
	void resumedRequestWithTooManyLostRunsHasAnUnknownOutcome() {
		execute("workflows-lost-runs.sql");
		application(this.url).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			assertThat(hub.tasks("Jobs.Job").isPaused().join()).isTrue();
			hub.tasks("Jobs.Job").resume().join();
			await().atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(hub.<List<String>>call("stored-1", new Read()).join())
					.containsExactly("ask", "unknown c"));
		});
	}

	@Test
	void endOfAStreamIsAFailureForARequesterThatExpectsAValue() {
		execute("workflows-stream.sql");
		assertWorkflowEndsWith(List.of("ask", "unknown a", "declined b", "unknown c", "reply c"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void storedRequestIsCancelledByItsNameOrItsTimeout(boolean byName) {
		execute("workflows-cancellation.sql");
		application(this.url).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			context.getBean(Steps.class).on("cancel", (run) -> run.context().cancelRequest("step"));
			if (byName) {
				hub.call("stored-1", "cancel").join();
			}
			else {
				letDeadlinesPass();
			}
			await().atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(hub.<List<String>>call("stored-1", new Read()).join())
					.contains("prevented b", "aborted c"));
		});
	}

	@Test
	void fanOutContinues() {
		execute("workflows-fan-out.sql");
		assertWorkflowContinues("unknown e");
	}

	@Test
	void messageThatExceedsTheLimitOfRequestsLeavesNothingEvenIfItsHandlerCatchesTheException() {
		TestTables.create(this.dataSource);
		new JdbcTemplate(this.dataSource)
			.update("""
					INSERT INTO PROCESSHUB_REQUEST (REQUEST_ID, HUB_ID, REQUESTER, TYPE, RECIPIENT, STATUS, FAILURE_REPORTED, SENT_AT)
					SELECT X, 'default', 'stored-1', 'Work', 'never', 'SENT', FALSE, 0 FROM SYSTEM_RANGE(4, 99999)""");
		application(this.url).withPropertyValues("processhub.messages.retry.max-attempts=1").run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			context.getBean(Steps.class).on("exceed", (run) -> {
				run.context().request("other", "within the limit");
				catchThrowable(() -> run.context().request("other", "above the limit"));
				catchThrowable(() -> run.context().checkpoint().join());
			});
			assertThatThrownBy(() -> hub.call("stored-1", "exceed").join())
				.hasMessageContaining("100000 open requests");
			hub.send("stored-1", "exceed", SendOptions.durable()).join();
			await().atMost(Duration.ofMinutes(1))
				.untilAsserted(() -> assertThat(hub.messages(MessageQuery.of(MessageStatus.FAILED)).join().items())
					.anySatisfy((message) -> assertThat(message.error()).contains("100000 open requests")));
			assertThat(hub.<List<String>>call("stored-1", new Read()).join()).containsExactly("ask");
			assertThat(new JdbcTemplate(this.dataSource)
				.queryForList("SELECT ID FROM PROCESSHUB_MESSAGE WHERE PROCESS_ID = 'other'")).isEmpty();
		});
	}

	@Test
	void storedResultsAndWaitingRequestsOpen() {
		execute("workflows-results.sql");
		application(this.url).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			Steps steps = context.getBean(Steps.class);
			Duration timeout = Duration.ofMinutes(1);
			assertThat(hub.reference("stored-complete").result(Object.class, timeout).join())
				.isEqualTo(new Clerk.Receipt("done"));
			assertThatThrownBy(hub.reference("stored-failed").result(Object.class, timeout)::join)
				.hasMessageContaining("IllegalStateException: sold out");
			steps.on("finish", (run) -> run.context().complete(new Clerk.Receipt("child")));
			hub.call("stored-child", "finish").join();
			hub.stop("stored-doomed").join();
			await().atMost(timeout)
				.untilAsserted(() -> assertThat(hub.<List<String>>call("stored-parent", new Read()).join())
					.containsExactlyInAnyOrder("ask", "reply child", "unknown y"));
		});
	}

	private void letDeadlinesPass() {
		new JdbcTemplate(this.dataSource)
			.update("UPDATE PROCESSHUB_REQUEST SET DEADLINE = SIGN(DEADLINE), DUE_AT = 1 WHERE DUE_AT IS NOT NULL");
	}

	private void execute(String script) {
		DatabasePopulatorUtils.execute(
				new ResourceDatabasePopulator(new ClassPathResource("io/processhub/store/" + script)), this.dataSource);
	}

	private void assertWorkflowContinues(String... further) {
		assertWorkflowEndsWith(
				Stream.concat(Stream.of("ask", "reply a", "declined b", "unknown c", "reply c"), Stream.of(further))
					.toList());
	}

	private void assertWorkflowEndsWith(List<String> expected) {
		application(this.url).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			for (MessageStatus status : List.of(MessageStatus.FAILED, MessageStatus.DELAYED)) {
				hub.messages(MessageQuery.of(status))
					.join()
					.items()
					.forEach((message) -> hub.repeatMessage(message.id()).join());
			}
			letDeadlinesPass();
			await().atMost(Duration.ofMinutes(1))
				.until(() -> new JdbcTemplate(this.dataSource)
					.queryForList("SELECT REQUEST_ID FROM PROCESSHUB_REQUEST WHERE DUE_AT = 1"), List::isEmpty);
			hub.start(ProcessSpec.of("missing", "plain")).join().orThrow();
			await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> {
				assertThat(hub.<List<String>>call("stored-1", new Read()).join())
					.containsExactlyInAnyOrderElementsOf(expected);
				assertThat(context.getBean(Steps.class).runs("d")).hasSize(1);
			});
		});
	}

	static ApplicationContextRunner application(String url) {
		return new LoopbackCluster().application(0)
			.withConfiguration(
					AutoConfigurations.of(ProcessStoreAutoConfiguration.class, DataSourceAutoConfiguration.class))
			.withUserConfiguration(Steps.class, Clerk.Stored.class, Clerk.Plain.class, Jobs.class)
			.withPropertyValues("spring.application.name=office", "processhub.store.type=jdbc",
					"spring.datasource.url=" + url);
	}

}
