/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.counter;

import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessSpec;
import io.processhub.test.AutoConfigureTestProcessHub;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests of {@link Counter} and {@link CounterController}.
 */
@Tag("integration")
@SpringBootTest
@AutoConfigureTestProcessHub
class CounterTests {

	@Autowired
	private CounterController controller;

	@Autowired
	private ProcessHubTester tester;

	@Test
	void answersWhoeverCalls(@Autowired ProcessHubOperations hub) {
		long value = hub.client(Counter.class, "counter-1").add(5);
		assertThat(value).isEqualTo(5);
		long total = hub.client(Counter.class, ProcessSpec.of("total", "counter")).add(value);
		assertThat(total).isEqualTo(5);
	}

	@Test
	void goesOnCountingWhereItMoves() {
		List<String> ids = IntStream.range(0, 20).mapToObj(Integer::toString).toList();
		assertThat(ids.stream().map(this::count)).containsOnly(1L);
		TestHubNode second = this.tester.startNode("second");
		assertThat(this.controller.nodes()).hasSize(20).containsValue("second");
		assertThat(ids.stream().map(this::count)).containsOnly(2L);
		second.stop();
		assertThat(this.controller.nodes()).doesNotContainValue("second");
		assertThat(ids.stream().map(this::count)).containsOnly(3L);
	}

	private long count(String id) {
		return this.controller.add(id);
	}

}
