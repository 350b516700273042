/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.counter;

import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;

import io.processhub.ProcessHubOperations;
import io.processhub.test.ProcessHubTest;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The test of the getting started guide.
 */
@ProcessHubTest(verifySerialization = true)
class CounterProcessTests {

	@Test
	void adds(@Autowired ProcessHubOperations hub) {
		Counter counter = hub.client(Counter.class, "counter-a");
		counter.add(2);
		assertThat(counter.add(3)).isEqualTo(5);
	}

}
