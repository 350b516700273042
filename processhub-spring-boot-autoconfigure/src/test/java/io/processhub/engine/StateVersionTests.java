/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for states whose class has changed while some nodes still have the earlier one.
 */
class StateVersionTests {

	private final TestCluster cluster = new TestCluster();

	@ParameterizedTest
	@DurabilitySource
	void stateMovesToANodeWithAHigherVersion(Durability durability) {
		Member old = join("old", durability, 1);
		String id = this.cluster.startOn(old);
		add(old, id);
		Member next = join("new", durability, 2);
		this.cluster.leave(old);
		assertThat(get(next, id)).isEqualTo(1);
	}

	@ParameterizedTest
	@DurabilitySource
	void stateDoesNotMoveToANodeWithALowerVersion(Durability durability) {
		Member next = join("new", durability, 2);
		List<String> ids = start(next);
		Member old = join("old", durability, 1);
		Member other = join("other", durability, 2);
		this.cluster.leave(next);
		assertThat(ids).allSatisfy((id) -> {
			assertThat(nodeOf(id)).isEqualTo(other.hub.localNode().id());
			assertThat(get(old, id)).isEqualTo(1);
		});
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void stateOfALostNodeWaitsForANodeWithItsVersion(Durability durability) {
		Member next = join("new", durability, 2);
		List<String> ids = start(next);
		Member old = join("old", durability, 1);
		this.cluster.advance(Duration.ofSeconds(3));
		this.cluster.kill(next);
		this.cluster.advance(Duration.ofSeconds(3));
		Member other = join("other", durability, 2);
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(ids).allSatisfy((id) -> {
			assertThat(get(old, id)).isEqualTo(1);
			assertThat(nodeOf(id)).isEqualTo(other.hub.localNode().id());
		});
	}

	@Test
	void processWakesOnANodeWithTheVersionOfItsState() {
		this.cluster.onDemand = new OnDemand("room-*", Duration.ofMinutes(1));
		Member next = join("new", Durability.STORE, 2);
		List<String> ids = IntStream.range(0, 9).mapToObj((i) -> "room-" + i).toList();
		ids.forEach((id) -> add(next, id));
		this.cluster.advance(Duration.ofMinutes(2));
		Member old = join("old", Durability.STORE, 1);
		join("older", Durability.STORE, 1);
		assertThat(next.hub.size()).isZero();
		assertThat(ids).allSatisfy((id) -> {
			add(old, id);
			assertThat(get(next, id)).isEqualTo(2);
			assertThat(nodeOf(id)).isEqualTo(next.hub.localNode().id());
		});
	}

	private List<String> start(Member member) {
		List<String> ids = List.of("a", "b", "c", "d", "e", "f");
		ids.forEach((id) -> {
			this.cluster.await(member.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
			add(member, id);
		});
		return ids;
	}

	private Member join(String name, Durability durability, int version) {
		this.cluster.durability = durability;
		this.cluster.stateVersion = version;
		return this.cluster.join(name);
	}

	private String nodeOf(String id) {
		return this.cluster.directory().get(id).node();
	}

	private void add(Member caller, String id) {
		this.cluster.<Object>await(caller.hub.call(id, "add"));
	}

	private int get(Member caller, String id) {
		return ((Number) this.cluster.<Object>await(caller.hub.call(id, "get"))).intValue();
	}

}
