/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LruEviction}, with two hubs on one node.
 */
class LruEvictionTests {

	private static final long SIZE = 100;

	private static final long NOW = Duration.ofHours(1).toNanos();

	private final ProcessBudget budget = new ProcessBudget(10 * SIZE, HeapGauge.NONE);

	private final List<String> evicted = new ArrayList<>();

	private final Hub one = new Hub();

	private final Hub other = new Hub();

	@Test
	void oldestProcessesOfAllHubsAreEvictedUntilHalfOfTheBudgetIsFree() {
		List.of(10, 20, 60, 30).forEach((idle) -> this.one.add(idle, false));
		List.of(70, 40, 50).forEach((idle) -> this.other.add(idle, false));
		this.budget.makeRoom(NOW);
		assertThat(this.evicted).containsExactlyInAnyOrder("idle-70", "idle-60");
	}

	@Test
	void wokenProcessIsEvictedBeforeOneThatWasCalledInTheLastMinute() {
		List.of(10, 20, 30, 40, 50, 600).forEach((idle) -> this.one.add(idle, false));
		this.one.add(1, true);
		this.budget.makeRoom(NOW);
		assertThat(this.evicted).containsExactly("idle-600", "idle-1");
	}

	@Test
	void recentlyUsedProcessesAreEvictedOnlyWhenTheBudgetIsAlmostExhausted() {
		List.of(1, 1, 1, 1, 1, 1, 2).forEach((idle) -> this.one.add(idle, false));
		this.budget.makeRoom(NOW);
		assertThat(this.evicted).isEmpty();
		this.one.add(0, false);
		this.budget.makeRoom(NOW + Duration.ofMillis(100).toNanos());
		assertThat(this.evicted).startsWith("idle-2").doesNotContain("idle-0");
	}

	@Test
	void processesThatAreStillLeavingAreNotReplacedByFurtherEvictions() {
		List.of(10, 20, 30, 40, 50, 60, 70).forEach((idle) -> this.one.add(idle, false));
		this.one.hanging = true;
		this.budget.makeRoom(NOW);
		this.budget.makeRoom(NOW + Duration.ofSeconds(1).toNanos());
		assertThat(this.evicted).containsExactly("idle-70", "idle-60");
	}

	private final class Hub implements ProcessBudget.Tenant {

		private final ProcessShare share = LruEvictionTests.this.budget.addShare(true, SIZE);

		private final List<EvictionCandidate> processes = new ArrayList<>();

		private boolean hanging;

		Hub() {
			LruEvictionTests.this.budget.add(this);
		}

		void add(int idleSeconds, boolean woken) {
			String id = "idle-" + idleSeconds;
			this.share.add(id, SIZE, 0);
			this.processes.add(new EvictionCandidate(id, this.share, SIZE,
					NOW - Duration.ofSeconds(idleSeconds).toNanos(), woken));
		}

		@Override
		public void usageChanged() {
		}

		@Override
		public List<EvictionCandidate> findCandidates() {
			return this.processes;
		}

		@Override
		public void evict(List<EvictionCandidate> candidates, Consumer<EvictionCandidate> listener) {
			for (EvictionCandidate candidate : candidates) {
				LruEvictionTests.this.evicted.add(candidate.id());
				this.processes.remove(candidate);
				if (!this.hanging) {
					this.share.remove(SIZE);
					listener.accept(candidate);
				}
			}
		}

	}

}
