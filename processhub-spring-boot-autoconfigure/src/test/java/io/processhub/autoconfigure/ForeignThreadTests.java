/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jmx.export.annotation.ManagedOperation;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for annotations that run a method of a process class on another thread.
 */
@Tag("integration")
@ExtendWith(OutputCaptureExtension.class)
class ForeignThreadTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withBean(RecordingHubFactory.class);

	@ParameterizedTest
	@ValueSource(classes = { Direct.class, Repeated.class, Composed.class, Inherited.class })
	void scheduledIsRejected(Class<?> process) {
		this.runner.withUserConfiguration(Scheduling.class, process).run((context) -> {
			assertThat(context).hasFailed();
			FailureAnalysis analysis = FailureAnalyses.of(context.getStartupFailure());
			assertThat(analysis.getDescription()).contains("'process' has @Scheduled on its method 'tick'");
			assertThat(analysis.getAction()).contains("timer or a reminder");
		});
	}

	@ParameterizedTest
	@CsvSource({ "Direct, @Scheduled on its method 'tick'", "AsyncMethod, @Async on its method 'work'",
			"AsyncClass, @Async on its class", "Listening, @QueueListener on its method 'receive'",
			"Managed, @ManagedOperation on its method 'reset'" })
	void annotationThatMayBeHarmlessCausesAWarning(String process, String warning, CapturedOutput output)
			throws ClassNotFoundException {
		this.runner.withUserConfiguration(Class.forName(getClass().getName() + "$" + process)).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).containsOnlyOnce("The @HubProcess bean 'process' has " + warning);
		});
	}

	@Test
	void otherAnnotationsAndScheduledSingletonsAreAccepted(CapturedOutput output) {
		this.runner.withUserConfiguration(Scheduling.class, Ticking.class, Ordinary.class).run((context) -> {
			assertThat(context).hasNotFailed();
			assertThat(output).doesNotContain("another thread");
		});
	}

	@EnableScheduling
	static class Scheduling {

	}

	@Scheduled(fixedDelayString = "1h")
	@Retention(RetentionPolicy.RUNTIME)
	@interface Hourly {

	}

	@Retention(RetentionPolicy.RUNTIME)
	@interface QueueListener {

	}

	static class Ticking {

		@Scheduled(fixedDelayString = "1h")
		private void tick() {
		}

	}

	@HubProcess("process")
	static class Inherited extends Ticking {

	}

	@HubProcess("process")
	static class Direct {

		@Scheduled(fixedDelayString = "1h")
		void tick() {
		}

	}

	@HubProcess("process")
	static class Repeated {

		@Scheduled(fixedDelayString = "1h")
		@Scheduled(fixedDelayString = "2h")
		void tick() {
		}

	}

	@HubProcess("process")
	static class Composed {

		@Hourly
		void tick() {
		}

	}

	@HubProcess("process")
	static class AsyncMethod {

		@Async
		void work() {
		}

	}

	@Async
	@HubProcess("process")
	static class AsyncClass {

	}

	@HubProcess("process")
	static class Listening {

		@QueueListener
		void receive(String message) {
		}

	}

	@HubProcess("process")
	static class Managed {

		@ManagedOperation
		public void reset() {
		}

	}

	@HubProcess("process")
	static class Ordinary {

		@OnMessage
		@Transactional
		void handle(String message) {
		}

	}

}
