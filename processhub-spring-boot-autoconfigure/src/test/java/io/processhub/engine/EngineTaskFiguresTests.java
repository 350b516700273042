/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;

import org.junit.jupiter.api.Test;

import io.processhub.SendOptions;
import io.processhub.observation.HubFigures.TaskFigures;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link EngineTaskFigures}.
 */
class EngineTaskFiguresTests extends AbstractTaskQueueTests {

	@Test
	void attemptIsHungAfterAMinuteUntilItEnds() {
		Member member = join("first");
		submit(member, "a", 2);
		advance(59);
		assertThat(count(member)).extracting(TaskFigures::running, TaskFigures::hung).containsExactly(2, 0);
		advance(2);
		running().get(0).end();
		assertThat(count(member)).extracting(TaskFigures::running, TaskFigures::hung).containsExactly(1, 1);
	}

	@Test
	void oldestNodeCountsTheBacklog() {
		Member first = join("first");
		Member second = join("second");
		submit(second, "a", 8);
		assertThat(count(first).waiting()).isEqualTo(8);
		assertThat(count(second).waiting()).isZero();
	}

	@Test
	void delayOfATaskDoesNotCountAsWaiting() {
		Member member = join("first");
		member.hub.submit("a/0", SendOptions.durable().after(Duration.ofSeconds(100)));
		advance(99);
		assertThat(count(member).longestWait()).isZero();
		advance(31);
		assertThat(count(member).longestWait()).hasSeconds(31);
		advance(40);
		assertThat(count(member).longestWait()).hasSeconds(71);
	}

	private TaskFigures count(Member member) {
		TaskFigures task = new EngineFigures(member.parts().hub()).tasks().get(0);
		task.waiting();
		this.cluster.run();
		return task;
	}

}
