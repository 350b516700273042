/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.durable;

import org.junit.jupiter.api.Test;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.autoconfigure.LoopbackCluster;

import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for durable messages in an application that has no store.
 */
class MessageTableTests {

	private final ApplicationContextRunner runner = new LoopbackCluster().application(0);

	@Test
	void withoutAStoreTheCallSaysWhatToAdd() {
		this.runner.run((context) -> assertThatIllegalStateException().isThrownBy(() -> send(context))
			.withMessageContaining("Add spring-boot-starter-jdbc with a DataSource"));
	}

	private static void send(ApplicationContext context) {
		context.getBean(ProcessHubOperations.class).send("stored-1", "sent", SendOptions.durable()).join();
	}

}
