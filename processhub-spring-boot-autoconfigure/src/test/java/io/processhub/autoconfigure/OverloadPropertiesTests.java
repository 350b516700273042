/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.autoconfigure;

import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

import io.processhub.annotation.HubProcess;
import io.processhub.testing.FreePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for invalid limits on memory and concurrency.
 */
class OverloadPropertiesTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(ProcessHubAutoConfiguration.class))
		.withPropertyValues("processhub.cluster.name=test-" + UUID.randomUUID(),
				"processhub.cluster.port=" + FreePorts.firstOf(2), "processhub.cluster.port-count=2")
		.withUserConfiguration(Payment.class);

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "limit=0 | The maxConcurrency '0'", "limit=-1 | The maxConcurrency '-1'",
					"limit=many | The maxConcurrency 'many'", "limit=99999999999 | The maxConcurrency '99999999999'",
					"processhub.messages.memory-limit=0 | processhub.messages.memory-limit",
					"processhub.processes.memory-limit=100KB | processhub.processes.memory-limit",
					"processhub.messages.memory-limit=-5MB | processhub.messages.memory-limit" })
	void invalidLimitIsNamed(String property, String text) {
		this.runner.withPropertyValues(property)
			.run((context) -> assertThat(FailureAnalyses.of(context.getStartupFailure()).getDescription())
				.contains(text));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void memoryLimitBeyondTheHeapIsWarnedOf(CapturedOutput output) {
		this.runner.withPropertyValues("processhub.messages.memory-limit=1TB")
			.run((context) -> assertThat(context).hasNotFailed());
		assertThat(output).contains("'processhub.messages.memory-limit' is 1048576 MB, but the maximum heap is only");
	}

	@HubProcess(value = "payment", maxConcurrency = "${limit:8}")
	static class Payment {

	}

}
