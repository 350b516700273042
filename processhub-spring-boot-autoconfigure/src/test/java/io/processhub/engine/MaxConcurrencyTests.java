/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.processhub.engine.LoadedCluster.Hang;
import io.processhub.engine.LoadedCluster.Work;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the limit on the handlers of a type, with handlers that return futures.
 */
class MaxConcurrencyTests {

	private final LoadedCluster loaded = new LoadedCluster(2);

	private final TestCluster cluster = this.loaded.cluster;

	private final Member one = this.cluster.join("one");

	@Test
	void processesTakeTurnsWithinTheLimit() {
		List<String> ids = this.loaded.start(this.one, 4);
		List<CompletableFuture<Object>> calls = ids.stream()
			.flatMap((id) -> Stream.generate(() -> this.one.hub.call(id, new Work(10))).limit(10))
			.toList();
		this.cluster.advance(Duration.ofMillis(200));
		assertThat(LoadedCluster.outcomes(calls)).containsOnlyKeys("ok");
		assertThat(this.loaded.mostRunning()).isEqualTo(2);
		assertThat(this.loaded.begun.subList(0, 4)).containsExactlyInAnyOrderElementsOf(ids);
	}

	@Test
	void waitingProcessCanMoveAndStop() {
		Member other = this.cluster.join("other");
		List<String> ids = this.loaded.start(this.one, 4);
		ids.subList(0, 2).forEach((id) -> this.one.hub.send(id, new Hang()));
		CompletableFuture<Long> moved = this.one.hub.call(ids.get(2), "add");
		CompletableFuture<Object> stopped = this.one.hub.call(ids.get(3), "add");
		this.cluster.run();
		assertThat(moved).isNotDone();
		this.cluster.await(this.one.hub.move(ids.get(2), other.hub.localNode()));
		this.cluster.await(this.one.hub.stop(ids.get(3)));
		assertThat(this.cluster.await(moved)).isOne();
		assertThat(LoadedCluster.outcomes(List.of(stopped))).containsOnlyKeys("ProcessNotFoundException");
	}

	@Test
	void permitsSurviveCrashesAndAbandonedHandlers() {
		List<String> ids = this.loaded.start(this.one, 4);
		ids.forEach((id) -> this.one.hub.send(id, "crash"));
		ids.subList(0, 2).forEach((id) -> this.one.hub.send(id, new Hang()));
		this.cluster.advance(Duration.ofSeconds(1));
		ids.subList(0, 2).forEach(this.one.hub::stop);
		this.cluster.advance(Duration.ofMinutes(2));
		ids.subList(2, 4).forEach((id) -> this.one.hub.send(id, new Work(10)));
		this.cluster.advance(Duration.ofMillis(10));
		assertThat(this.loaded.mostRunning()).isEqualTo(2);
	}

}
