/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.arena;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;

import io.processhub.ProcessHubOperations;
import io.processhub.ProcessInfo;
import io.processhub.ProcessSpec;
import io.processhub.ProcessUnavailableException;
import io.processhub.StartFuture;
import io.processhub.core.ProcessHubTemplate;
import io.processhub.hook.HookKey;
import io.processhub.hook.PostClusterLeave;
import io.processhub.hook.RegistryInserted;
import io.processhub.test.ManualTime;
import io.processhub.test.ProcessHubTest;
import io.processhub.test.ProcessHubTester;
import io.processhub.test.TestHubNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the examples of placement, migration, replication and hooks.
 */
@ProcessHubTest(properties = { "processhub.hubs.games.primary=true", "processhub.cluster.labels.gpu=a100",
		"processhub.cluster.labels.region=eu", "processhub.hubs.scores.redundancy.strategy=replication",
		"processhub.hubs.scores.redundancy.replication-model=active-passive",
		"processhub.hubs.scores.redundancy.redundancy-signal=all" })
@ExtendWith(OutputCaptureExtension.class)
class ArenaTests {

	@Autowired
	private ProcessHubTester tester;

	@Autowired
	private ManualTime time;

	@Test
	void processRunsOnNodeWithItsLabels(@Autowired ProcessHubOperations hub) {
		hub.start(ProcessSpec.of("renderer-1", "renderer").withLabels("region=eu")).join().orThrow();
		assertThat(hub.call("renderer-1", "castle", String.class).join()).isEqualTo("castle.png");
	}

	@Test
	void startFailsIfNoNodeHasTheLabels(@Autowired ProcessHubOperations hub) {
		StartFuture start = hub.start(ProcessSpec.of("renderer-2", "renderer").withLabels("region=us"));
		this.tester.awaitQuiet();
		this.time.advance(Duration.ofSeconds(15));
		assertThatExceptionOfType(ProcessUnavailableException.class).isThrownBy(() -> start.join().orThrow())
			.withMessageContaining("region=us");
	}

	@Test
	void drainWaitsForTheEndOfTheRound(@Autowired ProcessHubOperations hub) {
		beginRoundOnSecondNode(hub);
		CompletableFuture<Void> drained = hub.drain("node-2");
		this.time.advance(Duration.ofSeconds(20));
		assertThat(drained).isNotDone();
		assertThat(nodeOfGame(hub)).isEqualTo("node-2");
		hub.call("game-1", Game.Round.END).join();
		this.time.advance(Duration.ofSeconds(20));
		assertThat(drained).isCompleted();
		assertThat(nodeOfGame(hub)).isEqualTo(hub.localNode().name());
	}

	@Test
	void deadlineOfDrainInterruptsTheRound(@Autowired ProcessHubOperations hub) {
		beginRoundOnSecondNode(hub);
		CompletableFuture<Void> drained = hub.drain("node-2", Duration.ofSeconds(30));
		this.time.advance(Duration.ofSeconds(45));
		assertThat(drained).isCompleted();
		assertThat(nodeOfGame(hub)).isEqualTo(hub.localNode().name());
		assertThat(this.tester.process("game-1", Game.class).mayMove()).isFalse();
	}

	private void beginRoundOnSecondNode(ProcessHubOperations hub) {
		hub.start(ProcessSpec.of("game-1", "game")).join().orThrow();
		hub.call("game-1", Game.Round.BEGIN).join();
		this.tester.startNode("node-2");
		assertThat(nodeOfGame(hub)).isEqualTo(hub.localNode().name());
		hub.move("game-1", "node-2").join();
		this.tester.awaitQuiet();
		assertThat(nodeOfGame(hub)).isEqualTo("node-2");
	}

	private static String nodeOfGame(ProcessHubOperations hub) {
		return hub.lookup("game-1").orElseThrow().node().name();
	}

	@Test
	void onlyTheActiveReplicaPublishes(@Autowired @Qualifier("scores") ProcessHubOperations hub,
			@Autowired ConfigurableApplicationContext context) {
		List<Integer> published = new CopyOnWriteArrayList<>();
		context.addApplicationListener(ApplicationListener.forPayload((payload) -> {
			if (payload instanceof HighScore.Score score) {
				published.add(score.points());
			}
		}));
		TestHubNode second = this.tester.startNode("scores", "node-2");
		hub.start(ProcessSpec.of("pinball", "high-score")).join().orThrow();
		this.tester.awaitQuiet();
		hub.move("pinball", "node-2").join();
		this.tester.awaitQuiet();
		assertThat(hub.lookup("pinball").orElseThrow().instances()).hasSize(2);
		hub.broadcast("pinball", new HighScore.Score(900));
		this.tester.awaitQuiet();
		assertThat(published).containsExactly(900);
		second.kill();
		hub.broadcast("pinball", new HighScore.Score(800));
		hub.broadcast("pinball", new HighScore.Score(950));
		this.tester.awaitQuiet();
		assertThat(published).containsExactly(900, 950);
	}

	@Test
	void hookHasItsHubPriorityAndId(@Autowired ProcessHubTemplate hub, CapturedOutput output) {
		String line = "Node watched has left the hub games";
		List<Boolean> logged = new CopyOnWriteArrayList<>();
		hub.registerHook(PostClusterLeave.class, "before", 9, (event) -> logged.add(output.getAll().contains(line)));
		hub.registerHook(PostClusterLeave.class, "after", 11, (event) -> logged.add(output.getAll().contains(line)));
		this.tester.startNode("games", "watched").stop();
		this.tester.startNode("scores", "watched").stop();
		assertThat(logged).containsExactly(false, true);
		assertThat(output).doesNotContain("has left the hub scores");
		assertThat(hub.cancelHook(HookKey.POST_CLUSTER_LEAVE, "node-log")).isTrue();
	}

	@Test
	void hookIsRegisteredAtRunTime(@Autowired ProcessHubTemplate hub) {
		Set<String> seen = ConcurrentHashMap.newKeySet();
		hub.registerHook(RegistryInserted.class, "index", (event) -> seen.add(event.process().id()));
		hub.start(ProcessSpec.of("game-1", "game")).join().orThrow();
		this.tester.awaitQuiet();
		assertThat(seen).containsExactly("game-1");
	}

	@Test
	void altererTagsTheProcess(@Autowired ProcessHubOperations hub) {
		hub.start(ProcessSpec.of("acme/game-1", "game")).join().orThrow();
		assertThat(hub.findByTag("acme")).extracting(ProcessInfo::id).containsExactly("acme/game-1");
	}

}
