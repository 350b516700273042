/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import org.assertj.core.api.InstanceOfAssertFactories;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.util.Assert;

import io.processhub.ProcessSpec;
import io.processhub.ProcessUnavailableException;
import io.processhub.StartOptions;
import io.processhub.StateProblems;
import io.processhub.annotation.Durability;
import io.processhub.directory.StoredSpec;
import io.processhub.process.HubRunnable;
import io.processhub.process.ProcessContext;
import io.processhub.strategy.migration.HotSwap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for processes whose state cannot be serialized.
 */
@ExtendWith(OutputCaptureExtension.class)
class BlockedMovesTests {

	private static final String CAUSE = "Use a record";

	private final TestCluster cluster = new TestCluster();

	private Member owner;

	private Member other;

	private String id;

	private Shelf shelf;

	BlockedMovesTests() {
		ShelfProcess.runIn(this.cluster);
	}

	private void start(Durability durability) {
		this.cluster.durability = durability;
		this.owner = this.cluster.join("m1");
		this.other = this.cluster.join("m2");
		this.id = this.cluster.startOn(this.owner);
		this.shelf = this.other.hub.client(Shelf.class, this.id);
		this.cluster.await(this.shelf.add("a"));
		this.cluster.advance(Duration.ofSeconds(2));
		this.cluster.await(this.shelf.spoil(true));
	}

	private void assertBlocked(CompletableFuture<Void> operation) {
		assertThatExceptionOfType(CompletionException.class).isThrownBy(() -> this.cluster.await(operation))
			.withCauseInstanceOf(ProcessUnavailableException.class)
			.withMessageContaining("'" + this.id + "'")
			.withMessageContaining(CAUSE);
	}

	private void assertOn(Member member, int size) {
		assertThat(this.cluster.await(this.shelf.size())).isEqualTo(size);
		assertThat(member.parts().supervisor().ids()).contains(this.id);
	}

	@ParameterizedTest
	@CsvSource({ "NONE,false", "PERIODIC,false", "PERIODIC,true" })
	void moveFailsAndTheInstanceKeepsItsTimersAndStreams(Durability durability, boolean hotSwap) {
		if (hotSwap) {
			this.cluster.migration = new HotSwap(true, Duration.ofSeconds(5), true, Duration.ofSeconds(3),
					Duration.ofSeconds(10));
		}
		start(durability);
		Object instance = this.owner.engine.instance(this.id);
		this.cluster.await(this.shelf.fill());
		this.shelf.changes().subscribe();
		this.cluster.run();
		assertBlocked(this.other.hub.move(this.id, this.other.hub.localNode()));
		assertOn(this.owner, 2);
		assertThat(this.owner.engine.instance(this.id)).isSameAs(instance);
		assertThat(this.owner.hub.stateProblems().unserializable()).isOne();
		this.cluster.await(this.shelf.spoil(false));
		this.cluster.advance(Duration.ofMillis(3500));
		assertOn(this.owner, 4);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void drainMovesTheOthersAndFailsEvenAfterItsDeadline(boolean remote) {
		start(Durability.PERIODIC);
		this.cluster.await(this.owner.hub.start(
				IntStream.range(0, 20).mapToObj((i) -> ProcessSpec.of("sound" + i, TestCluster.TYPE)).toList(),
				StartOptions.defaults()));
		assertBlocked((remote ? this.other : this.owner).hub.drain(this.owner.hub.localNode().id(), Duration.ZERO));
		this.cluster.advance(Duration.ofMinutes(1));
		assertThat(this.owner.parts().supervisor().ids()).containsExactly(this.id);
		assertOn(this.owner, 2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void rebalanceFails(boolean remote) {
		start(Durability.PERIODIC);
		this.cluster.await(this.shelf.spoil(false));
		this.cluster.await(this.other.hub.move(this.id, this.other.hub.localNode()));
		this.cluster.await(this.shelf.spoil(true));
		assertOn(this.other, 2);
		this.cluster.advance(Duration.ofSeconds(2));
		assertBlocked((remote ? this.owner : this.other).hub.rebalance());
		assertOn(this.other, 2);
		this.cluster.await(this.shelf.spoil(false));
		this.cluster.await(this.owner.hub.rebalance());
		assertOn(this.owner, 1);
	}

	@Test
	void blockedMoveBacksOffAndResumesOnceTheStateIsSound() {
		start(Durability.NONE);
		ShelfProcess instance = (ShelfProcess) this.owner.engine.instance(this.id);
		assertBlocked(this.owner.hub.drain());
		this.cluster.advance(Duration.ofMinutes(10));
		assertThat(instance.exports).isBetween(2, 8);
		this.cluster.await(this.shelf.spoil(false));
		this.cluster.advance(Duration.ofSeconds(20));
		assertOn(this.other, 1);
		assertThat(this.owner.hub.stateProblems()).isEqualTo(StateProblems.NONE);
	}

	@Test
	void failedCopyIsReportedOnceAndUntilTheStateIsSound(CapturedOutput output) {
		start(Durability.PERIODIC);
		for (int i = 0; i < 5; i++) {
			assertOn(this.owner, 2);
			this.cluster.advance(Duration.ofSeconds(11));
		}
		assertThat(this.owner.hub.stateProblems().reasons().get(this.id)).contains(CAUSE);
		assertThat(output.getAll()).containsOnlyOnce("its state cannot be copied");
		this.cluster.await(this.shelf.spoil(false));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.owner.hub.stateProblems()).isEqualTo(StateProblems.NONE);
	}

	@Test
	void stoppedProcessIsNoLongerReported() {
		start(Durability.PERIODIC);
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.owner.hub.stateProblems().count()).isOne();
		this.cluster.await(this.owner.hub.stop(this.id));
		assertThat(this.owner.hub.stateProblems()).isEqualTo(StateProblems.NONE);
	}

	@ParameterizedTest
	@EnumSource(value = Durability.class, names = { "NONE", "PERIODIC" })
	void restartKeepsTheState(Durability durability) {
		start(durability);
		Object instance = this.owner.engine.instance(this.id);
		this.other.hub.send(this.id, "crash");
		this.cluster.advance(Duration.ofSeconds(2));
		assertOn(this.owner, 2);
		assertThat(this.owner.engine.instance(this.id)).isNotSameAs(instance);
		assertThat(this.owner.hub.stateProblems().unserializable()).isOne();
	}

	@Test
	void backgroundProcessRestartsOnItsNodeWithItsState() {
		this.cluster.instances = (member) -> () -> new LoopingShelf(member);
		start(Durability.NONE);
		CompletableFuture<Void> move = this.other.hub.move(this.id, this.other.hub.localNode());
		Awaitility.await().pollInSameThread().until(() -> {
			this.cluster.run();
			return move.isDone();
		});
		assertBlocked(move);
		assertOn(this.owner, 2);
		assertThat(this.owner.parts().supervisor().isBackgroundProcess(this.id)).isTrue();
		this.owner.hub.stop(this.id);
		this.cluster.run();
	}

	@Test
	void changedSpecDoesNotCostTheState() {
		start(Durability.NONE);
		ShelfProcess instance = (ShelfProcess) this.owner.engine.instance(this.id);
		for (int i = 0; i < 3; i++) {
			StoredSpec spec = this.cluster.directory().get(this.id).spec();
			assertThat(this.cluster.await(this.owner.parts().hub().replacer.replace(List.of(spec)))).isEmpty();
		}
		assertThat(instance.exports).isOne();
		assertOn(this.owner, 2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void shutdownLogsAnErrorAndMovesTheLastCopy(boolean drained, CapturedOutput output) {
		start(Durability.PERIODIC);
		if (drained) {
			assertBlocked(this.owner.hub.drain());
		}
		this.cluster.leave(this.owner);
		assertOn(this.other, 1);
		assertThat(output.getAll().lines().filter((line) -> line.contains("ERROR")))
			.singleElement(InstanceOfAssertFactories.STRING)
			.contains("process '" + this.id + "'", "is lost", CAUSE);
	}

	@Test
	void shutdownMovesTheLastSaveOfAProcessThatFailsToExportItsState() {
		AtomicBoolean failing = new AtomicBoolean();
		this.cluster.instances = (member) -> () -> new ShelfProcess(member) {

			@Override
			public List<Object> handoverState() {
				Assert.state(!failing.getAndSet(false), "Told to fail");
				return super.handoverState();
			}

		};
		this.cluster.durability = Durability.CLUSTER;
		this.owner = this.cluster.join("m1");
		this.other = this.cluster.join("m2");
		this.id = this.cluster.startOn(this.owner);
		this.shelf = this.other.hub.client(Shelf.class, this.id);
		this.cluster.await(this.shelf.add("a"));
		failing.set(true);
		this.cluster.leave(this.owner);
		assertThat(failing).isFalse();
		assertOn(this.other, 1);
	}

	@Test
	void stateThatCannotBeReadBackBlocksTheMove() {
		this.cluster.instances = (member) -> () -> new ShelfProcess(member) {

			@Override
			public List<Object> handoverState() {
				return List.of(new WriteOnly());
			}

		};
		start(Durability.PERIODIC);
		Object instance = this.owner.engine.instance(this.id);
		assertThat(this.owner.hub.stateProblems().unserializable()).isOne();
		assertThatExceptionOfType(CompletionException.class)
			.isThrownBy(() -> this.cluster.await(this.other.hub.move(this.id, this.other.hub.localNode())))
			.withMessageContaining("Never readable");
		assertThat(this.owner.engine.instance(this.id)).isSameAs(instance);
	}

	static final class WriteOnly implements Serializable {

		private static final long serialVersionUID = 1L;

		private void readObject(ObjectInputStream stream) throws IOException {
			throw new IOException("Never readable");
		}

	}

	private static final class LoopingShelf extends ShelfProcess implements HubRunnable {

		LoopingShelf(Member member) {
			super(member);
		}

		@Override
		public void run(ProcessContext context) throws InterruptedException {
			new CountDownLatch(1).await();
		}

	}

}
