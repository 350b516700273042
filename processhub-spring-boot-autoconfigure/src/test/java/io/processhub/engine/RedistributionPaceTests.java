/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.directory.Slots;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the order and pace at which processes fail over and migrate.
 */
class RedistributionPaceTests {

	private static final int PROCESSES = 1000;

	private static final int INITIAL_WINDOW = 64;

	private TestCluster cluster = new TestCluster();

	private Member first;

	@BeforeEach
	void startProcesses() {
		this.first = this.cluster.join("m1");
		this.cluster.await(this.first.hub.start(
				IntStream.range(0, PROCESSES).mapToObj((i) -> ProcessSpec.of("p" + i, TestCluster.TYPE)).toList(),
				StartOptions.defaults()))
			.orThrow();
	}

	@Test
	void stalledSlotDelaysOnlyTheFailoverOfItsOwnProcesses() {
		Member second = this.cluster.join("m2");
		List<String> orphans = List.copyOf(second.parts().supervisor().ids());
		int slot = Slots.of(orphans.get(0));
		this.cluster.stalledSlots.add(slot);
		this.cluster.kill(second);
		this.cluster.advance(Duration.ofMillis(50));
		assertThat(orphans).allMatch((id) -> this.first.parts().supervisor().contains(id) == (Slots.of(id) != slot));
		this.cluster.release();
		this.cluster.advance(Duration.ofMillis(1));
		assertThat(this.first.parts().supervisor().ids()).hasSize(PROCESSES);
	}

	@Test
	void quickNodeGetsItsShareWithoutAPause() {
		Member second = addSlowNode();
		second.unstick();
		this.cluster.advance(Duration.ofMillis(1));
		assertThat(assignedTo(second)).isGreaterThan(PROCESSES / 3);
	}

	@Test
	void slowNodeGetsOneSmallBatchPerSecond() {
		Member second = addSlowNode();
		assertThat(assignedTo(second)).isEqualTo(INITIAL_WINDOW);
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(assignedTo(second)).isEqualTo(2 * INITIAL_WINDOW);
	}

	@Test
	void remainingBatchesOfStoredProcessesStayDuringAStoreOutage() {
		this.cluster = new TestCluster();
		this.cluster.durability = Durability.STORE;
		startProcesses();
		Member second = addSlowNode();
		this.cluster.storeAway = true;
		this.first.hub.send(this.cluster.idOn(this.first), 1L);
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(assignedTo(second)).isBetween(1L, PROCESSES / 3L);
	}

	@Test
	void shutdownIsNotPaced() {
		Member second = this.cluster.join("m2");
		second.stuck = true;
		this.first.engine.stop(Duration.ofSeconds(20));
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(assignedTo(second)).isEqualTo(PROCESSES);
	}

	@Test
	void shutdownSavesTheStateOfAMoveWhoseOnlyTargetIsLost() {
		Member second = this.cluster.join("m2");
		Member starting = this.cluster.begin("m3");
		String id = this.cluster.idOn(this.first);
		this.cluster.await(this.first.hub.call(id, 1L));
		this.first.stuck = true;
		CompletionStage<?> stopped = this.first.engine.stop(Duration.ofSeconds(20));
		this.cluster.advance(Duration.ofSeconds(3));
		this.cluster.kill(second);
		this.cluster.advance(Duration.ofMillis(300));
		this.first.unstick();
		this.cluster.await(stopped);
		this.cluster.kill(this.first);
		this.cluster.await(starting.engine.start());
		assertThat(this.cluster.await(starting.hub.call(id, 1L, Long.class))).isEqualTo(2);
	}

	/**
	 * Add a node whose workers are blocked from the moment at which it takes processes.
	 */
	private Member addSlowNode() {
		Member second = this.cluster.begin("m2");
		this.cluster.await(second.engine.start(false));
		second.stuck = true;
		second.engine.takeProcesses();
		this.cluster.advance(Duration.ofMillis(100));
		return second;
	}

	private long assignedTo(Member member) {
		return this.cluster.directory()
			.values()
			.stream()
			.filter((record) -> record.node().equals(member.hub.localNode().id()))
			.count();
	}

}
