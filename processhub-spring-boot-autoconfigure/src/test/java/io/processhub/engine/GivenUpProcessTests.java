/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.ProcessError;
import io.processhub.ProcessError.Reason;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.StartOptions;
import io.processhub.StartResult;
import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what becomes of the state of a process that crashed too often when it is started
 * again.
 */
class GivenUpProcessTests {

	private static final Duration LONG = StartOptions.defaults().timeout().plusSeconds(2);

	private final TestCluster cluster = new TestCluster();

	private boolean slow;

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void stateOutlivesAStartThatTheDirectoryAnswersTooLate(Durability durability) {
		this.cluster.durability = durability;
		Member member = this.cluster.join("m1");
		String id = giveUp(member);
		this.cluster.heldUp = true;
		CompletableFuture<StartResult> start = start(member, id, TestCluster.TYPE);
		this.cluster.advance(LONG);
		assertThat(start.join().errors()).extracting(ProcessError::reason).containsExactly(Reason.TIMEOUT);
		this.cluster.release();
		this.cluster.advance(LONG);
		this.cluster.await(start(member, id, TestCluster.TYPE));
		assertThat(add(member, id)).isEqualTo(2L);
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void stateOutlivesAStartThatTakesTooLong(Durability durability) {
		this.cluster.durability = durability;
		this.cluster.instances = (member) -> () -> {
			if (this.slow) {
				this.slow = false;
				this.cluster.advance(LONG);
			}
			return new Counter(this.cluster);
		};
		Member member = this.cluster.join("m1");
		String id = giveUp(member);
		this.slow = true;
		this.cluster.await(start(member, id, TestCluster.TYPE));
		this.cluster.advance(LONG);
		this.cluster.await(start(member, id, TestCluster.TYPE));
		assertThat(add(member, id)).isEqualTo(2L);
	}

	@Test
	void stateIsNotForAProcessOfAnotherType() {
		this.cluster.durability = Durability.PERIODIC;
		this.cluster.types = (name) -> List.of(TestCluster.TYPE, "other");
		Member member = this.cluster.join("m1");
		String id = giveUp(member);
		this.cluster.await(start(member, id, "other"));
		assertThat(add(member, id)).isEqualTo(1L);
	}

	@ParameterizedTest
	@CsvSource({ "PERIODIC, 1", "CLUSTER, 1", "STORE, 2" })
	void staticProcessWithAChangedTypeKeepsOnlyStoredState(Durability durability, long count) {
		this.cluster.durability = durability;
		this.cluster.types = (name) -> List.of(TestCluster.TYPE, "other");
		String id = giveUp(this.cluster.join("m1"));
		this.cluster.configured = List.of(ProcessSpec.of(id, "other"));
		Member updated = this.cluster.join("m2");
		this.cluster.advance(LONG);
		assertThat(updated.hub.lookup(id).orElseThrow().spec().type()).isEqualTo("other");
		assertThat(add(updated, id)).isEqualTo(count);
	}

	private String giveUp(Member member) {
		String id = this.cluster.startOn(member);
		assertThat(add(member, id)).isEqualTo(1L);
		this.cluster.advance(Duration.ofSeconds(3));
		this.cluster.giveUp(member, id);
		assertThat(member.hub.lookup(id).orElseThrow().instance().state()).isEqualTo(ProcessState.FAILED);
		return id;
	}

	private static CompletableFuture<StartResult> start(Member member, String id, String type) {
		return member.hub.start(List.of(ProcessSpec.of(id, type)), StartOptions.defaults().withCheckExisting(false))
			.toCompletionStage()
			.toCompletableFuture();
	}

	private Object add(Member member, String id) {
		CompletableFuture<Object> answer = member.hub.call(id, "add");
		return this.cluster.await(answer);
	}

}
