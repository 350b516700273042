/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.NonTransientProcessException;
import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.process.When;
import io.processhub.store.EntryRefusedException;
import io.processhub.supervisor.definition.OnDemand;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for processes that the store refuses.
 */
class RefusedStatesTests {

	private static final Duration IDLE = Duration.ofMinutes(1);

	private final TestCluster cluster = new TestCluster();

	private Member member;

	@BeforeEach
	void join() {
		this.cluster.durability = Durability.STORE;
		this.cluster.onDemand = new OnDemand("room-*", IDLE);
		this.member = this.cluster.join("m1");
	}

	@Test
	void callFailsWithTheReasonAndTheProcessGoesOnFromItsLastSavedState() {
		add("room-1");
		this.cluster.refused.add("room-1");
		CompletableFuture<Object> refused = this.member.hub.call("room-1", "add");
		this.cluster.advance(Duration.ofMillis(100));
		assertThatThrownBy(refused::join).cause()
			.isInstanceOf(NonTransientProcessException.class)
			.hasMessageContaining("too long: room-1")
			.hasRootCauseInstanceOf(EntryRefusedException.class);
		assertThat(count("room-1")).isOne();
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.cluster.refusals).isOne();
		assertThat(this.member.engine.storeLag()).isZero();
		this.cluster.refused.clear();
		add("room-1");
		assertThat(count("room-1")).isEqualTo(2);
	}

	@Test
	void callerOnAnotherNodeGetsTheReason() {
		String id = this.cluster.startOn(this.cluster.join("m2"));
		this.cluster.refused.add(id);
		CompletableFuture<Object> refused = this.member.hub.call(id, "add");
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(refused).isCompletedExceptionally();
		assertThatThrownBy(refused::join).hasMessageContaining("too long: " + id);
	}

	@Test
	void everybodyHearsOfAMissingTable() {
		add("room-1");
		add("room-2");
		this.cluster.tableMissing = true;
		assertThat(callAll(List.of("room-1", "room-3")).values()).hasSize(2)
			.allSatisfy((failure) -> assertThat(failure).hasStackTraceContaining("no table"));
		this.member.hub.stop("room-2");
		this.cluster.advance(Duration.ofSeconds(1));
		this.cluster.tableMissing = false;
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(count("room-1")).isOne();
		assertThat(count("room-2")).as("stopped").isZero();
	}

	@Test
	void oneBadStateHarmsNoOther() {
		List<String> ids = IntStream.range(0, 40).mapToObj((i) -> "room-" + i).toList();
		ids.forEach(this::add);
		this.cluster.refused.add("room-7");
		assertThat(callAll(ids)).containsOnlyKeys("room-7");
		assertThat(ids).allSatisfy((id) -> assertThat(count(id)).isEqualTo("room-7".equals(id) ? 1 : 2));
	}

	@Test
	void oneBadProcessHarmsNoOtherThatStartsOrFallsAsleep() {
		List<String> ids = IntStream.range(0, 40).mapToObj((i) -> "room-" + i).toList();
		this.cluster.refused.add("room-7");
		assertThat(callAll(ids)).containsOnlyKeys("room-7");
		this.cluster.refused.clear();
		add("room-7");
		this.cluster.refused.add("room-9");
		this.cluster.advance(IDLE.multipliedBy(2));
		assertThat(this.member.hub.processes()).extracting((process) -> process.id()).containsExactly("room-9");
	}

	@Test
	void startIsRefusedWithTheReason() {
		this.cluster.refused.add("a");
		CompletableFuture<?> start = this.member.hub.start(ProcessSpec.of("a", TestCluster.TYPE))
			.toCompletionStage()
			.toCompletableFuture();
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(start.join().toString()).contains("too long: a");
		assertThat(this.member.hub.lookup("a")).isEmpty();
	}

	@Test
	void takeoverIsTriedAgainWhenTheCauseIsRemoved() {
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		add(id);
		this.cluster.refused.add(id);
		this.cluster.kill(second);
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.member.hub.lookup(id)).isPresent();
		assertThat(this.cluster.refusals).isLessThan(20);
		this.cluster.refused.clear();
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(count(id)).isOne();
	}

	@Test
	void reminderThatLeadsToABadStateIsGone() {
		this.cluster.<Object>await(this.member.hub.call("room-1", Map.of("add", When.in(Duration.ofSeconds(10)))));
		this.cluster.refused.add("room-1");
		this.cluster.advance(Duration.ofSeconds(20));
		int refusals = this.cluster.refusals;
		assertThat(refusals).isPositive();
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(this.cluster.refusals).isLessThanOrEqualTo(refusals + 2);
		this.cluster.refused.clear();
		assertThat(count("room-1")).isZero();
	}

	/**
	 * Call processes together, and return the failures by process id.
	 */
	private Map<String, Throwable> callAll(List<String> ids) {
		Map<String, CompletableFuture<Object>> answers = new HashMap<>();
		ids.forEach((id) -> answers.put(id, this.member.hub.call(id, "add")));
		this.cluster.advance(Duration.ofSeconds(1));
		Map<String, Throwable> failures = new HashMap<>();
		answers.forEach((id, answer) -> {
			assertThat(answer).isDone();
			answer.whenComplete((count, failure) -> {
				if (failure != null) {
					failures.put(id, failure);
				}
			});
		});
		return failures;
	}

	private void add(String id) {
		this.cluster.<Object>await(this.member.hub.call(id, "add"));
	}

	private long count(String id) {
		return ((Number) this.cluster.<Object>await(this.member.hub.call(id, "get"))).longValue();
	}

}
