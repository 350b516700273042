/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.MockedStatic;

import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mockStatic;

/**
 * Tests for {@link SpringBootVersionCheck}.
 */
class SpringBootVersionCheckTests {

	@AutoClose
	private final MockedStatic<SpringBootVersion> boot = mockStatic(SpringBootVersion.class);

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withBean(RecordingHubFactory.class);

	@Test
	void olderVersionFailsWithAnAnalysisThatNamesTheSupportedVersions() {
		this.boot.when(SpringBootVersion::getVersion).thenReturn("3.5.7");
		this.runner.run((context) -> {
			assertThat(context).hasFailed();
			FailureAnalysis analysis = FailureAnalyses.of(context.getStartupFailure());
			assertThat(analysis.getDescription()).contains("requires Spring Boot 4", "runs on Spring Boot 3.5.7");
			assertThat(analysis.getAction()).contains("4.0 or a later 4.x");
		});
	}

	@Test
	void olderVersionIsAcceptedIfHubsAreDisabled() {
		this.boot.when(SpringBootVersion::getVersion).thenReturn("3.5.7");
		this.runner.withPropertyValues("processhub.enabled=false").run((context) -> assertThat(context).hasNotFailed());
	}

	@ParameterizedTest
	@ValueSource(strings = { "4.0.0", "10.0.0-M1" })
	void newerVersionIsAccepted(String version) {
		this.boot.when(SpringBootVersion::getVersion).thenReturn(version);
		this.runner.run((context) -> assertThat(context).hasNotFailed());
	}

}
