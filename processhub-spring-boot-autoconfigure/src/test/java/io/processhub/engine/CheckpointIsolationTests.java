/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.annotation.Durability;
import io.processhub.cluster.hazelcast.bootstrap.HazelcastClusterCodec;
import io.processhub.directory.Slots;
import io.processhub.engine.writer.PeriodicCheckpointer;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.handler.MessageHandlers;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that {@link PeriodicCheckpointer} does not let one process delay the checkpoints
 * of others.
 */
class CheckpointIsolationTests {

	private final TestCluster cluster = new TestCluster();

	private final List<String> snapshots = new ArrayList<>();

	private Member survivor;

	private Member owner;

	@BeforeEach
	void join() {
		this.cluster.durability = Durability.PERIODIC;
		this.cluster.codec = HazelcastClusterCodec.create("test", List.of(), null);
		this.cluster.typeChange = (type) -> new ProcessType(type.name(), type.restart(), null, null, Note::new,
				MessageHandlers.forAll((instance, message, context) -> ((Note) instance).handle(message, context)))
			.withPersistence(type.states());
		this.survivor = this.cluster.join("survivor");
		this.owner = this.cluster.join("owner");
		for (String id : List.of("neighbour", "note")) {
			this.cluster.await(this.owner.hub.start(ProcessSpec.of(id, TestCluster.TYPE)));
			this.cluster.await(this.owner.hub.move(id, this.owner.hub.localNode()));
		}
		this.cluster.advance(Duration.ofSeconds(11));
	}

	@Test
	void processThatIsAlwaysBusyIsCheckpointedBetweenItsMessages() {
		this.owner.hub.send("note", "saved");
		IntStream.range(0, 10).forEach((index) -> this.owner.hub.send("note", Duration.ofSeconds(3)));
		this.cluster.advance(Duration.ofSeconds(10));
		assertThat(textAfterFailover()).isEqualTo("saved");
	}

	@Test
	void slowNeighbourDoesNotDelayTheNextCheckpoint() {
		alignWithRound();
		this.owner.hub.send("neighbour", "changed");
		this.owner.hub.send("neighbour", Duration.ofMillis(1400));
		this.cluster.advance(Duration.ofMillis(1500));
		assertThatAChangeIsSavedInTime();
	}

	@Test
	void neighbourWhoseSnapshotFailsDoesNotDelayTheNextCheckpoint() {
		this.owner.hub.send("neighbour", "broken");
		assertThatAChangeIsSavedInTime();
	}

	@Test
	void slowWriteOfALargeStateDoesNotDelayTheNextCheckpoint() {
		this.owner.hub.send("neighbour", "a".repeat(2 << 20));
		this.cluster.advance(Duration.ofSeconds(2));
		this.cluster.stalledSlots.add(Slots.of("neighbour"));
		this.owner.hub.send("neighbour", "b".repeat(2 << 20));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThatAChangeIsSavedInTime();
	}

	@Test
	void snapshotThatHasWaitedForANeighbourDoesNotOverwriteALaterCheckpoint() {
		alignWithRound();
		this.owner.hub.send("neighbour", "changed");
		this.owner.hub.send("neighbour", Duration.ofMinutes(1));
		alignWithRound();
		this.cluster.advance(Duration.ofMillis(1));
		this.cluster.await(this.owner.hub.call("note", "checkpointed"));
		this.cluster.advance(Duration.ofMillis(600));
		assertThat(textAfterFailover()).isEqualTo("checkpointed");
	}

	/**
	 * Advance the time until a round has taken a snapshot.
	 */
	private void alignWithRound() {
		this.snapshots.clear();
		this.owner.hub.send("note", "old");
		for (int millis = 0; millis < 2000 && !this.snapshots.contains("old"); millis++) {
			this.cluster.advance(Duration.ofMillis(1));
		}
	}

	private void assertThatAChangeIsSavedInTime() {
		this.owner.hub.send("note", "saved");
		this.cluster.advance(Duration.ofMillis(1100));
		assertThat(textAfterFailover()).isEqualTo("saved");
	}

	private Object textAfterFailover() {
		this.cluster.kill(this.owner);
		return this.cluster.await(this.survivor.hub.call("note", 0));
	}

	private final class Note implements HandoverAware<String> {

		private String text = "";

		Object handle(Object message, ProcessContext context) {
			if (message instanceof Duration time) {
				CompletableFuture<Object> done = new CompletableFuture<>();
				CheckpointIsolationTests.this.cluster.scheduler.schedule(time, () -> done.complete("done"));
				return done;
			}
			if (message instanceof String changed) {
				this.text = changed;
			}
			return "checkpointed".equals(message) ? context.checkpoint() : this.text;
		}

		@Override
		public String handoverState() {
			if (this.text.equals("broken")) {
				throw new StackOverflowError();
			}
			CheckpointIsolationTests.this.snapshots.add(this.text);
			return this.text;
		}

		@Override
		public void restoreState(String state) {
			this.text = state;
		}

	}

}
