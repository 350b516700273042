/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Flux;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Import;
import org.springframework.scheduling.annotation.Async;

import io.processhub.MessageQuery;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnFailure;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.OnReply;
import io.processhub.annotation.ProcessState;
import io.processhub.annotation.Redelivery;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.context.HubConfigurationException;
import io.processhub.process.RequestFailure;
import io.processhub.process.StateProjection;
import io.processhub.store.ProcessStore;
import io.processhub.test.InMemoryProcessStore;
import io.processhub.test.ProcessHubTestAutoConfiguration;
import io.processhub.test.ProcessHubTester;
import io.processhub.workflow.Clerk.Read;
import io.processhub.workflow.Clerk.Work;
import io.processhub.workflow.Jobs.Job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for the mistakes that are refused at startup, and for stores without workflows.
 */
@Tag("integration")
class WorkflowConfigurationTests {

	private final ApplicationContextRunner withoutStore = new ApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(ProcessStoreAutoConfiguration.class, ProcessHubAutoConfiguration.class))
		.withUserConfiguration(Steps.class);

	private final ApplicationContextRunner runner = this.withoutStore
		.withConfiguration(AutoConfigurations.of(ProcessHubTestAutoConfiguration.class))
		.withPropertyValues("processhub-test.time=system");

	static Stream<Arguments> mistakes() {
		return Stream.of(Arguments.of(TwoTasks.class, "give each task its own class"),
				Arguments.of(WrongParameters.class, "optionally followed by a TaskContext"),
				Arguments.of(Asynchronous.class, "remove @Async"), Arguments.of(PlainFuture.class, "plain Future"),
				Arguments.of(NoConcurrency.class, "concurrency '0'"),
				Arguments.of(ZeroTimeout.class, "timeout '0s' must be positive"),
				Arguments.of(StreamReply.class, "whose items are discarded"),
				Arguments.of(RateWithoutUnit.class, "such as 100/s"),
				Arguments.of(UnknownVariable.class, "available as #job"),
				Arguments.of(WrongDelay.class, "@Redelivery of method 'run'"),
				Arguments.of(TaskInProcess.class, "singleton bean"),
				Arguments.of(UnstoredRequester.class, "only a stored process"),
				Arguments.of(FailureWithoutRequest.class, "must take the request"),
				Arguments.of(ExpiryWithoutIdle.class, "cannot expire"),
				Arguments.of(UnstoredJournal.class, "cannot keep a journal"),
				Arguments.of(ShortJournal.class, "would keep its journal for PT30S"),
				Arguments.of(ContentsWithoutJournal.class, "but no journal"),
				Arguments.of(WrongReply.class, "takes a java.lang.String"),
				Arguments.of(UnstoredProjection.class, "cannot share a transaction"));
	}

	@ParameterizedTest
	@MethodSource("mistakes")
	void mistakeIsRefused(Class<?> bean, String text) {
		assertRefused(this.runner.withUserConfiguration(bean), text);
	}

	@Test
	void journalIsRefusedIfProcessesContinueWithoutTheStore() {
		assertRefused(
				this.runner.withUserConfiguration(JournalTests.Journaled.class)
					.withPropertyValues("processhub.hubs.default.durability.when-store-fails=cluster"),
				"cannot continue without its database");
	}

	@Test
	void taskNeedsAStore() {
		assertRefused(this.withoutStore.withUserConfiguration(Jobs.class), "needs a store");
	}

	@Test
	void wildcardTypeDoesNotTakeTheQueueOfAnUnknownTask() {
		this.runner.withUserConfiguration(Expiring.class).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			hub.send("processhub.task:Jobs.Job:", new Job("a"), SendOptions.durable()).join();
			context.getBean(ProcessHubTester.class).awaitQuiet();
			assertThat(hub.size()).isZero();
			assertThat(hub.messages(MessageQuery.of(MessageStatus.STUCK)).join().items()).hasSize(1);
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void startupWarnsAboutMessagesWithoutAHandler(CapturedOutput output) {
		ProcessStore store = new InMemoryProcessStore();
		ApplicationContextRunner application = this.runner.withBean(ProcessStore.class, () -> store)
			.withUserConfiguration(Clerk.Plain.class);
		SendOptions later = SendOptions.durable().after(Duration.ofDays(1));
		application.withUserConfiguration(Jobs.class).run((context) -> {
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			Stream.of(new Work("a"), new Read()).forEach((message) -> hub.send("plain-1", message, later).join());
			hub.submit(new Job("a"), later).join();
		});
		application.run((context) -> await().untilAsserted(() -> assertThat(output)
			.contains("such as Clerk.Read for process 'plain-1'", "no @HubTask with the name 'Jobs.Job'")
			.doesNotContain("such as Clerk.Work")));
	}

	private static void assertRefused(ApplicationContextRunner runner, String text) {
		runner.run((context) -> assertThat(context).getFailure()
			.hasStackTraceContaining(HubConfigurationException.class.getName())
			.hasStackTraceContaining(text));
	}

	@HubProcess(durable = Durability.STORE)
	static class Requester {

		@ProcessState
		int count;

		@OnReply
		void on(Job job) {
		}

	}

	static class PlainFuture {

		@HubTask
		Future<?> run(Job job) {
			return new CompletableFuture<>();
		}

	}

	@HubProcess(durable = Durability.STORE, onDemand = "*", idle = "1m", expireAfter = "1d")
	static class Expiring {

		@ProcessState
		int count;

	}

	static class TwoTasks {

		@HubTask
		void first(Job job) {
		}

		@HubTask
		void second(Job job) {
		}

	}

	static class WrongParameters {

		@HubTask
		void run(Job job, String other) {
		}

	}

	static class Asynchronous {

		@Async
		@HubTask
		void run(Job job) {
		}

	}

	static class NoConcurrency {

		@HubTask(concurrency = "0")
		void run(Job job) {
		}

	}

	static class ZeroTimeout {

		@HubTask(timeout = "0s")
		void run(Job job) {
		}

	}

	static class StreamTask {

		@HubTask
		Flux<String> run(Job job) {
			return Flux.just("a");
		}

	}

	@HubProcess(value = "stream", durable = Durability.STORE)
	@Import(StreamTask.class)
	static class StreamReply {

		@ProcessState
		int count;

		@OnReply
		void on(Job job, String item) {
		}

	}

	static class RateWithoutUnit {

		@HubTask(rate = "100")
		void run(Job job) {
		}

	}

	static class UnknownVariable {

		@HubTask(per = "#task.tenant")
		void run(Job job) {
		}

	}

	static class WrongDelay {

		@HubTask
		@Redelivery(initialDelay = "soon")
		void run(Job job) {
		}

	}

	@HubProcess
	static class TaskInProcess {

		@HubTask
		void run(Job job) {
		}

	}

	@HubProcess(durable = Durability.NONE)
	static class UnstoredRequester {

		@OnReply
		void on(Job job) {
		}

	}

	@HubProcess
	static class FailureWithoutRequest {

		@OnFailure
		void on(RequestFailure failure) {
		}

	}

	@HubProcess(expireAfter = "90d")
	static class ExpiryWithoutIdle {

	}

	@HubProcess(durable = Durability.STORE)
	@Import(Jobs.class)
	static class WrongReply {

		@ProcessState
		int count;

		@OnReply
		void on(Job job, String reply) {
		}

	}

	@Import(Clerk.Plain.class)
	static class UnstoredProjection implements StateProjection<Clerk.Plain> {

		@Override
		public void update(String id, Clerk.Plain process) {
		}

		@Override
		public void remove(String id) {
		}

	}

	@HubProcess(journal = "30d", durable = Durability.CLUSTER)
	static class UnstoredJournal {

		@ProcessState
		int count;

		@OnMessage
		void handle(String message) {
		}

	}

	@HubProcess(durable = Durability.STORE, journal = "30s")
	static class ShortJournal {

		@ProcessState
		int count;

		@OnMessage
		void handle(String message) {
		}

	}

	@HubProcess(durable = Durability.STORE, journalContents = true)
	static class ContentsWithoutJournal {

		@ProcessState
		int count;

		@OnMessage
		void handle(String message) {
		}

	}

}
