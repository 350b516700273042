/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.workflow;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;

import io.processhub.HubNode;
import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.ProcessHubOperations;
import io.processhub.test.TestHubNode;
import io.processhub.workflow.Jobs.Job;
import io.processhub.workflow.Jobs.Paced;
import io.processhub.workflow.Steps.Run;

import static io.processhub.workflow.Steps.throwing;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for submitted tasks and their limits.
 */
class TaskTests extends AbstractWorkflowTests {

	@Test
	void keyDeduplicatesAndIsTheIdempotencyKeyAfterAKill() {
		this.tester.killBeforeCommit(Job.class);
		this.hub.submit(new Job("a"), DURABLE.key("k").after(Duration.ofSeconds(5)));
		this.hub.submit(new Job("b"), DURABLE.key("k"));
		advance(4);
		assertThat(this.steps.runs("a")).isEmpty();
		advance(3);
		assertThat(this.steps.runs("a")).extracting(Run::key).containsExactly("k", "k");
		assertThat(this.steps.runs("b")).isEmpty();
	}

	@Test
	void concurrencyAppliesToEachKeyAcrossNodes() {
		List<ProcessHubOperations> nodes = List.of(this.hub, this.tester.startNode("second").operations());
		CountDownLatch full = new CountDownLatch(6);
		Map<String, Integer> peaks = new ConcurrentHashMap<>();
		for (String tenant : List.of("acme", "a/b ".repeat(200))) {
			AtomicInteger running = new AtomicInteger();
			this.steps.on(tenant, (run) -> {
				peaks.merge(tenant, running.incrementAndGet(), Math::max);
				full.countDown();
				full.await();
				running.decrementAndGet();
			});
			IntStream.range(0, 150).forEach((i) -> nodes.get(i % 2).submit(new Job(tenant, tenant)));
		}
		assertThat(messages()).isEmpty();
		assertThat(peaks.values()).containsExactly(3, 3);
		assertThat(this.steps.runs("acme")).hasSize(150);
	}

	@Test
	void slowAndRetryingTasksDoNotDelayOthers() {
		CountDownLatch others = new CountDownLatch(200);
		this.steps.on("slow", (run) -> others.await());
		this.steps.on("failing", throwing(new IOException()));
		this.steps.on("quick", (run) -> others.countDown());
		Stream.of("slow", "slow", "failing").forEach((name) -> this.hub.submit(new Job(name)));
		IntStream.range(0, 200).forEach((i) -> this.hub.submit(new Job("quick")));
		assertThat(messages()).extracting(MessageInfo::status).containsExactly(MessageStatus.DELAYED);
		assertThat(this.steps.runs("slow")).hasSize(2);
	}

	@Test
	void rateHoldsWhileTheQueueMovesAndFailsOver() {
		TestHubNode second = this.tester.startNode("second");
		List<Long> starts = new CopyOnWriteArrayList<>();
		this.steps.on("a", (run) -> starts.add(this.time.currentTimeMillis()));
		IntStream.range(0, 20).forEach((i) -> this.hub.submit(new Paced("a")));
		this.time.advance(Duration.ofMillis(2100));
		assertThat(starts).hasSize(5);
		for (HubNode node : List.of(this.hub.localNode(), second.operations().localNode())) {
			this.hub.move("processhub.task:Jobs.Paced:", node).join();
			advance(2);
		}
		second.kill();
		advance(12);
		assertThat(starts).hasSize(20);
		assertThat(IntStream.range(1, 20).mapToObj((i) -> starts.get(i) - starts.get(i - 1)))
			.allMatch((gap) -> gap >= 490);
	}

	@Test
	void frequentMovesDoNotStarveASlowRate() {
		List<HubNode> nodes = List.of(this.hub.localNode(), this.tester.startNode("second").operations().localNode());
		IntStream.range(0, 3).forEach((i) -> this.hub.submit(new Jobs.Rare()));
		for (int i = 0; i < 5; i++) {
			advance(20);
			this.hub.move("processhub.task:Jobs.Rare:", nodes.get(i % 2)).join();
		}
		assertThat(this.steps.runs("rare")).hasSize(2);
	}

	@Test
	void idleQueueLeavesTheHub() {
		this.hub.submit(new Job("a", "acme")).join();
		advance(1);
		assertThat(this.hub.size()).isOne();
		advance(80);
		assertThat(this.hub.size()).isZero();
	}

}
