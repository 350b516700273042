/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.HubEvent;
import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.directory.Slot;
import io.processhub.directory.Slots;
import io.processhub.engine.writer.PeriodicCheckpointer;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link PeriodicCheckpointer}.
 */
class StateSaverTests {

	private static final Duration SAVED = Duration.ofSeconds(3);

	private final TestCluster cluster = new TestCluster();

	private Member first;

	private Member second;

	@BeforeEach
	void join() {
		this.cluster.durability = Durability.PERIODIC;
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
	}

	@Test
	void processContinuesWithItsStateWhenItsNodeIsLost() {
		String id = this.cluster.startOn(this.second);
		add(id, 3);
		this.cluster.advance(SAVED);
		kill(this.second);
		assertThat(get(id)).isEqualTo(3L);
		assertThat(this.first.hub.history(id)).extracting(HubEvent::withoutState).containsOnly(0);
	}

	@Test
	void onlyWhatHasNotBeenCopiedYetIsLost() {
		String id = this.cluster.startOn(this.second);
		add(id, 3);
		this.cluster.advance(SAVED);
		add(id, 2);
		kill(this.second);
		assertThat(get(id)).isEqualTo(3L);
	}

	@Test
	void stateThatHasMovedIsNotForgottenBeforeItIsCopiedAgain() {
		String id = this.cluster.startOn(this.second);
		add(id, 3);
		this.cluster.advance(SAVED);
		add(id, 2);
		Member third = this.cluster.join("m3");
		this.cluster.leave(this.second);
		Member next = third.parts().supervisor().contains(id) ? third : this.first;
		Member other = (next == third) ? this.first : third;
		kill(next);
		assertThat(this.cluster.<Object>await(other.hub.call(id, "get"))).isEqualTo(5L);
	}

	@Test
	void processThatIsStartedAnewHasNoOldState() {
		String id = this.cluster.startOn(this.second);
		add(id, 3);
		this.cluster.advance(SAVED);
		this.cluster.await(this.first.hub.stop(id));
		this.cluster.await(this.first.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
		kill(this.second);
		assertThat(get(id)).isEqualTo(0L);
	}

	@Test
	void statesAreCopiedAgainWhenASlotMayBeLost() {
		Member third = this.cluster.join("m3");
		String id = this.cluster.startOn(this.second);
		add(id, 3);
		this.cluster.advance(SAVED);
		this.cluster.slots.put(Slots.of(id), new Slot());
		kill(third);
		this.cluster.advance(SAVED);
		kill(this.second);
		assertThat(get(id)).isEqualTo(3L);
	}

	@Test
	void allThatHaveChangedAreCopiedEverySecondHoweverManyThereAre() {
		List<ProcessSpec> specs = IntStream.range(0, 2000)
			.mapToObj((i) -> ProcessSpec.of("q" + i, TestCluster.TYPE))
			.toList();
		this.cluster.await(this.first.hub.start(specs, StartOptions.defaults()));
		specs.forEach((spec) -> this.cluster.await(this.first.hub.call(spec.id(), "add")));
		this.cluster.advance(SAVED);
		kill(this.second);
		assertThat(specs).allSatisfy((spec) -> assertThat(get(spec.id())).isEqualTo(1L));
	}

	@Test
	void runningInstanceIsNotReplacedWhenTheDirectoryHasLostItsMove() {
		String id = this.cluster.startOn(this.second);
		add(id, 3);
		this.cluster.advance(SAVED);
		Map<Integer, Slot> beforeMove = this.cluster.copyOfSlots();
		this.cluster.await(this.first.hub.move(id, this.first.hub.localNode().name()));
		add(id, 2);
		this.cluster.slots.putAll(beforeMove);
		kill(this.second);
		assertThat(get(id)).isEqualTo(5L);
		assertThat(this.cluster.directory().get(id).node()).isEqualTo(this.first.hub.localNode().id());
	}

	private void kill(Member member) {
		this.cluster.kill(member);
		this.cluster.advance(Duration.ofSeconds(5));
	}

	private void add(String id, int times) {
		for (int i = 0; i < times; i++) {
			this.cluster.await(this.first.hub.call(id, "add"));
		}
	}

	private Object get(String id) {
		return this.cluster.await(this.first.hub.call(id, "get"));
	}

}
