/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure.threads;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import javax.sql.DataSource;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.HubTask;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.Redelivery;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;
import io.processhub.process.TaskContext;
import io.processhub.test.ManualTime;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the hubs do not close an H2 file when they cancel code that writes to it.
 */
@Tag("integration")
class H2FileInterruptTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(20);

	@TempDir
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "file, false", "async, true" })
	void taskThatTimesOutIsInterruptedOnlyIfTheFileSurvivesThat(String fileSystem, boolean interrupted) {
		application(fileSystem).withBean(Imports.class).run((context) -> {
			Writer writer = context.getBean(Writer.class);
			context.getBean(ProcessHubOperations.class).submit(new Import()).join();
			assertThat(writer.ended).succeedsWithin(TIMEOUT).isEqualTo(interrupted);
			writer.write();
		});
	}

	@Test
	void handlerThatExceedsItsShutdownTimeoutIsNotInterrupted() {
		application("file").withUserConfiguration(SlowProcess.class).run((context) -> {
			Writer writer = context.getBean(Writer.class);
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			hub.start(ProcessSpec.of("slow", "slow")).join().orThrow();
			hub.send("slow", Duration.ofSeconds(2));
			assertThat(writer.started).succeedsWithin(TIMEOUT);
			hub.stop("slow").join();
			assertThat(writer.ended).succeedsWithin(TIMEOUT).isEqualTo(false);
			writer.write();
		});
	}

	@ParameterizedTest
	@EnumSource
	void backgroundProcessSeesItsInterruptAndCanStillWrite(Loop loop) {
		application("file").withUserConfiguration(Poller.class).withBean(Loop.class, () -> loop).run((context) -> {
			Writer writer = context.getBean(Writer.class);
			ProcessHubOperations hub = context.getBean(ProcessHubOperations.class);
			hub.start(ProcessSpec.of("poller", "poller")).join().orThrow();
			assertThat(writer.started).succeedsWithin(TIMEOUT);
			hub.stop("poller").join();
			assertThat(writer.ended).succeedsWithin(TIMEOUT).isEqualTo(true);
			writer.write();
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void closedExecutorsInterruptTheirThreadsOnlyWithoutAFile(boolean hasFile) throws InterruptedException {
		H2FileInterruptPolicy policy = new H2FileInterruptPolicy(() -> hasFile);
		policy.afterSingletonsInstantiated();
		HubExecutors executors = HubExecutors.platformThreads(1, new ManualTime(), policy);
		List<Executor> pools = List.of(executors.workers("hub"), executors.continuations("hub"), executors.tasks(),
				executors.store());
		CountDownLatch started = new CountDownLatch(pools.size());
		CompletableFuture<Void> closed = new CompletableFuture<>();
		List<CompletableFuture<Boolean>> interrupted = pools.stream()
			.map((pool) -> CompletableFuture.supplyAsync(() -> {
				started.countDown();
				closed.join();
				return Thread.currentThread().isInterrupted();
			}, pool))
			.toList();
		assertThat(started.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();
		executors.close();
		closed.complete(null);
		assertThat(interrupted).allSatisfy((each) -> assertThat(each).succeedsWithin(TIMEOUT).isEqualTo(!hasFile));
	}

	private ApplicationContextRunner application(String fileSystem) {
		return new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class,
					DataSourceAutoConfiguration.class, ProcessStoreAutoConfiguration.class))
			.withPropertyValues(
					"spring.datasource.url=jdbc:h2:%s:%s".formatted(fileSystem, this.directory.resolve("shop")),
					"processhub.store.type=jdbc", "processhub.store.jdbc.initialize-schema=always",
					"processhub.cluster.discovery=none")
			.withBean(Writer.class);
	}

	/**
	 * The ways in which a loop waits for its interrupt.
	 */
	enum Loop {

		WRITES_WITHOUT_A_PAUSE, SLEEPS_AND_RESTORES_THE_INTERRUPT, COMPUTES_AND_CLEARS_THE_INTERRUPT

	}

	record Import() {
	}

	static class Writer {

		final CompletableFuture<Void> started = new CompletableFuture<>();

		/**
		 * Completes with whether the thread was interrupted, or with the failure of a
		 * write.
		 */
		final CompletableFuture<Boolean> ended = new CompletableFuture<>();

		private final JdbcTemplate jdbc;

		Writer(DataSource dataSource) {
			this.jdbc = new JdbcTemplate(dataSource);
			this.jdbc.execute("CREATE TABLE IMPORTED (N INT)");
		}

		void write() {
			assertThat(this.jdbc.update("INSERT INTO IMPORTED VALUES (1)")).isOne();
		}

		/**
		 * Write until a condition holds, and then once more.
		 */
		void writeUntil(BooleanSupplier done) {
			try {
				do {
					write();
					this.started.complete(null);
				}
				while (!done.getAsBoolean());
				write();
				this.ended.complete(Thread.currentThread().isInterrupted());
			}
			catch (RuntimeException ex) {
				this.ended.completeExceptionally(ex);
			}
		}

	}

	record Imports(Writer writer) {

		@HubTask(timeout = "300ms")
		@Redelivery(maxAttempts = 1)
		void run(Import job, TaskContext task) {
			this.writer.writeUntil(task::isCancelled);
		}

	}

	@HubProcess(value = "slow", durable = Durability.NONE, shutdownTimeout = "100ms")
	record SlowProcess(Writer writer) {

		@OnMessage
		void work(Duration duration) {
			long end = System.nanoTime() + duration.toNanos();
			this.writer.writeUntil(() -> System.nanoTime() - end > 0);
		}

	}

	@HubProcess(value = "poller", durable = Durability.NONE)
	record Poller(Writer writer, Loop loop) implements HubRunnable {

		@Override
		public void run(ProcessContext context) {
			this.writer.writeUntil(switch (this.loop) {
				case WRITES_WITHOUT_A_PAUSE -> Thread.currentThread()::isInterrupted;
				case SLEEPS_AND_RESTORES_THE_INTERRUPT -> Poller::sleepUntilInterrupted;
				case COMPUTES_AND_CLEARS_THE_INTERRUPT -> Poller::spinUntilInterrupted;
			});
		}

		private static boolean sleepUntilInterrupted() {
			try {
				Thread.sleep(Duration.ofHours(1));
				return false;
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return true;
			}
		}

		private static boolean spinUntilInterrupted() {
			while (!Thread.interrupted()) {
				Thread.onSpinWait();
			}
			Thread.currentThread().interrupt();
			return true;
		}

	}

}
