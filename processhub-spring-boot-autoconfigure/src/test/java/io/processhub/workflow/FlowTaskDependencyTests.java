/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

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
 * Tests for a task that returns a Kotlin {@link Flow} which the hub cannot collect.
 */
@Tag("integration")
class FlowTaskDependencyTests {

	@Test
	void startupFailsWithoutTheReactorBridge() throws Exception {
		MissingDependency.runWithout("kotlinx-coroutines-reactor", Application.class);
	}

	static class Application implements Runnable {

		@Override
		public void run() {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(ProcessStoreAutoConfiguration.class,
						ProcessHubAutoConfiguration.class, ProcessHubTestAutoConfiguration.class))
				.withUserConfiguration(Application.class)
				.run((context) -> assertThat(context).getFailure()
					.hasStackTraceContaining("a task that returns a Flow needs the dependency"));
		}

		@HubTask
		Flow<String> export(String name) {
			return FlowKt.flowOf(name);
		}

	}

}
