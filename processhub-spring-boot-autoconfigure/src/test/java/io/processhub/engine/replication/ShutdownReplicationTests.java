/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;
import java.util.List;

import org.junit.jupiter.api.Test;

import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.strategy.partition.DynamicQuorum;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which nodes may acquire a register after other nodes have shut down without a
 * handoff.
 */
class ShutdownReplicationTests extends AbstractRegisterTests {

	private static final DynamicQuorum QUORUM = new DynamicQuorum(51, Duration.ofMillis(500));

	@Test
	void minorityOfTheLastViewWaitsForTheLastHolder() {
		form(5, QUORUM);
		startAndAppend(this.a, "old");
		leaveNewStateOnlyOnC(this.d, this.e);
		assertThatSideWaitsForC(this.a, this.b);
	}

	@Test
	void minorityOfAnAttemptedViewWaitsForTheLastHolder() {
		form(3, QUORUM);
		startAndAppend(this.a, "old");
		leaveNewStateOnlyOnC(this.cluster.start("d"), this.cluster.start("e"));
		assertThatSideWaitsForC(this.a, this.b);
	}

	@Test
	void staticQuorumWithARestartedNodeWaitsForTheLastHolder() {
		form(5);
		startAndAppend(this.a, "old");
		leaveNewStateOnlyOnC(this.d, this.e);
		assertThatSideWaitsForC(this.a, this.b, restart(this.d));
	}

	@Test
	void minorityContinuesIfAllOtherNodesShutDown() {
		form(5, QUORUM);
		startAndAppend(this.a, "x");
		shutDownAtOnce(this.c, this.d, this.e);
		connectAtOnce(this.a, this.b);
		assertThat(startOn(this.b).state).isEqualTo("x");
	}

	@Test
	void halfOfTheLastViewContinuesAfterOneShutdownAndOneCrash() {
		form(5, QUORUM);
		startAndAppend(this.a, "x");
		shutDownAtOnce(this.e);
		connectAtOnce(this.a, this.b, this.c, this.d);
		this.c.crash();
		shutDownAtOnce(this.d);
		connectAtOnce(this.a, this.b);
		assertThat(startOn(this.b).state).isEqualTo("x");
	}

	/**
	 * Let c and two other nodes save a change that a and b miss. The two nodes then shut
	 * down, and c is cut off.
	 */
	private void leaveNewStateOnlyOnC(RegisterNode d, RegisterNode e) {
		List<RegisterNode> minority = List.of(this.a, this.b);
		this.cluster
			.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC && minority.contains(packet.from()));
		this.cluster.connect(this.a, this.b, this.c, d, e);
		ListInstance instance = startOn(this.c);
		this.cluster.intercept((packet) -> minority.contains(packet.from()) != minority.contains(packet.to())
				&& List.of(MessageKind.REGISTER_SYNC, MessageKind.REGISTER_COMMANDS).contains(packet.kind()));
		this.cluster.await(instance.append("new"));
		shutDownAtOnce(d, e);
		this.cluster.intercept((packet) -> packet.from() == this.c || packet.to() == this.c);
	}

	private void assertThatSideWaitsForC(RegisterNode... side) {
		this.cluster.connect(side);
		this.cluster.advance(4000);
		assertThat(failureOf(this.b.activate())).hasMessageContaining("reached: c.");
		connectAtOnce(this.a, this.b, this.c);
		assertThat(startOn(this.b).state).isEqualTo("oldnew");
	}

	/**
	 * Let nodes announce their shutdown and terminate, without handing off their backups.
	 */
	private void shutDownAtOnce(RegisterNode... leaving) {
		List.of(leaving).forEach((node) -> node.nodes.changeStatus(Status.DOWN));
		this.cluster.advance(5);
		List.of(leaving).forEach(RegisterNode::crash);
	}

}
