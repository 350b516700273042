/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Optional;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.HubNode;
import io.processhub.annotation.Durability;
import io.processhub.process.ProcessContext;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;
import io.processhub.strategy.migration.HotSwap;
import io.processhub.strategy.redundancy.Replication;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link ProcessContext#previousNode()}.
 */
class PreviousNodeTests {

	private final TestCluster cluster = new TestCluster();

	private Member first;

	private Member second;

	private HubNode origin;

	private String id;

	@Test
	void newProcessHasNoPreviousNode() {
		start();
		assertThat(previousNodeOn(this.second)).isEmpty();
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "PERIODIC", "CLUSTER", "STORE" })
	void coldSwapNamesTheSource(Durability durability) {
		this.cluster.durability = durability;
		start();
		move(this.first);
		assertThat(previousNodeOn(this.first)).contains(this.origin);
		move(this.second);
		assertThat(previousNodeOn(this.second)).contains(this.first.hub.localNode());
	}

	@Test
	void hotSwapNamesTheSource() {
		Duration timeout = Duration.ofSeconds(5);
		this.cluster.migration = new HotSwap(true, timeout, true, timeout, timeout);
		start();
		move(this.first);
		assertThat(previousNodeOn(this.first)).contains(this.origin);
	}

	@Test
	void shutdownNamesTheNodeThatHasLeft() {
		start();
		this.cluster.leave(this.second);
		assertThat(previousNodeOn(this.first)).contains(this.origin);
	}

	@ParameterizedTest
	@EnumSource(names = { "NONE", "PERIODIC", "CLUSTER", "STORE" })
	void failoverNamesTheLostNode(Durability durability) {
		this.cluster.durability = durability;
		start();
		this.cluster.kill(this.second);
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(previousNodeOn(this.first)).contains(this.origin).map(HubNode::name).contains(this.origin.name());
	}

	@Test
	void instanceThatIsRestartedOnTheSameNodeHasNoPreviousNode() {
		start();
		move(this.first);
		this.first.hub.send(this.id, "crash");
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(previousNodeOn(this.first)).isEmpty();
	}

	@Test
	void additionalReplicaHasNoPreviousNode() {
		this.cluster.redundancy = new Replication(2, ReplicationModel.ACTIVE_ACTIVE, RedundancySignal.NONE);
		start();
		assertThat(previousNodeOn(this.first)).isEmpty();
		assertThat(previousNodeOn(this.second)).isEmpty();
	}

	private void start() {
		this.cluster.instances = (member) -> () -> new Traveller(this.cluster);
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
		this.origin = this.second.hub.localNode();
		this.id = this.cluster.startOn(this.second);
	}

	private void move(Member target) {
		this.cluster.await(this.first.hub.move(this.id, target.hub.localNode()));
	}

	private Optional<HubNode> previousNodeOn(Member member) {
		return ((Traveller) member.engine.instance(this.id)).previousNode;
	}

	private static final class Traveller extends Counter {

		private Optional<HubNode> previousNode;

		Traveller(TestCluster cluster) {
			super(cluster);
		}

		@Override
		public void started(ProcessContext context) {
			super.started(context);
			this.previousNode = context.previousNode();
		}

	}

}
