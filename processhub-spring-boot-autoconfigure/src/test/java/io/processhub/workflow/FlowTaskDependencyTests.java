/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.util.concurrent.Flow.Publisher;

import kotlinx.coroutines.flow.Flow;
import kotlinx.coroutines.flow.FlowKt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import io.processhub.annotation.HubTask;
import io.processhub.autoconfigure.ProcessHubAutoConfiguration;
import io.processhub.autoconfigure.store.ProcessStoreAutoConfiguration;
import io.processhub.test.ProcessHubTestAutoConfiguration;
import io.processhub.testing.MissingDependency;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for a task that returns a Kotlin {@link Flow} or a {@link Publisher} to which the
 * hub cannot subscribe.
 */
@Tag("integration")
class FlowTaskDependencyTests {

	@Test
	void startupFailsWithoutTheReactorBridge() throws Exception {
		MissingDependency.runWithout("kotlinx-coroutines-reactor", Application.class);
	}

	@Test
	void startupFailsIfATaskReturnsAPublisherWithoutReactor() throws Exception {
		MissingDependency.runWithout("reactor-", PublisherApplication.class);
	}

	private static void assertStartupFails(Class<?> application, String reason) {
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class,
					ProcessHubAutoConfiguration.class, ProcessHubTestAutoConfiguration.class))
			.withUserConfiguration(application)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining(reason));
	}

	static class PublisherApplication implements Runnable {

		@Override
		public void run() {
			assertStartupFails(PublisherApplication.class, "a task that returns a publisher needs the dependency");
		}

		@HubTask
		Publisher<String> export(String name) {
			return (subscriber) -> subscriber.onError(new IllegalStateException(name));
		}

	}

	static class Application implements Runnable {

		@Override
		public void run() {
			assertStartupFails(Application.class, "a task that returns a Flow needs the dependency");
		}

		@HubTask
		Flow<String> export(String name) {
			return FlowKt.flowOf(name);
		}

	}

}
