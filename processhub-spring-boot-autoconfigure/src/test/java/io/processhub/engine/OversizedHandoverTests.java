/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.Assert;

import io.processhub.MailboxFullException;
import io.processhub.annotation.Durability;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.process.ProcessContext;
import io.processhub.process.When;
import io.processhub.strategy.migration.HotSwap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the handover of a state that is too large for the directory.
 */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class OversizedHandoverTests {

	private static final int ITEM_SIZE = 3 << 20;

	private static final int ITEMS = 6;

	private static final String LOSS = "could not be handed over and is lost";

	private final TestCluster cluster = new TestCluster();

	private final List<Object> expected = new ArrayList<>();

	private Member owner;

	private Member other;

	private String id;

	OversizedHandoverTests() {
		ShelfProcess.runIn(this.cluster);
		this.cluster.durability = Durability.PERIODIC;
	}

	@ParameterizedTest
	@CsvSource({ "NONE,false", "PERIODIC,false", "PERIODIC,true" })
	void shutdownHandsOverTheWholeState(Durability durability, boolean hotSwap, CapturedOutput output) {
		this.cluster.durability = durability;
		if (hotSwap) {
			this.cluster.migration = new HotSwap(true, Duration.ofSeconds(5), true, Duration.ofSeconds(3),
					Duration.ofSeconds(10));
		}
		startAndGrow();
		this.cluster.leave(this.owner);
		assertWholeStateOn(this.other);
		assertThat(output).doesNotContain(LOSS);
	}

	@Test
	void stateSurvivesARollingRestart() {
		startAndGrow();
		this.cluster.leave(this.owner);
		Member third = this.cluster.join("m3");
		add();
		this.cluster.leave(this.other);
		assertWholeStateOn(third);
	}

	@Test
	void remindersMoveWithTheState() {
		List<ProcessContext> contexts = new ArrayList<>();
		this.cluster.instances = (member) -> () -> new ShelfProcess(member) {

			@Override
			public void started(ProcessContext context) {
				contexts.add(context);
			}

			@Override
			void handle(String message) {
				if (message.equals("remind")) {
					contexts.get(0).remind("later", When.in(Duration.ofMinutes(5)), "tick");
				}
				else {
					super.handle(message);
				}
			}

		};
		startAndGrow();
		this.other.hub.send(this.id, "remind");
		this.cluster.run();
		this.cluster.leave(this.owner);
		this.cluster.advance(Duration.ofMinutes(6));
		this.expected.add("tick");
		assertWholeStateOn(this.other);
	}

	@Test
	void processThatWaitsForItsRestartIsHandedOver() {
		startAndGrow();
		this.other.hub.send(this.id, "crash");
		this.other.hub.send(this.id, "crash");
		this.cluster.run();
		assertThat(this.owner.parts().supervisor().isUp(this.id, this.cluster.directory().get(this.id).epoch()))
			.isFalse();
		this.cluster.leave(this.owner);
		assertWholeStateOn(this.other);
	}

	@ParameterizedTest
	@CsvSource({ "STATE_PART,m1", "ANSWER,m2" })
	void lostPartOrAcknowledgementIsRetried(MessageKind kind, String sender) {
		startAndGrow();
		AtomicInteger drops = new AtomicInteger();
		this.cluster.dropped = (sent) -> sent.kind() == kind && sent.from().equals(sender) && partsSent() == 3
				&& drops.getAndIncrement() == 0;
		this.cluster.leave(this.owner);
		assertThat(drops).hasPositiveValue();
		assertWholeStateOn(this.other);
	}

	@Test
	void stateGoesToAnotherNodeIfTheTargetDiesDuringTheTransfer(CapturedOutput output) {
		this.owner = this.cluster.join("m1");
		this.other = this.cluster.join("m2");
		this.cluster.join("m3");
		grow();
		this.cluster.dropped = (sent) -> {
			boolean fatal = sent.kind() == MessageKind.STATE_PART && partsSent() == 3;
			if (fatal) {
				Member target = this.cluster.members.get(sent.to());
				this.cluster.scheduler.schedule(Duration.ofMillis(1), () -> this.cluster.kill(target));
			}
			return fatal;
		};
		this.cluster.leave(this.owner);
		assertThat(this.cluster.members).hasSize(1);
		assertWholeStateOn(this.cluster.members.values().iterator().next());
		assertThat(output).doesNotContain(LOSS);
	}

	@Test
	void stateIsReclaimedFromATargetThatDiesBeforeTheStart() {
		this.owner = this.cluster.join("m1");
		this.other = this.cluster.join("m2");
		this.cluster.join("m3");
		grow();
		AtomicInteger requests = new AtomicInteger();
		this.cluster.dropped = (sent) -> {
			boolean fatal = sent.kind() == MessageKind.RUN && requests.getAndIncrement() == 0;
			if (fatal) {
				Member target = this.cluster.members.get(sent.to());
				this.cluster.scheduler.schedule(Duration.ofMillis(1), () -> this.cluster.kill(target));
			}
			return fatal;
		};
		this.cluster.leave(this.owner);
		assertThat(this.cluster.members).hasSize(1);
		assertWholeStateOn(this.cluster.members.values().iterator().next());
	}

	@Test
	void moveIsPlannedAgainIfTheTargetDoesNotRespond(CapturedOutput output) {
		startAndGrow();
		this.cluster.dropped = (sent) -> sent.kind() == MessageKind.STATE_PART && partsSent() <= 4;
		this.cluster.await(this.owner.engine.stop(Duration.ofSeconds(30)));
		assertWholeStateOn(this.other);
		assertThat(output).doesNotContain(LOSS);
	}

	@Test
	void stateSurvivesAFailedStartOnTheNewNode() {
		AtomicInteger failures = new AtomicInteger(2);
		this.cluster.instances = (member) -> () -> new ShelfProcess(member) {

			@Override
			public void started(ProcessContext context) {
				Assert.state(member.name.equals("m1") || failures.getAndDecrement() <= 0, "Told to fail");
			}

		};
		startAndGrow();
		this.cluster.leave(this.owner);
		this.cluster.advance(Duration.ofSeconds(5));
		assertThat(failures).hasNegativeValue();
		assertWholeStateOn(this.other);
	}

	@Test
	void everyAcknowledgedChangeFitsIntoTheHandover() {
		this.cluster.memoryLimit = 75 << 20;
		startAndGrow();
		this.cluster.advance(Duration.ofSeconds(2));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> {
			for (int i = 0; i < 20; i++) {
				add();
			}
		}).withCauseInstanceOf(MailboxFullException.class);
		assertThat(this.expected).hasSize(11);
		this.cluster.leave(this.owner);
		assertWholeStateOn(this.other);
	}

	@Test
	void targetWithoutRoomContinuesFromTheLastCopy(CapturedOutput output) {
		this.owner = this.cluster.join("m1");
		this.cluster.memoryLimit = 30 << 20;
		this.other = this.cluster.join("m2");
		grow();
		for (int i = 0; i < ITEMS; i++) {
			add();
		}
		this.cluster.leave(this.owner);
		assertThat(itemsOn(this.other)).containsExactly("first");
		assertThat(output).contains(LOSS, "leaves no room");
	}

	private void startAndGrow() {
		this.owner = this.cluster.join("m1");
		this.other = this.cluster.join("m2");
		grow();
	}

	private void grow() {
		this.id = this.cluster.startOn(this.owner);
		add("first");
		this.cluster.advance(Duration.ofSeconds(2));
		for (int i = 0; i < ITEMS; i++) {
			add();
		}
	}

	private void add() {
		add(Character.toString('a' + this.expected.size()).repeat(ITEM_SIZE));
	}

	private void add(String item) {
		this.cluster.await(this.other.hub.client(Shelf.class, this.id).put(item));
		this.expected.add(item);
	}

	private long partsSent() {
		return this.cluster.sent.stream().filter((sent) -> sent.kind() == MessageKind.STATE_PART).count();
	}

	private List<Object> itemsOn(Member member) {
		return ((ShelfProcess) member.engine.instance(this.id)).handoverState();
	}

	private void assertWholeStateOn(Member member) {
		// Hash codes keep the message of a failure short
		assertThat(itemsOn(member).stream().map(Object::hashCode).toList())
			.isEqualTo(this.expected.stream().map(Object::hashCode).toList());
	}

}
