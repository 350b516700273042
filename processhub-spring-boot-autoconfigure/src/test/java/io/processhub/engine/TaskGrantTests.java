/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.MessageStatus;
import io.processhub.RestartPolicy;
import io.processhub.TaskOperations;
import io.processhub.directory.StoredSpec;
import io.processhub.engine.protocol.MessageKind;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for queues whose attempts run on several nodes.
 */
class TaskGrantTests extends AbstractTaskQueueTests {

	private final Member first = join("m1");

	private final Member second = join("m2");

	private final Member third = join("m3");

	@Test
	void longTasksOfOneQueueUseAllNodes() {
		submit(this.first, "a", 18);
		for (int round = 0; round < 3; round++) {
			assertThat(running()).extracting((run) -> run.member().name)
				.containsExactlyInAnyOrder("m1", "m1", "m2", "m2", "m3", "m3");
			running().forEach(Run::end);
			this.cluster.advance(Duration.ofMillis(100));
		}
		assertThat(this.runs).hasSize(18);
		assertThat(messages(MessageStatus.WAITING)).isEmpty();
	}

	@Test
	void shortTasksStayOnTheNodeOfTheirQueue() {
		this.endsAtOnce = (task) -> true;
		submit(this.first, "a", 1);
		this.cluster.sent.clear();
		submit(this.first, "a", 100);
		assertThat(this.runs).hasSize(101).extracting(Run::member).containsOnly(owner());
		assertThat(this.cluster.sent(MessageKind.GRANT)).isEmpty();
	}

	@Test
	void shortTasksLeaveANodeWhoseThreadsAreAllTaken() {
		this.endsAtOnce = (task) -> task.startsWith("a/");
		submit(this.first, "a", 1);
		Member full = owner();
		IntStream.iterate(0, (key) -> key + 1)
			.filter((key) -> full.hub.localNode()
				.equals(full.parts()
					.cluster()
					.target(new StoredSpec(TYPE + ":" + key, TYPE, null, RestartPolicy.PERMANENT, 1000, null,
							Map.of()))))
			.limit(256 + 32)
			.forEach((key) -> full.hub.submit(key + "/0"));
		advance(2);
		assertThat(running()).hasSize(256 + 32).extracting(Run::member).containsOnly(full);
		this.runs.clear();
		submit(this.first, "a", 3);
		assertThat(this.runs).hasSize(3).extracting(Run::member).doesNotContain(full);
	}

	@Test
	void movedQueueContinuesWithinItsLimitAndInterruptsNothing() {
		submit(this.first, "a", 12);
		this.cluster.await(this.first.hub.move(QUEUE, other().hub.localNode()));
		running().get(0).end();
		this.cluster.advance(Duration.ofMillis(100));
		assertThat(running()).hasSize(CONCURRENCY);
		advance(20);
		assertThat(this.runs).hasSize(7).noneMatch(Run::isInterrupted).extracting(Run::task).doesNotHaveDuplicates();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void crashRepeatsOnlyTheAttemptsOfThatNode(boolean hasQueue) {
		submit(this.first, "a", CONCURRENCY);
		this.cluster.kill(hasQueue ? owner() : other());
		advance(3);
		assertThat(this.runs).hasSize(8).noneMatch(Run::isInterrupted);
		assertThat(running()).hasSize(CONCURRENCY).extracting(Run::task).doesNotHaveDuplicates();
	}

	@Test
	void shutdownInterruptsOnlyItsOwnAttemptsAfterTheirTimeout() {
		submit(this.first, "a", CONCURRENCY);
		Member leaving = owner();
		CompletableFuture<?> stopped = leaving.engine.stop(SECOND).toCompletableFuture();
		advance(SHUTDOWN_TIMEOUT.toSeconds() - 1);
		assertThat(stopped).isNotDone();
		assertThat(this.runs).hasSize(CONCURRENCY).noneMatch(Run::isInterrupted);
		advance(3);
		assertThat(stopped).isCompleted();
		assertThat(this.runs).filteredOn(Run::isInterrupted).extracting(Run::member).containsExactly(leaving, leaving);
		assertThat(running()).hasSize(CONCURRENCY);
	}

	@Test
	void duplicateGrantStartsNothing() {
		submit(this.first, "a", CONCURRENCY);
		running().forEach(Run::end);
		advance(1);
		this.cluster.sent(MessageKind.GRANT)
			.forEach((grant) -> this.cluster.members.get(grant.to()).take(grant.from(), grant.lane(), grant.message()));
		advance(1);
		assertThat(this.runs).hasSize(CONCURRENCY);
	}

	@ParameterizedTest
	@EnumSource(names = { "GRANT", "ANSWER", "ATTEMPTS_CHANGED" })
	void lostMessagesNeitherRepeatNorStrandATask(MessageKind kind) {
		submit(this.first, "a", 4);
		this.cluster.lost.add(kind);
		IntStream.range(4, 10).forEach((i) -> this.first.hub.submit("a/" + i));
		advance(2);
		assertThat(running()).hasSizeLessThanOrEqualTo(CONCURRENCY);
		this.runs.subList(0, 4).forEach(Run::end);
		advance(1);
		this.cluster.lost.clear();
		advance(8);
		assertThat(this.runs).hasSize(10).extracting(Run::task).doesNotHaveDuplicates();
	}

	@Test
	void deletionEndsAGrantedAttempt() {
		submit(this.first, "a", CONCURRENCY);
		messages(MessageStatus.WAITING).forEach((task) -> this.cluster.await(this.first.hub.dropMessage(task.id())));
		advance(2);
		assertThat(this.runs).hasSize(CONCURRENCY).allMatch(Run::isInterrupted);
	}

	@Test
	void pauseHoldsBackAllKeysOnAllNodesAndSurvivesARestart() {
		submit(this.first, "a", 10);
		this.cluster.await(other().hub.tasks("export").pause());
		running().forEach(Run::end);
		List.of("b", "c", "d", "e").forEach((key) -> submit(this.third, key, 1));
		advance(2);
		List.of(this.first, this.second, this.third).forEach(this.cluster::leave);
		TaskOperations tasks = join("m4").hub.tasks("export");
		join("m5");
		assertThat(this.runs).hasSize(CONCURRENCY).noneMatch(Run::isInterrupted);
		assertThat(this.cluster.await(tasks.isPaused())).isTrue();
		this.cluster.await(tasks.resume());
		advance(2);
		assertThat(running()).hasSize(8);
	}

	@Test
	void pauseCompletesOnlyWhenAllNodesKnowOfIt() {
		this.cluster.lost.add(MessageKind.PAUSES_CHANGED);
		CompletableFuture<Void> paused = this.first.hub.tasks("export").pause();
		advance(3);
		assertThat(paused).isNotDone();
		this.cluster.lost.clear();
		advance(3);
		assertThat(paused).isCompleted();
	}

	@Test
	void pauseOfAnUnknownTaskIsRefused() {
		assertThatIllegalArgumentException().isThrownBy(this.first.hub.tasks("exports")::pause)
			.withMessageContaining("[export]");
	}

}
