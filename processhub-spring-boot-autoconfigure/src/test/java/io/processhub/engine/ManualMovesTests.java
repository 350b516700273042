/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.HubNode;
import io.processhub.ProcessInfo;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessSpec;
import io.processhub.ProcessUnavailableException;
import io.processhub.process.MoveAware;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for moves by hand, drained nodes, and processes that put a move off.
 */
class ManualMovesTests {

	private final TestCluster cluster = new TestCluster();

	private Member first;

	private Member second;

	private boolean mayMove = true;

	@BeforeEach
	void join() {
		this.cluster.instances = (member) -> () -> new Reluctant(this.cluster);
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
	}

	@Test
	void processStaysWhereItWasPutUntilTheHubIsRebalanced() {
		String id = this.cluster.startOn(this.second);
		this.cluster.<Object>await(this.first.hub.call(id, "add"));
		this.mayMove = false;
		Member third = this.cluster.join("m3");
		this.cluster.await(third.hub.move(id, this.first.hub.localNode()));
		assertThat(nodeOf(id)).isEqualTo(this.first.hub.localNode());
		assertThat(this.cluster.<Object>await(this.second.hub.call(id, "get"))).isEqualTo(1L);
		this.mayMove = true;
		this.cluster.advance(Duration.ofSeconds(60));
		assertThat(nodeOf(id)).isEqualTo(this.first.hub.localNode());
		this.cluster.await(this.second.hub.rebalance());
		assertThat(nodeOf(id)).isNotEqualTo(this.first.hub.localNode());
	}

	@Test
	void processIsPlacedLikeOthersWhenItsNodeHasGone() {
		String id = this.cluster.startOn(this.second);
		this.cluster.await(this.second.hub.move(id, this.first.hub.localNode().name()));
		this.cluster.kill(this.first);
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(nodeOf(id)).isEqualTo(this.second.hub.localNode());
	}

	@Test
	void callerHearsWhyAProcessCannotMove() {
		String id = this.cluster.startOn(this.second);
		assertThatFails(this.first.hub.move(id, "nowhere"), ProcessUnavailableException.class,
				"There is no node 'nowhere'");
		assertThatFails(this.first.hub.move("nobody", this.first.hub.localNode()), ProcessNotFoundException.class,
				"There is no process 'nobody'");
		assertThat(nodeOf(id)).isEqualTo(this.second.hub.localNode());
	}

	@Test
	void drainedNodeRunsNothingButServes() {
		List<String> ids = startTen();
		this.cluster.await(this.second.hub.drain());
		assertThat(this.second.hub.localProcesses()).isEmpty();
		assertThat(this.first.hub.takesProcesses(this.second.hub.localNode())).isFalse();
		assertThat(this.second.hub.isAlive()).isTrue();
		this.cluster.await(this.second.hub.start(ProcessSpec.of("new", TestCluster.TYPE)));
		assertThat(nodeOf("new")).isEqualTo(this.first.hub.localNode());
		assertThat(this.cluster.<Object>await(this.second.hub.call(ids.get(0), "get"))).isEqualTo(0L);
		this.cluster.await(this.second.hub.undrain());
		this.cluster.advance(Duration.ofSeconds(3));
		assertThat(this.second.hub.localProcesses()).isNotEmpty();
	}

	@Test
	void processThatWasPutOnNodeLeavesWhenItIsDrained() {
		String id = this.cluster.startOn(this.second);
		this.cluster.await(this.first.hub.move(id, this.first.hub.localNode()));
		this.cluster.await(this.second.hub.drain(this.first.hub.localNode().name()));
		assertThat(nodeOf(id)).isEqualTo(this.second.hub.localNode());
	}

	@Test
	void processThatNoOtherNodeCanRunStays() {
		TestCluster cluster = new TestCluster();
		cluster.types = (name) -> name.equals("m2") ? List.of(TestCluster.TYPE, "new") : List.of(TestCluster.TYPE);
		Member old = cluster.join("m1");
		Member upgraded = cluster.join("m2");
		cluster.await(upgraded.hub.start(ProcessSpec.of("x", "new")));
		cluster.await(upgraded.hub.start(ProcessSpec.of(cluster.idOn(upgraded), TestCluster.TYPE)));
		cluster.await(upgraded.hub.drain());
		assertThat(upgraded.hub.localProcesses()).extracting(ProcessInfo::id).containsExactly("x");
		assertThat(cluster.<Object>await(old.hub.call("x", "get"))).isEqualTo(0L);
	}

	@Test
	void nodeIsDrainedFromAnother() {
		startTen();
		Member third = this.cluster.join("m3");
		this.cluster.await(third.hub.drain(this.second.hub.localNode().name()));
		assertThat(this.second.hub.localProcesses()).isEmpty();
		assertThat(third.hub.takesProcesses(this.second.hub.localNode())).isFalse();
		this.cluster.await(this.first.hub.undrain(this.second.hub.localNode().id()));
		assertThat(third.hub.takesProcesses(this.second.hub.localNode())).isTrue();
		this.cluster.await(third.hub.drain(third.hub.localNode().name()));
		this.cluster.await(third.hub.drain(this.second.hub.localNode().name()));
		assertThatFails(third.hub.drain(this.first.hub.localNode().name()), ProcessUnavailableException.class,
				"takes processes again");
		assertThatIllegalArgumentException().isThrownBy(() -> this.first.hub.drain("nowhere"))
			.withMessageContaining("no node 'nowhere'");
	}

	@Test
	void lastNodeIsNotDrained() {
		startTen();
		this.cluster.await(this.second.hub.drain());
		assertThatFails(this.first.hub.drain(), ProcessUnavailableException.class, "takes processes again");
		assertThat(this.first.hub.localProcesses()).hasSize(10);
	}

	@Test
	void processIsAskedBeforeAMoveThatCanWait() {
		startTen();
		this.mayMove = false;
		Member third = this.cluster.join("m3");
		CompletableFuture<Void> drained = this.second.hub.drain();
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(third.hub.localProcesses()).isEmpty();
		assertThat(drained).isNotDone();
		this.mayMove = true;
		this.cluster.advance(Duration.ofSeconds(30));
		assertThat(drained).isCompleted();
		assertThat(third.hub.localProcesses()).isNotEmpty();
	}

	@Test
	void drainMovesProcessesThatWantToStayWhenItsDeadlineHasCome() {
		startTen();
		this.mayMove = false;
		CompletableFuture<Void> drained = this.first.hub.drain(this.second.hub.localNode().name(),
				Duration.ofSeconds(20));
		this.cluster.advance(Duration.ofSeconds(19));
		assertThat(drained).isNotDone();
		assertThat(this.second.hub.localProcesses()).isNotEmpty();
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(drained).isCompleted();
		assertThat(this.first.hub.localProcesses()).hasSize(10);
	}

	@Test
	void deadlineEndsWithItsDrain() {
		startTen();
		this.cluster.await(this.second.hub.drain(Duration.ZERO));
		this.cluster.await(this.second.hub.drain(Duration.ofSeconds(20)));
		this.cluster.await(this.second.hub.undrain());
		this.cluster.advance(Duration.ofSeconds(3));
		this.mayMove = false;
		CompletableFuture<Void> drained = this.second.hub.drain();
		this.cluster.advance(Duration.ofSeconds(60));
		assertThat(drained).isNotDone();
	}

	@Test
	void processPutsOffAMoveForNoLongerThanTheHubAllows() {
		this.cluster.placement = (name) -> new HubEnginePlacement(null, Map.of(), Duration.ofSeconds(45));
		this.cluster.leave(this.second);
		this.second = this.cluster.join("m3");
		this.cluster.leave(this.first);
		this.first = this.second;
		startTen();
		this.mayMove = false;
		Member gone = this.cluster.join("m4");
		this.cluster.advance(Duration.ofSeconds(30));
		this.cluster.leave(gone);
		this.cluster.advance(Duration.ofSeconds(60));
		// The time that they have stayed for that node does not count
		Member joined = this.cluster.join("m4");
		this.cluster.advance(Duration.ofSeconds(43));
		assertThat(joined.hub.localProcesses()).isEmpty();
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(joined.hub.localProcesses()).isNotEmpty();
	}

	@Test
	void processIsNotAskedWhenItsNodeLeaves() {
		startTen();
		this.mayMove = false;
		this.cluster.leave(this.second);
		assertThat(this.first.hub.localProcesses()).hasSize(10);
	}

	private List<String> startTen() {
		List<ProcessSpec> specs = new ArrayList<>();
		for (int i = 0; i < 10; i++) {
			specs.add(ProcessSpec.of("p" + i, TestCluster.TYPE));
		}
		this.cluster.await(this.first.hub.start(specs.toArray(ProcessSpec[]::new)));
		assertThat(this.second.hub.localProcesses()).isNotEmpty();
		return specs.stream().map(ProcessSpec::id).toList();
	}

	private HubNode nodeOf(String id) {
		return this.second.hub.lookup(id).orElseThrow().node();
	}

	private void assertThatFails(CompletableFuture<?> future, Class<? extends Throwable> type, String text) {
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> this.cluster.await(future))
			.withCauseInstanceOf(type)
			.withMessageContaining(text);
	}

	private final class Reluctant extends Counter implements MoveAware {

		Reluctant(TestCluster cluster) {
			super(cluster);
		}

		@Override
		public boolean mayMove() {
			return ManualMovesTests.this.mayMove;
		}

	}

}
