/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.cluster.ProtocolVersion;
import io.processhub.engine.protocol.MessageKind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for a starting node that finds a node with another {@link ProtocolVersion}.
 */
class ProtocolVersionTests {

	private static final String REMEDY = "Stop all nodes, then start the new version";

	private final TestCluster cluster = new TestCluster();

	private Member running;

	private String id;

	@BeforeEach
	void startProcess() {
		this.cluster.durability = Durability.STORE;
		this.running = this.cluster.join("m1");
		this.id = this.cluster.startOn(this.running);
		add(this.running);
	}

	@Test
	void startFailsWithTheRemedyBeforeAnyProcessIsRestored() {
		AtomicBoolean restored = new AtomicBoolean();
		this.cluster.beforeRestore = () -> restored.set(true);
		assertThatException().isThrownBy(() -> startOtherVersion("m2"))
			.withMessageContainingAll("address of m1", REMEDY);
		assertThat(restored).isFalse();
	}

	@Test
	void refusedNodeLeavesTheRunningClusterAsItIs() {
		int instances = this.cluster.made;
		assertThatException().isThrownBy(() -> startOtherVersion("m2"));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.cluster.made).isEqualTo(instances);
		assertThat(this.running.hub.nodes()).containsExactly(this.running.hub.localNode());
		assertThat(add(this.cluster.join("m3"))).isEqualTo(2);
	}

	@Test
	void startFailsIfTheOtherNodeAnnouncesItselfLate() {
		this.cluster.lost.add(MessageKind.ANNOUNCE);
		this.cluster.beforeRestore = () -> {
			this.cluster.lost.clear();
			this.running.parts().nodes().announce();
		};
		assertThatException().isThrownBy(() -> startOtherVersion("m2")).withMessageContaining(REMEDY);
	}

	@Test
	void otherVersionContinuesWithTheStoredStateOnceAllNodesHaveStopped() {
		this.cluster.leave(this.running);
		assertThat(add(startOtherVersion("m2"))).isEqualTo(2);
	}

	private Member startOtherVersion(String name) {
		Member member = this.cluster.begin(name);
		member.otherVersion = true;
		this.cluster.await(member.engine.start());
		return member;
	}

	private long add(Member caller) {
		return this.cluster.<Long>await(caller.hub.call(this.id, "add"));
	}

}
