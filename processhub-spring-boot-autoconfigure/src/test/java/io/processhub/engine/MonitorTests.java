/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import io.processhub.CallTimeoutException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessRole;
import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.StartOptions;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.hook.StartCause;
import io.processhub.observation.HubFigures;
import io.processhub.observation.HubMonitor;
import io.processhub.strategy.RedundancySignal;
import io.processhub.strategy.ReplicationModel;
import io.processhub.strategy.redundancy.Replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for what a monitor is told, and can read.
 */
class MonitorTests {

	private static final Duration SYNC_INTERVAL = Duration.ofSeconds(15);

	private final TestCluster cluster = new TestCluster();

	private final Recorder recorder = new Recorder();

	@Test
	void callsToOtherNodesAreTimed() {
		Member first = joinMonitored("m1");
		Member second = this.cluster.join("m2");
		String id = start(second);
		this.cluster.await(first.hub.call(id, "get"));
		this.cluster.lost.add(MessageKind.DELIVER);
		assertThatException()
			.isThrownBy(() -> this.cluster.await(first.hub.call(id, "get", Object.class, Duration.ofSeconds(3))));
		assertThat(this.recorder.calls).hasSize(2).allMatch(Call::remote);
		assertThat(this.recorder.calls.get(0).failure()).isNull();
		assertThat(this.recorder.calls.get(1).failure()).isInstanceOf(CallTimeoutException.class);
		assertThat(this.recorder.calls.get(1).duration()).isBetween(Duration.ofSeconds(3), Duration.ofSeconds(4));
	}

	@Test
	void failoverBeginsWhenTheNodeIsSeenToBeGone() {
		joinMonitored("m1");
		Member second = this.cluster.join("m2");
		start(second);
		this.cluster.heldUp = true;
		this.cluster.kill(second);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.recorder.failovers).isEmpty();
		this.cluster.release();
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(this.recorder.failovers).singleElement()
			.satisfies((duration) -> assertThat(duration).isBetween(Duration.ofSeconds(2), Duration.ofSeconds(3)));
	}

	@Test
	void registryLagsWhileTheDirectoryCannotBeRead() {
		Member first = this.cluster.join("m1");
		Member second = joinMonitored("m2");
		HubFigures figures = this.recorder.figures;
		this.cluster.lost.add(MessageKind.CHANGES);
		start(first);
		assertThat(figures.registryLag()).as("nobody knows yet").isZero();
		first.parts().synchronizer().publishDigests();
		second.parts().synchronizer().publishDigests();
		this.cluster.run();
		this.cluster.heldUp = true;
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(figures.registryLag()).isEqualTo(Duration.ofSeconds(5));
		this.cluster.release();
		this.cluster.advance(SYNC_INTERVAL);
		assertThat(figures.registryLag()).isZero();
	}

	@Test
	void instancesAreCountedWhereTheyAreAndProcessesOnce() {
		this.cluster.redundancy = new Replication(2, ReplicationModel.ACTIVE_PASSIVE, RedundancySignal.NONE);
		joinMonitored("m1");
		start(this.cluster.join("m2"));
		List<String> counted = new ArrayList<>();
		this.recorder.figures.count(new HubFigures.Census() {

			@Override
			public void process(ProcessState state) {
				counted.add("process " + state);
			}

			@Override
			public void instance(String type, ProcessRole role, ProcessState state) {
				counted.add(type + " " + role + " " + state);
			}

		});
		assertThat(counted).containsExactlyInAnyOrder("process RUNNING", "counter PASSIVE RUNNING");
	}

	@Test
	void startsAndMovesAreToldByTheBatch() {
		Member first = joinMonitored("m1");
		List<ProcessSpec> specs = new ArrayList<>();
		for (int i = 0; i < 20; i++) {
			specs.add(ProcessSpec.of("p" + i, TestCluster.TYPE));
		}
		specs.add(ProcessSpec.of("refusing", TestCluster.TYPE).withTag("refuse"));
		this.cluster.await(first.hub.start(specs, StartOptions.defaults()));
		assertThat(this.recorder.starts).containsExactly("REQUESTED: 20, 0 with a state, 1 failed");
		int moved = this.cluster.join("m2").parts().supervisor().size();
		assertThat(this.recorder.moves).containsExactly(moved);
		this.cluster.await(first.engine.stop(Duration.ofSeconds(10)));
		assertThat(this.recorder.figures).as("gone with the hub").isNull();
	}

	private Member joinMonitored(String name) {
		this.cluster.monitor = this.recorder;
		Member member = this.cluster.join(name);
		this.cluster.monitor = HubMonitor.NONE;
		return member;
	}

	private String start(Member member) {
		String id = this.cluster.idOn(member);
		this.cluster.await(member.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
		return id;
	}

	private record Call(boolean remote, @Nullable ProcessHubException failure, Duration duration) {
	}

	private static final class Recorder implements HubMonitor {

		private final List<Call> calls = new ArrayList<>();

		private final List<Duration> failovers = new ArrayList<>();

		private final List<String> starts = new ArrayList<>();

		private final List<Integer> moves = new ArrayList<>();

		private @Nullable HubFigures figures;

		@Override
		public void running(HubFigures figures) {
			this.figures = figures;
		}

		@Override
		public void gone() {
			this.figures = null;
		}

		@Override
		public void started(StartCause cause, int started, int withState, int failed) {
			this.starts.add("%s: %d, %d with a state, %d failed".formatted(cause, started, withState, failed));
		}

		@Override
		public void moved(int moved, int givenUp, Duration duration) {
			this.moves.add(moved);
		}

		@Override
		public void takenOver(int count, Duration duration) {
			this.failovers.add(duration);
		}

		@Override
		public void called(boolean remote, @Nullable ProcessHubException failure, Duration duration) {
			this.calls.add(new Call(remote, failure, duration));
		}

	}

}
