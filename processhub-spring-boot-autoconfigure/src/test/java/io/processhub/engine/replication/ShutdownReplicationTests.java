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

	@Test
	void nodeThatNeverSawTheOwnerWaitsAfterOneShutdown() {
		RegisterNode owner = saveOnNodeUnknownToA();
		shutDownAtOnce(this.b);
		this.cluster.intercept((packet) -> packet.from() == this.c || packet.to() == this.c || packet.from() == owner);
		this.cluster.connect(this.a, restart(this.b));
		this.cluster.advance(4000);
		assertThat(failureOf(this.a.activate())).hasMessageContaining("reached: c.");
		connectAtOnce(this.a, this.c, owner);
		assertThat(startOn(this.a).state).isEqualTo("oldnew");
	}

	@Test
	void nodeThatNeverSawTheOwnerContinuesWithItsOwnCopyAfterMoreShutdownsThanBackups() {
		saveOnNodeUnknownToA();
		shutDownAtOnce(this.b, this.c);
		connectAtOnce(this.a, restart(this.b));
		assertThat(startOn(this.a).state).isEqualTo("old");
	}

	/**
	 * Let a fourth node join b and c, and save a change. Node a misses both events.
	 * @return the fourth node
	 */
	private RegisterNode saveOnNodeUnknownToA() {
		form(3);
		startAndAppend(this.a, "old");
		startOn(this.b);
		RegisterNode owner = this.cluster.start("d");
		this.cluster.intercept((packet) -> (packet.from() == this.a) != (packet.to() == this.a)
				&& (packet.from() == owner || isReplication(packet)));
		List<RegisterNode> all = List.of(this.a, this.b, this.c, owner);
		List.of(this.b, this.c, owner).forEach((node) -> node.see(all));
		this.cluster.advance(8000);
		startAndAppend(owner, "new");
		return owner;
	}

	private static boolean isReplication(RegisterCluster.Packet packet) {
		return packet.kind() == MessageKind.REGISTER_SYNC || packet.kind() == MessageKind.REGISTER_COMMANDS;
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
				&& isReplication(packet));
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
