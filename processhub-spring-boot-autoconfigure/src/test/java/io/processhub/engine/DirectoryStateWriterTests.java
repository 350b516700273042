/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import io.processhub.annotation.Durability;
import io.processhub.directory.SlotCommand;
import io.processhub.directory.SlotOperation;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.writer.DirectoryStateWriter;
import io.processhub.strategy.partition.StaticQuorum;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link DirectoryStateWriter}.
 */
class DirectoryStateWriterTests {

	private final TestCluster cluster = new TestCluster();

	private Member first;

	private Member second;

	@BeforeEach
	void join() {
		this.cluster.durability = Durability.CLUSTER;
		this.first = this.cluster.join("m1");
		this.second = this.cluster.join("m2");
	}

	@Test
	void nothingThatWasAnsweredIsLostWithItsNode() {
		String id = this.cluster.startOn(this.second);
		for (int i = 0; i < 3; i++) {
			this.cluster.<Object>await(this.first.hub.call(id, "add"));
		}
		kill(this.second);
		assertThat(get(id)).isEqualTo(3L);
	}

	@Test
	void callThatIsNotSavedYetIsHandledByTheNextInstance() {
		String id = this.cluster.startOn(this.second);
		this.cluster.heldUp = true;
		CompletableFuture<?> call = this.first.hub.call(id, "add");
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(call).isNotDone();
		this.cluster.dropHeldUp();
		kill(this.second);
		assertThat(call).isCompleted();
		assertThat(get(id)).isEqualTo(1L);
	}

	@Test
	void callThatWasSavedButNotAnsweredCountsOnce() {
		String id = this.cluster.startOn(this.second);
		this.cluster.lost.add(MessageKind.REPLY);
		CompletableFuture<?> call = this.first.hub.call(id, "add");
		this.cluster.advance(Duration.ofMillis(100));
		this.cluster.lost.clear();
		kill(this.second);
		assertThat(call).isCompleted();
		assertThat(get(id)).isEqualTo(1L);
	}

	@Test
	void answersThatCallersHaveAreNotCopiedAgain() {
		String id = this.cluster.startOn(this.second);
		int[] size = new int[1];
		this.cluster.commands = (command) -> {
			if (command instanceof SlotCommand.Change change
					&& change.operations().get(0) instanceof SlotOperation.Checkpoint copy && copy.state() != null) {
				size[0] = copy.state().length;
			}
		};
		for (int i = 0; i < 50; i++) {
			this.cluster.<Object>await(this.first.hub.call(id, "add"));
			this.cluster.advance(Duration.ofMillis(50));
		}
		// The number of a call takes a byte if there is one before it, and an answer
		// twenty
		assertThat(size[0]).isBetween(50, 200);
	}

	@Test
	void statesThatGatherAreWrittenTogether() {
		String id = this.cluster.startOn(this.first);
		List<CompletableFuture<?>> calls = IntStream.range(0, 100)
			.<CompletableFuture<?>>mapToObj((i) -> this.first.hub.call(id, "add"))
			.toList();
		int[] written = new int[1];
		this.cluster.commands = (command) -> {
			if (command instanceof SlotCommand.Change change
					&& change.operations().stream().anyMatch(SlotOperation.Checkpoint.class::isInstance)) {
				written[0]++;
			}
		};
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(calls).allMatch(CompletableFuture::isDone);
		assertThat(written[0]).isBetween(1, 3);
	}

	@Test
	void writeIsRepeatedUntilTheDirectoryAnswers() {
		String id = this.cluster.startOn(this.first);
		this.cluster.heldUp = true;
		CompletableFuture<?> call = this.first.hub.call(id, "add", Object.class, Duration.ofSeconds(30));
		this.cluster.advance(Duration.ofSeconds(11));
		this.cluster.dropHeldUp();
		this.cluster.advance(Duration.ofSeconds(11));
		assertThat(call).isCompleted();
	}

	@Test
	void replicatedCallIsNotAcknowledgedIfItsRecordDisappears() {
		TestCluster replicated = new TestCluster();
		replicated.durability = Durability.CLUSTER;
		replicated.partitionTolerance = new StaticQuorum(2, false);
		Member owner = replicated.join("m1");
		replicated.join("m2");
		replicated.advance(Duration.ofSeconds(1));
		String id = replicated.startOn(owner);
		replicated.await(owner.parts().directory().change(List.of(new SlotOperation.Remove(id, 0))));
		CompletableFuture<?> call = owner.hub.call(id, "add");
		replicated.advance(Duration.ofSeconds(10));
		assertThat(call).isCompletedExceptionally();
	}

	private void kill(Member member) {
		this.cluster.kill(member);
		this.cluster.advance(Duration.ofSeconds(3));
	}

	private Object get(String id) {
		return this.cluster.<Object>await(this.first.hub.call(id, "get"));
	}

}
