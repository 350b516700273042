/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.util.Assert;

import io.processhub.ProcessSpec;
import io.processhub.ProcessState;
import io.processhub.StartOptions;
import io.processhub.annotation.Durability;
import io.processhub.process.When;
import io.processhub.supervisor.SupervisorSettings;
import io.processhub.testing.DurabilitySource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that an exception does not cost a process its state.
 */
class CrashedStateTests {

	private static final Duration COPIED = Duration.ofSeconds(3);

	private final TestCluster cluster = new TestCluster();

	@ParameterizedTest
	@DurabilitySource
	void nextInstanceHasTheState(Durability durability) {
		this.cluster.durability = durability;
		Member member = this.cluster.join("m1");
		String id = this.cluster.startOn(member);
		add(member, id, 3);
		member.hub.send(id, "crash");
		assertThat(ask(member, id, "get")).isEqualTo(3L);
		ask(member, id, "crash soon");
		this.cluster.advance(Duration.ofSeconds(1));
		assertThat(ask(member, id, "add")).isEqualTo(4L);
		assertThat(ask(member, id, "why")).isEqualTo("RESTARTED with state");
		assertThat(member.hub.lookup(id).orElseThrow().instance().restarts()).isEqualTo(2);
	}

	@Test
	void copyAfterACrashHasTheState() {
		this.cluster.durability = Durability.PERIODIC;
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		add(first, id, 3);
		first.hub.send(id, "crash");
		this.cluster.advance(COPIED);
		this.cluster.kill(second);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(ask(first, id, "get")).isEqualTo(3L);
	}

	/**
	 * The handler may have thrown when it was half done.
	 */
	@ParameterizedTest
	@CsvSource({ "PERIODIC, break", "PERIODIC, spoil", "CLUSTER, break", "STORE, break" })
	void lastCopyCountsIfTheInstanceLeavesNoState(Durability durability, String harm) {
		this.cluster.durability = durability;
		Member member = this.cluster.join("m1");
		String id = start(member, "p");
		add(member, id, 3);
		this.cluster.advance(COPIED);
		member.hub.send(id, harm);
		member.hub.send(id, "crash");
		assertThat(ask(member, id, "add")).isEqualTo(4L);
		assertThat(ask(member, id, "add")).isEqualTo(5L);
	}

	/**
	 * The reminders that change are not saved without the state then.
	 */
	@Test
	void lastCopyCountsForAProcessWithReminders() {
		this.cluster.durability = Durability.PERIODIC;
		Member first = this.cluster.join("m1");
		String id = start(first, "p");
		add(first, id, 3);
		ask(first, id, Map.of("r", When.in(Duration.ofSeconds(5))));
		this.cluster.advance(COPIED);
		ask(first, id, "break");
		this.cluster.advance(Duration.ofSeconds(5));
		first.hub.send(id, "crash");
		assertThat(ask(first, id, "get")).as("after a crash").isEqualTo(3L);
		this.cluster.advance(COPIED);
		assertThat(ask(first, id, "get")).as("reminded").isEqualTo(4L);
		ask(first, id, Map.of("r", When.in(Duration.ofHours(1))));
		this.cluster.advance(COPIED);
		ask(first, id, "break");
		Member second = this.cluster.join("m2");
		this.cluster.leave(first);
		assertThat(ask(second, id, "get")).as("after a move").isEqualTo(4L);
	}

	@Test
	void lastCopyCountsIfTheNextInstanceCouldNotBeMadeBefore() {
		this.cluster.durability = Durability.PERIODIC;
		makeOnlyWithWhatItNeeds();
		Member member = this.cluster.join("m1");
		String id = start(member, "p");
		add(member, id, 3);
		this.cluster.advance(COPIED);
		ask(member, id, "spoil");
		this.cluster.otherAway = true;
		member.hub.send(id, "crash");
		this.cluster.advance(Duration.ofMillis(100));
		this.cluster.otherAway = false;
		assertThat(ask(member, id, "get")).isEqualTo(3L);
	}

	/**
	 * The last copy has the reminder that the process crashes over.
	 */
	@Test
	void pausesGrowIfTheStateIsLostAgainAndAgain() {
		this.cluster.durability = Durability.PERIODIC;
		this.cluster.backoff = SupervisorSettings.defaults().backoff();
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			Object handle(Object message) {
				if ("add".equals(message) && CrashedStateTests.this.cluster.otherAway) {
					super.handle("break");
					return super.handle("crash");
				}
				return super.handle(message);
			}

		};
		Member member = this.cluster.join("m1");
		String id = start(member, "p");
		ask(member, id, Map.of("r", When.in(Duration.ofSeconds(5))));
		this.cluster.advance(COPIED);
		this.cluster.otherAway = true;
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(this.cluster.made).isBetween(5, 25);
		this.cluster.otherAway = false;
		this.cluster.advance(Duration.ofSeconds(20));
		assertThat(ask(member, id, "get")).isEqualTo(1L);
	}

	/**
	 * What the process reads its state with may be away for a moment.
	 */
	@ParameterizedTest
	@DurabilitySource
	void nextInstanceMayFailToReadTheStateAtFirst(Durability durability) {
		this.cluster.durability = durability;
		AtomicInteger failures = new AtomicInteger();
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void restoreState(Long state) {
				Assert.state(failures.getAndDecrement() <= 0, "What it needs is away");
				super.restoreState(state);
			}

		};
		Member member = this.cluster.join("m1");
		String id = start(member, "p");
		add(member, id, 3);
		failures.set(5);
		member.hub.send(id, "crash");
		assertThat(ask(member, id, "add")).isEqualTo(4L);
	}

	/**
	 * It would take the place of the last copy.
	 */
	@Test
	void stateThatCannotBeReadDoesNotMove() {
		this.cluster.durability = Durability.PERIODIC;
		this.cluster.backoff = SupervisorSettings.defaults().backoff();
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		add(first, id, 3);
		this.cluster.advance(COPIED);
		ask(first, id, "spoil");
		first.hub.send(id, "crash");
		this.cluster.advance(Duration.ofMillis(300));
		this.cluster.leave(second);
		assertThat(ask(first, id, "get")).isEqualTo(3L);
	}

	/**
	 * There is no copy that it could take the place of.
	 */
	@Test
	void stateThatIsNotDurableMovesToANodeThatCanReadIt() {
		this.cluster.backoff = SupervisorSettings.defaults().backoff();
		AtomicReference<Member> unable = new AtomicReference<>();
		this.cluster.instances = (member) -> () -> new Counter(this.cluster) {

			@Override
			public void restoreState(Long state) {
				Assert.state(member != unable.get(), "What it needs is away");
				super.restoreState(state);
			}

		};
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.startOn(second);
		add(first, id, 3);
		unable.set(second);
		first.hub.send(id, "crash");
		this.cluster.advance(Duration.ofMillis(300));
		this.cluster.leave(second);
		assertThat(ask(first, id, "get")).isEqualTo(3L);
	}

	@Test
	void processThatLeavesNoStateBeginsAnewIfThereIsNoCopy() {
		Member member = this.cluster.join("m1");
		for (String harm : new String[] { "break", "spoil" }) {
			String id = start(member, harm);
			add(member, id, 3);
			ask(member, id, harm);
			member.hub.send(id, "crash");
			assertThat(ask(member, id, "add")).as(harm).isEqualTo(1L);
		}
	}

	@ParameterizedTest
	@EnumSource(names = { "PERIODIC", "CLUSTER", "STORE" })
	void processThatWasGivenUpIsStartedAgainWithItsState(Durability durability) {
		this.cluster.durability = durability;
		makeOnlyWithWhatItNeeds();
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = start(first, "p");
		add(first, id, 3);
		this.cluster.advance(COPIED);
		this.cluster.giveUp(first, id);
		assertThat(first.hub.lookup(id).orElseThrow().instance().state()).isEqualTo(ProcessState.FAILED);
		this.cluster.otherAway = true;
		start(second, id);
		this.cluster.advance(Duration.ofMillis(100));
		this.cluster.otherAway = false;
		// With a store, the failure was the answer
		this.cluster.await(second.hub.start(List.of(ProcessSpec.of(id, TestCluster.TYPE)),
				StartOptions.defaults().withCheckExisting(false)));
		assertThat(ask(first, id, "add")).isEqualTo(4L);
		this.cluster.await(first.hub.stop(id));
		start(second, id);
		assertThat(ask(first, id, "add")).as("after a stop").isEqualTo(1L);
	}

	@ParameterizedTest
	@DurabilitySource
	void processIsResetByHand(Durability durability) {
		this.cluster.durability = durability;
		Member first = this.cluster.join("m1");
		Member second = this.cluster.join("m2");
		String id = this.cluster.idOn(second);
		this.cluster.await(first.hub.start(ProcessSpec.of(id, TestCluster.TYPE, "argument").withTag("tag")));
		add(first, id, 3);
		this.cluster.advance(COPIED);
		this.cluster.await(first.hub.reset(id));
		assertThat(ask(second, id, "add")).isEqualTo(1L);
		assertThat(first.hub.lookup(id).orElseThrow().tag()).isEqualTo("tag");
		assertThat(ask(second, id, "why")).isEqualTo("CREATED without state");
		assertThat(first.hub.reset("nobody")).satisfies((reset) -> {
			this.cluster.run();
			assertThat(reset).isCompletedExceptionally();
		});
	}

	private void makeOnlyWithWhatItNeeds() {
		this.cluster.instances = (member) -> () -> {
			Assert.state(!this.cluster.otherAway, "What it needs is away");
			return new Counter(this.cluster);
		};
	}

	private String start(Member member, String id) {
		this.cluster.await(member.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
		return id;
	}

	private void add(Member caller, String id, int times) {
		for (int i = 0; i < times; i++) {
			ask(caller, id, "add");
		}
	}

	private Object ask(Member caller, String id, Object message) {
		return this.cluster.await(caller.hub.call(id, message));
	}

}
