/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for nodes of which the application ends, or is not ready yet: they use the hub,
 * but run no processes.
 */
class SteppingAsideTests {

	private static final Duration PATIENCE = Duration.ofSeconds(10);

	private static final List<String> IDS = IntStream.range(0, 40).mapToObj((i) -> "p" + i).toList();

	private final TestCluster cluster = new TestCluster();

	private Member first;

	@BeforeEach
	void start() {
		this.first = this.cluster.join("m1");
		this.cluster
			.await(this.first.hub.start(IDS.stream().map(SteppingAsideTests::spec).toList(), StartOptions.defaults()));
		countOn(this.first, 1);
	}

	@Test
	void nodeMovesItsProcessesWithTheirStateAndGoesOnUsingThem() {
		Member second = this.cluster.join("m2");
		assertThat(second.hub.localProcesses()).isNotEmpty();
		this.cluster.await(second.engine.stepAside(PATIENCE));
		assertThat(second.hub.localProcesses()).isEmpty();
		assertThat(second.hub.isAlive()).isTrue();
		countOn(second, 2);
		List<ProcessSpec> more = IntStream.range(0, 40).mapToObj((i) -> spec("new" + i)).toList();
		this.cluster.await(second.hub.start(more, StartOptions.defaults())).orThrow();
		assertThat(second.hub.localProcesses()).isEmpty();
		this.cluster.leave(second);
		countOn(this.first, 3);
	}

	@Test
	void lastNodeKeepsItsProcessesAndStartsMore() {
		this.cluster.await(this.first.engine.stepAside(PATIENCE));
		countOn(this.first, 2);
		this.cluster.await(this.first.hub.start(spec("new"))).orThrow();
		assertThat(this.first.hub.localProcesses()).hasSize(IDS.size() + 1);
	}

	@Test
	void stateWaitsForANodeThatIsStillStartingWhenTheOtherLeaves() {
		Member second = this.cluster.begin("m2");
		this.cluster.await(second.engine.start(false));
		this.cluster.leave(this.first);
		this.cluster.await(second.engine.takeProcesses());
		countOn(second, 2);
	}

	@Test
	void nodeTakesProcessesAgainWhenTheOtherLeaves() {
		Member second = this.cluster.join("m2");
		this.cluster.await(second.engine.stepAside(PATIENCE));
		this.cluster.leave(this.first);
		assertThat(second.hub.localProcesses()).hasSize(IDS.size());
		countOn(second, 2);
	}

	@Test
	void nodeTakesProcessesAgainWhenTheOtherIsLost() {
		Member second = this.cluster.join("m2");
		this.cluster.await(second.engine.stepAside(PATIENCE));
		this.cluster.kill(this.first);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(second.hub.localProcesses()).hasSize(IDS.size());
	}

	@Test
	void nodesThatEndTogetherKeepTheirProcessesUntilOneHasLeft() {
		Member second = this.cluster.join("m2");
		CompletionStage<Void> one = this.first.engine.stepAside(PATIENCE);
		CompletionStage<Void> other = second.engine.stepAside(PATIENCE);
		long from = this.cluster.scheduler.nanoTime();
		this.cluster.await(one);
		this.cluster.await(other);
		assertThat(Duration.ofNanos(this.cluster.scheduler.nanoTime() - from)).isLessThan(Duration.ofSeconds(1));
		this.cluster.advance(Duration.ofSeconds(2));
		countOn(this.first, 2);
		countOn(second, 3);
		this.cluster.leave(second);
		countOn(this.first, 4);
	}

	@Test
	void applicationEndsThoughTheDirectoryIsSilent() {
		this.cluster.heldUp = true;
		this.first.parts().reports().settled("p1", 1);
		this.cluster.await(this.first.engine.stop(Duration.ofSeconds(1)));
		assertThat(this.first.hub.isAlive()).isFalse();
	}

	@Test
	void nodeTakesNoProcessesBeforeItIsToldTo() {
		Member second = this.cluster.begin("m2");
		this.cluster.await(second.engine.start(false));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(second.hub.isAlive()).isTrue();
		countOn(second, 2);
		this.cluster.await(second.hub.start(spec("new"))).orThrow();
		assertThat(second.hub.localProcesses()).isEmpty();
		this.cluster.await(second.engine.takeProcesses());
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(second.hub.localProcesses()).isNotEmpty();
		countOn(this.first, 3);
	}

	@Test
	void nodeThatIsDrainedBeforeItIsReadyStaysDrained() {
		Member second = this.cluster.begin("m2");
		this.cluster.await(second.engine.start(false));
		this.cluster.await(second.hub.drain());
		this.cluster.await(second.engine.takeProcesses());
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(second.hub.localProcesses()).isEmpty();
		this.cluster.await(second.hub.undrain());
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(second.hub.localProcesses()).isNotEmpty();
	}

	@Test
	void processesOfTheConfigurationStartWhenTheirNodeTakesThem() {
		TestCluster other = new TestCluster();
		other.configured = List.of(spec("configured"));
		Member only = other.begin("m1");
		other.await(only.engine.start(false));
		assertThat(only.hub.contains("configured")).isFalse();
		other.await(only.engine.takeProcesses());
		assertThat(other.await(only.hub.<Long>call("configured", "count"))).isOne();
	}

	private void countOn(Member member, long expected) {
		for (String id : IDS) {
			assertThat(this.cluster.await(member.hub.<Long>call(id, "count"))).isEqualTo(expected);
		}
	}

	private static ProcessSpec spec(String id) {
		return ProcessSpec.of(id, TestCluster.TYPE);
	}

}
