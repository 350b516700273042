/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.ProcessSpec;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.engine.HubEngine;
import io.processhub.engine.HubEnginePorts;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the side with the {@code store-quorum} keeps its state in memory, even if
 * that side joins the other one when the partition heals.
 */
@Tag("integration")
@Tag("simulation")
class MergeDirectionTests {

	private static final List<String> IDS = IntStream.range(0, 12).mapToObj((i) -> "p" + i).toList();

	@BeforeAll
	static void keepQuiet() {
		SimulationTests.keepQuiet();
	}

	@AfterAll
	static void speakAgain() {
		SimulationTests.speakAgain();
	}

	@ParameterizedTest(name = "{0}, {1} nodes")
	@CsvSource({ "PERIODIC, 2", "NONE, 2", "PERIODIC, 4", "PERIODIC, 6" })
	void changesSinceTheFailoverSurviveTheMerge(Durability durability, int nodes) {
		Set<Boolean> winnerJoined = Seeds.of(4)
			.mapToObj((seed) -> new Scenario(seed, new StoreQuorumPlan(durability, nodes), nodes).migrateAndCount())
			.collect(Collectors.toSet());
		assertThat(winnerJoined).containsExactlyInAnyOrder(true, false);
	}

	@ParameterizedTest(name = "{0}, {1} nodes")
	@CsvSource({ "PERIODIC, 2", "NONE, 2", "PERIODIC, 4", "PERIODIC, 6" })
	void changesSinceTheFailoverSurviveIfTheLosersCrashDuringTheMerge(Durability durability, int nodes) {
		Set<Boolean> winnerJoined = Seeds.of(4)
			.mapToObj((seed) -> new Scenario(seed, new StoreQuorumPlan(durability, nodes), nodes).crashAndCount())
			.collect(Collectors.toSet());
		assertThat(winnerJoined).containsExactlyInAnyOrder(true, false);
	}

	@ParameterizedTest(name = "{0} nodes, without the type: {1}")
	@CsvSource({ "2, none", "4, none", "4, n[13]", "4, n[24]" })
	void startDuringTheMergeDoesNotDuplicateAProcessOfTheWinner(int nodes, String withoutType) {
		StoreQuorumPlan plan = new StoreQuorumPlan(Durability.PERIODIC, nodes) {

			@Override
			HubEngine engine(SimulatedMember member, HubEnginePorts ports) {
				return member.name().matches(withoutType)
						? new HubEngine(settings(member.name()), strategies(), ports, Map.of())
						: super.engine(member, ports);
			}

		};
		Set<Boolean> winnerJoined = Seeds.of(4)
			.mapToObj((seed) -> new Scenario(seed, plan, nodes).startAndCount(withoutType))
			.collect(Collectors.toSet());
		assertThat(winnerJoined).containsExactlyInAnyOrder(true, false);
	}

	private static final class Scenario {

		private final long seed;

		private final SimulatedCluster cluster;

		private final Map<String, List<CompletableFuture<Long>>> counts = new TreeMap<>();

		Scenario(long seed, StoreQuorumPlan plan, int nodes) {
			this.seed = seed;
			this.cluster = new SimulatedCluster(new SimulatedWorld(seed), plan);
			for (int i = 1; i <= nodes; i++) {
				this.cluster.join("n" + i);
				advance(3000);
			}
		}

		boolean migrateAndCount() {
			start(this.cluster.members().get(0));
			SimulatedMember winner = split();
			if (this.cluster.members().size() > 2) {
				// The directory of the other side must not undo migrations either
				winner.hub().drain(winner.name());
			}
			return heal(winner, this::count);
		}

		boolean crashAndCount() {
			start(this.cluster.members().get(0));
			SimulatedMember winner = split();
			String memberId = winner.local();
			List<SimulatedMember> losers = this.cluster.members();
			losers.removeAll(winner.side().members());
			count(winner);
			this.cluster.world().runUntil(this.cluster::isMerging, Duration.ofSeconds(10));
			// The directory migrates, but the hubs exchange no messages
			this.cluster.network().loss(1);
			advance(700);
			losers.forEach(this.cluster::crash);
			this.cluster.network().loss(0);
			advance(20_000);
			count(winner);
			advance(2000);
			this.counts.forEach((id, replies) -> assertThat(replies).as("counts of %s with seed %d", id, this.seed)
				.map((reply) -> reply.getNow(0L))
				.containsExactly(1L, 2L));
			return !winner.local().equals(memberId);
		}

		boolean startAndCount(String withoutType) {
			return heal(split(), (caller) -> {
				if (!caller.name().matches(withoutType)) {
					start(caller);
				}
				count(caller);
			});
		}

		/**
		 * Split the cluster in half, and advance until shortly before the partition
		 * heals.
		 * @return a member of the winning side
		 */
		private SimulatedMember split() {
			advance(2000);
			List<SimulatedMember> members = this.cluster.members();
			int half = members.size() / 2;
			int from = (this.seed % 2 == 0) ? 0 : half;
			List<SimulatedMember> losers = members.subList(from, from + half);
			this.cluster.memberList().disconnect(losers);
			this.cluster.split(losers, Duration.ofSeconds(20));
			advance(18_000);
			this.cluster.memberList().disconnect(List.of());
			return members.stream().filter((each) -> !each.hub().isPartitioned()).findFirst().orElseThrow();
		}

		/**
		 * Apply a load while the partition heals, and check that no count is repeated.
		 * @return whether the winning side joined the other one
		 */
		private boolean heal(SimulatedMember winner, Consumer<SimulatedMember> load) {
			List<SimulatedMember> members = this.cluster.members();
			String memberId = winner.local();
			for (int i = 0; i < 500; i++) {
				load.accept(members.get(i % members.size()));
				advance(20);
			}
			advance(10_000);
			members.forEach(this::count);
			advance(2000);
			this.counts.forEach((id, replies) -> {
				assertThat(replies.subList(500, replies.size()))
					.allSatisfy((reply) -> assertThat(reply).as("seed %d", this.seed).isCompleted());
				assertThat(replies.stream()
					.filter((reply) -> reply.isDone() && !reply.isCompletedExceptionally())
					.map(CompletableFuture::join)).as("counts of %s with seed %d", id, this.seed)
					.doesNotHaveDuplicates();
			});
			return !winner.local().equals(memberId);
		}

		private void start(SimulatedMember caller) {
			caller.hub()
				.start(IDS.stream().map((id) -> ProcessSpec.of(id, SimulationPlan.TYPE)).toList(),
						StartOptions.defaults());
		}

		private void count(SimulatedMember caller) {
			IDS.forEach((id) -> this.counts.computeIfAbsent(id, (key) -> new ArrayList<>())
				.add(caller.hub().call(id, 0L, Long.class)));
		}

		private void advance(long millis) {
			this.cluster.world().run(Duration.ofMillis(millis));
		}

	}

}
