/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that whatever fails, in whatever order, costs no answer that a caller has seen.
 * The seed in the description of a failure repeats it.
 */
class AnswersOutliveFailuresTests {

	private static final int SEEDS = 2;

	private static final int STEPS = 50;

	private static final String ID = "p";

	private static final Duration COPIED = Duration.ofSeconds(3);

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void countHasAllThatWasAnswered(Durability durability) {
		for (int seed = 0; seed < SEEDS; seed++) {
			new Run(durability, seed).check();
		}
	}

	private static final class Run {

		private final TestCluster cluster = new TestCluster();

		private final List<Member> members = new ArrayList<>();

		private final List<CompletableFuture<Object>> answers = new ArrayList<>();

		private final StringBuilder steps = new StringBuilder();

		private final Random random;

		private int joined;

		Run(Durability durability, int seed) {
			this.random = new Random(seed);
			this.steps.append(durability).append(", seed ").append(seed).append(':');
			this.cluster.durability = durability;
			this.cluster.copiedInOutages = this.random.nextBoolean();
		}

		void check() {
			join();
			join();
			start();
			int worst = this.random.nextInt(STEPS);
			for (int i = 0; i < STEPS; i++) {
				step((i == worst) ? 0 : 1 + this.random.nextInt(19));
				this.cluster.advance(Duration.ofMillis(this.random.nextInt(10)));
			}
			this.cluster.storeAway = false;
			this.cluster.advance(Duration.ofMinutes(1));
			start();
			this.cluster.advance(COPIED);
			long good = this.answers.stream().filter((answer) -> !answer.isCompletedExceptionally()).count();
			assertThat(this.answers).as(this.steps.toString()).allMatch(CompletableFuture::isDone);
			assertThat((Long) this.cluster.<Object>await(any().hub.call(ID, "get"))).as(this.steps.toString())
				.isBetween(good, (long) this.answers.size());
		}

		private void step(int what) {
			switch (what) {
				case 0 -> giveUp();
				case 1 -> join();
				case 2 -> leave();
				case 3 -> kill();
				case 4 -> start();
				case 5 -> this.cluster.storeAway = !this.cluster.storeAway;
				case 6, 7 -> send("crash");
				case 8 -> send("crash soon");
				default -> this.answers.add(any().hub.call(ID, "add"));
			}
			this.steps.append(' ').append(what);
		}

		private Member any() {
			return this.members.get(this.random.nextInt(this.members.size()));
		}

		private void send(String message) {
			any().hub.send(ID, message);
		}

		private void join() {
			this.cluster.storeAway = false;
			this.members.add(this.cluster.join("m" + this.joined++));
		}

		private void leave() {
			if (this.members.size() > 2) {
				this.cluster.storeAway = false;
				this.cluster.leave(this.members.remove(0));
			}
		}

		private void kill() {
			if (this.members.size() > 2) {
				if (this.cluster.durability == Durability.PERIODIC) {
					this.cluster.advance(COPIED);
				}
				this.cluster.kill(this.members.remove(0));
			}
		}

		private void giveUp() {
			this.cluster.storeAway = false;
			this.cluster.advance(COPIED);
			for (int i = 0; i < 120 && !isGivenUp(); i++) {
				send("crash");
				this.cluster.advance(Duration.ofMillis(27));
			}
		}

		private boolean isGivenUp() {
			return this.members.get(0).hub.lookup(ID)
				.filter((process) -> process.instance().state() == ProcessState.FAILED)
				.isPresent();
		}

		private void start() {
			any().hub.start(List.of(ProcessSpec.of(ID, TestCluster.TYPE)),
					StartOptions.defaults().withCheckExisting(false));
		}

	}

}
