/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.api.Test;

import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.view.NodeRecord.Status;
import io.processhub.strategy.partition.DynamicQuorum;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which nodes may acquire a register under a {@link DynamicQuorum} when nodes join
 * while others are missing.
 */
class DynamicQuorumReplicationTests extends AbstractRegisterTests {

	private static final DynamicQuorum QUORUM = new DynamicQuorum(51, Duration.ofMillis(500));

	@Test
	void majorityContinuesIfAsManyNodesJoinAsHaveSurvived() {
		form(3, QUORUM);
		startAndAppend(this.a, "x");
		this.a.crash();
		connectAtOnce(this.b, this.c, this.cluster.start("m"), this.cluster.start("n"));
		assertThat(startOn(this.b).state).isEqualTo("x");
	}

	@Test
	void halfOfTheLastViewWaitsEvenIfNodesJoin() {
		form(4, QUORUM);
		startAndAppend(this.a, "x");
		connectAtOnce(this.a, this.b, this.cluster.start("m"), this.cluster.start("n"));
		assertThat(failureOf(this.b.activate())).hasMessageContaining("reached: c, d.");
	}

	@Test
	void halfOfTheLastViewWaitsEvenIfOneOfTheOthersHasShutDown() {
		form(4, QUORUM);
		startAndAppend(this.a, "x");
		this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC);
		this.cluster.await(this.d.nodes.changeStatus(Status.DOWN));
		connectAtOnce(this.a, this.b, this.cluster.start("m"), this.cluster.start("n"));
		assertThat(failureOf(this.b.activate())).hasMessageContaining("reached: c.");
	}

	@Test
	void minorityWaitsIfNodesOfTheOtherSideRestartASecondTime() {
		form(5, QUORUM);
		RegisterNode d = restart(this.d);
		RegisterNode e = restart(this.e);
		this.cluster.connect(this.a, this.b, this.c);
		startAndAppend(this.a, "old");
		this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC
				&& List.of(this.a, this.b).contains(packet.from()));
		this.cluster.connect(this.a, this.b, this.c, d, e);
		regroup(this.a, this.b);
		this.cluster.connect(this.c, d, e);
		connectAtOnce(this.a, this.b, restart(d), restart(e));
		assertThat(failureOf(this.b.activate())).hasMessageContaining("reached: c.");
	}

	@Test
	void crashOnAMinoritySideOfTwoDoesNotBlockTheHealedCluster() {
		form(5, QUORUM);
		startAndAppend(this.a, "x");
		this.e.crash();
		this.cluster.connect(this.a, this.b, this.c, this.d);
		RegisterNode joining = this.cluster.start("n");
		regroup(this.b, this.c);
		regroup(this.d);
		this.cluster.connect(this.a, joining);
		this.a.roster.attempted(Set.of(this.a.local(), joining.local()));
		joining.crash();
		connectAtOnce(this.a, this.b, this.c, this.d);
		assertThat(startOn(this.b).state).isEqualTo("x");
	}

	@Test
	void holderSetIsNotPublishedUntilAMajorityOfTheLastViewKnowsItsHolders() {
		form(3, QUORUM);
		this.cluster.connect(this.a, this.b);
		RegisterNode m = this.cluster.start("m");
		RegisterNode n = this.cluster.start("n");
		List<RegisterNode> all = List.of(this.a, this.b, m, n);
		this.cluster.intercept((packet) -> packet.kind() == MessageKind.REGISTER_SYNC);
		this.cluster.await(this.b.nodes.drain());
		List.of(this.a, m, n).forEach((node) -> node.see(all));
		this.cluster.advance(600);
		CompletableFuture<ListInstance> activation = this.a.activate();
		this.cluster.advance(1000);
		assertThat(activation).isNotDone();
		this.cluster.repairNetwork();
		this.b.see(all);
		this.cluster.await(activation);
		assertThat(this.b.holders()).containsAnyOf(m, n);
	}

}
