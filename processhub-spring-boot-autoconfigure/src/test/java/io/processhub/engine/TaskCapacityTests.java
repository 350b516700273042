/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for queues that wait because their node runs as many tasks as it can.
 */
class TaskCapacityTests extends AbstractTaskQueueTests {

	private static final int REGULAR_LIMIT = 256;

	private final Member member = join("m1");

	@Test
	void waitingQueuesTakeTurnsWhenSingleTasksEnd() {
		IntStream.range(0, REGULAR_LIMIT / 4).forEach((key) -> submit(this.member, "early" + key, 4));
		List<Run> early = running();
		assertThat(early).hasSize(REGULAR_LIMIT);
		// Each of these queues starts one task on a reserved thread
		List.of("a", "b", "c").forEach((key) -> submit(this.member, key, CONCURRENCY));
		this.runs.clear();
		for (Run run : early.subList(0, 9)) {
			run.end();
			this.cluster.advance(Duration.ofMillis(100));
		}
		assertThat(this.runs).extracting((run) -> run.task().charAt(0)).containsExactly('a', 'b', 'c', 'a', 'b', 'c');
	}

}
