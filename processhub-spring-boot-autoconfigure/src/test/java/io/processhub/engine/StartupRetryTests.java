/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.ProcessUnavailableException;
import io.processhub.annotation.Durability;
import io.processhub.directory.SlotCommand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

/**
 * Tests for a node whose requests to the directory fail during its startup.
 */
class StartupRetryTests {

	private final TestCluster cluster = new TestCluster();

	private final RuntimeException lost = new ProcessUnavailableException("test", null, "The request was lost");

	@ParameterizedTest
	@ValueSource(classes = { SlotCommand.ReadAll.class, SlotCommand.Digest.class })
	void nodeStartsAfterLostRequests(Class<?> request) {
		this.cluster.durability = Durability.STORE;
		String id = this.cluster.startOn(this.cluster.join("m1"));
		AtomicInteger attempts = new AtomicInteger();
		this.cluster.commands = (command) -> {
			if (request.isInstance(command) && attempts.incrementAndGet() <= 5) {
				throw this.lost;
			}
		};
		assertThat(this.cluster.join("m2").hub.contains(id)).isTrue();
		assertThat(attempts).hasValueGreaterThan(5);
	}

	@Test
	void startupFailsWithTheCauseIfEveryRequestFails() {
		this.cluster.commands = (command) -> {
			throw this.lost;
		};
		assertThatRuntimeException().isThrownBy(() -> this.cluster.join("m1")).withCause(this.lost);
	}

}
