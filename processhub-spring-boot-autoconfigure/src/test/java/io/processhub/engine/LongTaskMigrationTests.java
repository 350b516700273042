/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import org.junit.jupiter.api.Test;

import io.processhub.ProcessSpec;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that a long task does not hold up the migration of processes.
 */
class LongTaskMigrationTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration SHUTDOWN_TIMEOUT = Duration.ofMinutes(1);

	private static final int QUEUES = 8;

	private final List<String> ids = IntStream.range(0, 30).mapToObj((i) -> "p" + i).toList();

	private final TestCluster cluster = new TestCluster();

	/**
	 * The results of the first attempts, by the key of their queue.
	 */
	private final Map<Object, CompletableFuture<Void>> results = new HashMap<>();

	private final TaskType task = new TaskType("export", String.class, HandlerMethod.NONE, (key, context) -> {
		CompletableFuture<Void> result = new CompletableFuture<>();
		return (this.results.putIfAbsent(key, result) == null) ? result : null;
	}, 1, Duration.ZERO, Object::toString);

	@Test
	void processesMoveToANewNodeWithoutWaitingForTasks() {
		Member first = startFirstNode();
		Member second = this.cluster.join("m2");
		assertThat(second.parts().supervisor().ids()).containsAnyElementsOf(this.ids);
		assertStateIsKept(first);
	}

	@Test
	void shutdownHandsOverStateWithoutWaitingForTasks() {
		Member first = startFirstNode();
		Member second = this.cluster.join("m2");
		stopAndKill(first);
		assertStateIsKept(second);
	}

	@Test
	void shutdownSavesStateWithoutWaitingForTasksIfNoNodeIsReady() {
		Member first = startFirstNode();
		Member second = this.cluster.begin("m2");
		stopAndKill(first);
		this.cluster.await(second.engine.start());
		assertStateIsKept(second);
	}

	@Test
	void failoverDoesNotWaitForTasks() {
		Member first = startFirstNode();
		this.cluster.kill(this.cluster.join("m2"));
		this.cluster.advance(Duration.ofSeconds(2));
		assertThat(this.ids).allMatch((id) -> this.cluster.await(first.hub.call(id, 1L, Long.class)) > 0);
	}

	private Member startFirstNode() {
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.cluster.typeChange = (type) -> type.name().equals(TestCluster.TYPE) ? type
				: this.task.queueType(SHUTDOWN_TIMEOUT);
		this.cluster.types = (member) -> List.of(TestCluster.TYPE, this.task.typeName());
		Member first = this.cluster.join("m1");
		for (String id : this.ids) {
			this.cluster.await(first.hub.start(ProcessSpec.of(id, TestCluster.TYPE))).orThrow();
			this.cluster.await(first.hub.call(id, 1L));
		}
		IntStream.range(0, QUEUES).forEach((i) -> this.cluster.await(first.hub.submit("key" + i)));
		this.cluster.advance(SECOND);
		assertThat(this.results).hasSize(QUEUES);
		return first;
	}

	/**
	 * Shut a node down, and kill it at the end of the grace period, as Kubernetes does.
	 */
	private void stopAndKill(Member member) {
		member.engine.stop(Duration.ofSeconds(20));
		this.cluster.advance(Duration.ofSeconds(30));
		this.cluster.kill(member);
	}

	private void assertStateIsKept(Member caller) {
		this.ids.forEach((id) -> assertThat(this.cluster.await(caller.hub.call(id, 1L, Long.class))).isEqualTo(2));
	}

}
