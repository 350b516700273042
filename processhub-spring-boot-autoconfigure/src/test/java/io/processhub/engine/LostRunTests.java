/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.Optional;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for tasks whose nodes crash.
 */
class LostRunTests extends AbstractTaskQueueTests {

	private static final String KILLER = "a/1";

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void taskThatKeepsCrashingNodesIsTheOnlyDeadLetter(int nodes) {
		Member first = IntStream.range(0, nodes).mapToObj((i) -> join("m" + i)).toList().get(0);
		submit(first, "a", 5);
		submit(first, "b", 2);
		for (int step = 0; step < 30 && !messages(MessageStatus.WAITING).isEmpty(); step++) {
			Optional<Run> killer = running().stream().filter((run) -> run.task().equals(KILLER)).findFirst();
			if (killer.isPresent()) {
				this.cluster.kill(killer.get().member());
				join("n" + step);
			}
			else {
				running().forEach(Run::end);
			}
			advance(15);
		}
		assertThat(this.runs).filteredOn((run) -> run.task().equals(KILLER)).hasSize(4);
		assertThat(this.runs).filteredOn((run) -> run.result().isDone()).hasSize(6);
		assertThat(messages(MessageStatus.FAILED)).singleElement()
			.extracting(MessageInfo::error)
			.asString()
			.contains("lost with their node");
	}

	@Test
	void singleCrashDoesNotReduceTheConcurrency() {
		submit(join("m1"), "a", 10);
		this.cluster.kill(owner());
		join("m2");
		advance(2);
		assertThat(running()).hasSize(CONCURRENCY);
	}

	@Test
	void crashLoopWithAnotherCauseFailsNoTask() {
		submit(join("m"), "a", 1);
		crash(6, 20);
		advance(45);
		assertThat(messages(MessageStatus.FAILED)).isEmpty();
		assertThat(running()).hasSize(1);
	}

	@Test
	void lastRunThatContinuesBeyondAPartitionIsNotLost() {
		submit(join("m"), "a", 1);
		crash(3, 65);
		Run last = running().get(0);
		join("other");
		this.cluster.cutOff(last.member());
		advance(90);
		assertThat(messages(MessageStatus.FAILED)).isEmpty();
		assertThat(running()).containsExactly(last);
		this.cluster.kill(last.member());
		advance(20);
		assertThat(messages(MessageStatus.FAILED)).hasSize(1);
	}

	@Test
	void runsThatAShutdownInterruptsAreNotCounted() {
		submit(join("m"), "a", 1);
		for (int i = 0; i < 5; i++) {
			this.cluster.leave(owner());
			join("m" + i);
			advance(2);
		}
		assertThat(running()).hasSize(1);
		assertThat(messages(MessageStatus.WAITING)).extracting(MessageInfo::starts).containsExactly(1);
	}

	@Test
	void runIsNotCountedIfItsNodeIsKilledDuringAShutdown() {
		submit(join("m1"), "a", 1);
		this.cluster.kill(owner());
		Member second = join("m2");
		advance(2);
		second.engine.stop(SECOND);
		advance(1);
		assertThat(running()).hasSize(1);
		this.cluster.kill(second);
		assertThat(messages(MessageStatus.WAITING)).extracting(MessageInfo::starts).containsExactly(0);
	}

	@Test
	void tasksThatWaitForTheirTurnLeaveTheirPlacesToOthers() {
		submit(join("m"), "a", 2 * CONCURRENCY);
		for (int i = 0; i < 2; i++) {
			this.cluster.kill(owner());
			join("m" + i);
			advance(2);
		}
		assertThat(running()).extracting(Run::task)
			.containsExactlyInAnyOrder("a/0", "a/6", "a/7", "a/8", "a/9", "a/10");
	}

	@Test
	void startOfANewTaskIsNotRecorded() {
		submit(join("m1"), "a", 1);
		assertThat(running()).hasSize(1);
		assertThat(messages(MessageStatus.WAITING)).extracting(MessageInfo::starts).containsExactly(0);
	}

	private void crash(int times, int secondsAfterEach) {
		for (int i = 0; i < times; i++) {
			this.cluster.kill(owner());
			join("m" + i);
			advance(secondsAfterEach);
		}
	}

}
