/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow.Publisher;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.SubmissionPublisher;
import java.util.concurrent.atomic.AtomicInteger;

import io.reactivex.rxjava3.core.Maybe;
import io.reactivex.rxjava3.core.Single;
import io.smallrye.mutiny.Uni;
import org.h2.Driver;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.reactivestreams.FlowAdapters;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessHubHook;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.hook.HookKey;
import io.processhub.hook.PostChildrenStart;
import io.processhub.test.ProcessHubTestAutoConfiguration;
import io.processhub.testing.MissingDependency;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Tests for handlers, tasks and hooks that return a {@link Publisher} while Reactor is
 * not on the class path.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class PublisherWithoutReactorTests {

	@Test
	void hubSubscribesToThePublisherOfAHandlerTaskOrHook(CapturedOutput output) throws Exception {
		MissingDependency.runWithout("reactor-", Application.class);
		assertThat(output).contains("IOException: Told to fail").doesNotContain("UndeclaredThrowableException");
	}

	@Test
	void taskThatReturnsAnotherStreamTypeFailsTheStartup() throws Exception {
		MissingDependency.runWithout("reactor-", ReactiveStreamsApplication.class);
	}

	@Test
	void taskThatReturnsAnRxJavaSingleFailsTheStartup() throws Exception {
		MissingDependency.runWithout("reactor-", RxJavaApplication.class);
	}

	@Test
	void taskThatReturnsAMutinyUniFailsTheStartupEvenWithoutReactiveStreams() throws Exception {
		MissingDependency.runWithout("react", MutinyApplication.class);
	}

	@Test
	void rxJavaValueOfAHookOrOneWayHandlerIsReportedOnce(CapturedOutput output) throws Exception {
		MissingDependency.runWithout("reactor-", DiscardingApplication.class);
		assertThat(output.getAll().lines().filter((line) -> line.contains("cannot subscribe")))
			.allMatch((line) -> line.endsWith("Add the dependency io.projectreactor:reactor-core"))
			.satisfiesExactlyInAnyOrder((line) -> assertThat(line).contains("SingleJust"),
					(line) -> assertThat(line).contains("MaybeJust"));
	}

	private static void assertStartupNeedsReactor(Class<?> application) {
		contextRunner().withUserConfiguration(application)
			.run((context) -> assertThat(context).getFailure()
				.hasStackTraceContaining("needs the dependency io.projectreactor:reactor-core"));
	}

	private static ApplicationContextRunner contextRunner() {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class,
					ProcessHubAutoConfiguration.class, ProcessHubTestAutoConfiguration.class))
			.withPropertyValues("processhub-test.time=system");
	}

	static class ReactiveStreamsApplication implements Runnable {

		@Override
		public void run() {
			assertStartupNeedsReactor(ReactiveStreamsApplication.class);
		}

		@HubTask
		org.reactivestreams.Publisher<String> export(Export export) {
			return FlowAdapters.toPublisher(Application.recording("task", export.fails()));
		}

	}

	static class RxJavaApplication implements Runnable {

		@Override
		public void run() {
			assertStartupNeedsReactor(RxJavaApplication.class);
		}

		@HubTask
		Single<String> export(Export export) {
			return Single.fromCallable(export::toString);
		}

	}

	static class MutinyApplication implements Runnable {

		@Override
		public void run() {
			assertStartupNeedsReactor(MutinyApplication.class);
		}

		@HubTask
		Uni<String> export(Export export) {
			return Uni.createFrom().item(export::toString);
		}

	}

	static class DiscardingApplication implements Runnable {

		private static final AtomicInteger hookCalls = new AtomicInteger();

		@Override
		public void run() {
			contextRunner().withUserConfiguration(DiscardingApplication.class, RxJavaExporter.class).run((context) -> {
				ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
				for (String id : List.of("first", "second")) {
					hub.start(ProcessSpec.of(id, "exporter")).toCompletionStage().toCompletableFuture().join();
					hub.send(id, new Export(false));
					hub.call(id, "done?", Boolean.class, Application.TIMEOUT).join();
				}
				await().atMost(Application.TIMEOUT).until(() -> hookCalls.get() >= 2);
			});
		}

		@ProcessHubHook(HookKey.POST_CHILDREN_START)
		Maybe<String> started() {
			hookCalls.incrementAndGet();
			return Maybe.just("hook");
		}

	}

	@HubProcess("exporter")
	static class RxJavaExporter {

		@OnMessage
		Single<String> on(Export export) {
			return Single.just("handler");
		}

		@OnMessage
		boolean on(String query) {
			return true;
		}

	}

	@EnableTransactionManagement
	static class Application implements Runnable {

		private static final Duration TIMEOUT = Duration.ofSeconds(30);

		private static final BlockingQueue<String> events = new LinkedBlockingQueue<>();

		private static final SubmissionPublisher<String> unfinished = new SubmissionPublisher<>(Runnable::run, 1);

		@Override
		public void run() {
			contextRunner().withUserConfiguration(Application.class, Exporter.class)
				.run((context) -> exercise(context.getBean(ProcessHubOperations.class)));
		}

		private static void exercise(ProcessHubOperations hub) {
			hub.start(ProcessSpec.of("exporter", "exporter")).toCompletionStage().toCompletableFuture().join();
			expect("hook");
			hub.submit(new Export(false)).join();
			expect("task");
			hub.send("exporter", new Export(false));
			expect("handler", "committed");
			hub.send("exporter", new Export(true));
			expect("handler", "rolled back");

			hub.send("exporter", 1);
			CompletableFuture<Boolean> later = hub.call("exporter", "closed?", Boolean.class, TIMEOUT);
			await().atMost(TIMEOUT).until(unfinished::hasSubscribers);
			unfinished.submit("discarded");
			assertThat(later).isNotDone();
			unfinished.close();
			assertThat(later).succeedsWithin(TIMEOUT).isEqualTo(true);
			assertThat(events).isEmpty();
		}

		private static void expect(String... expected) {
			await().atMost(TIMEOUT).untilAsserted(() -> assertThat(events).containsExactly(expected));
			events.clear();
		}

		/**
		 * Return a publisher that records an event for each subscription, and then ends.
		 */
		static Publisher<String> recording(String event, boolean fails) {
			return (subscriber) -> {
				events.add(event);
				SubmissionPublisher<String> items = new SubmissionPublisher<>();
				items.subscribe(subscriber);
				items.submit(event);
				if (fails) {
					items.closeExceptionally(new IOException("Told to fail"));
				}
				items.close();
			};
		}

		@Bean
		JdbcTransactionManager transactionManager() {
			// DriverManager loads its drivers only once, so it must not do so in this
			// class loader
			return new JdbcTransactionManager(new SimpleDriverDataSource(new Driver(), "jdbc:h2:mem:"));
		}

		@HubTask
		Publisher<String> export(Export export) {
			return recording("task", export.fails());
		}

		@ProcessHubHook(HookKey.POST_CHILDREN_START)
		@Nullable Publisher<String> started(PostChildrenStart event) {
			return event.processIds().contains("exporter") ? recording("hook", false) : null;
		}

	}

	@HubProcess("exporter")
	static class Exporter {

		@OnMessage
		@Transactional
		Publisher<String> on(Export export) {
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {

				@Override
				public void afterCompletion(int status) {
					Application.events.add((status == STATUS_COMMITTED) ? "committed" : "rolled back");
				}

			});
			return Application.recording("handler", export.fails());
		}

		@OnMessage
		Publisher<String> on(Integer message) {
			return Application.unfinished;
		}

		@OnMessage
		boolean on(String query) {
			return Application.unfinished.isClosed();
		}

	}

	record Export(boolean fails) {
	}

}
