/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link OwnerBatches}.
 */
class OwnerBatchesTests {

	private final Queue<Runnable> ticks = new ArrayDeque<>();

	private final OwnerBatches batches = new OwnerBatches(Runnable::run, this.ticks::add);

	private final Map<String, Executor> submitted = new LinkedHashMap<>();

	private final List<String> completed = new ArrayList<>();

	@Test
	void operationsWaitOnlyForTheBatchOfTheirOwner() {
		submit("a1", "a2", "a3", "b1");
		assertThat(this.submitted).containsOnlyKeys("a1", "b1");
		answer("a1", "a2");
		assertThat(this.completed).containsExactly("a1");
		answer("a3");
		assertThat(this.completed).containsExactly("a1", "a2", "a3");
	}

	@Test
	void stalledOperationDelaysOthersForTwoTicks() {
		submit("a1", "a2", "a3");
		answer("a1", "a3");
		submit("a4");
		this.ticks.remove().run();
		assertThat(this.submitted).doesNotContainKey("a4");
		this.ticks.remove().run();
		answer("a4", "a2");
		assertThat(this.completed).containsExactly("a1", "a3", "a4", "a2");
	}

	@Test
	void timerRunsOnlyWhileABatchIsInFlight() {
		submit("a1");
		answer("a1");
		this.ticks.remove().run();
		assertThat(this.ticks).isEmpty();
		submit("a2", "b1");
		assertThat(this.ticks).hasSize(1);
	}

	private void submit(String... names) {
		Stream.of(names)
			.forEach((name) -> this.batches.submit(name.charAt(0), (callbacks) -> this.submitted.put(name, callbacks)));
	}

	private void answer(String... names) {
		Stream.of(names).forEach((name) -> this.submitted.get(name).execute(() -> this.completed.add(name)));
	}

}
