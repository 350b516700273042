/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.processhub.SendOptions;
import io.processhub.store.MessagePolicy;
import io.processhub.store.MessageStore;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.QueueHead;
import io.processhub.store.QueueRead;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyInt;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.BDDMockito.willAnswer;
import static org.mockito.BDDMockito.willReturn;

/**
 * Tests the queries with which task queues read their tasks.
 */
class TaskReadTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final TestCluster cluster = new TestCluster();

	private final List<Object> handled = new ArrayList<>();

	private final List<List<QueueRead>> queries = new ArrayList<>();

	private final MessageStore store = this.cluster.spyOnMessages();

	@BeforeEach
	void declareTask() {
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 1, SECOND, 1, SECOND, SECOND);
		this.cluster.types = (member) -> List.of(TaskType.PREFIX + "mail");
		this.cluster.typeChange = (type) -> new TaskType("mail", String.class, HandlerMethod.NONE,
				(task, context) -> this.handled.add(task), 8, Duration.ZERO, Object::toString)
			.queueType(null);
		willAnswer((call) -> {
			this.queries.add(call.getArgument(1));
			return call.callRealMethod();
		}).given(this.store).readAll(any(), any());
	}

	@Test
	void queuesOfManyKeysShareTheirQueries() {
		Member member = this.cluster.join("m1");
		IntStream.range(0, 300).forEach((key) -> member.hub.submit("key" + key));
		this.cluster.run();
		assertThat(this.handled).hasSize(300).doesNotHaveDuplicates();
		assertThat(this.queries).hasSizeBetween(1, 10);
	}

	@Test
	void queuesBeyondTheLimitOfConcurrentStartsDoNotWaitForAPoll() {
		Member member = this.cluster.join("m1");
		this.cluster.heldUp = true;
		IntStream.range(0, 2100).forEach((key) -> member.hub.submit("key" + key));
		this.cluster.run();
		this.cluster.release();
		this.cluster.run();

		assertThat(this.handled.size()).isEqualTo(2100);
	}

	@ParameterizedTest
	@CsvSource({ "0", "1" })
	void readsSkipHandledTasksButFindAnOldOneThatIsRedriven(int node) {
		Member member = List.of(this.cluster.join("m1"), this.cluster.join("m2")).get(node);
		member.hub.submit("a", SendOptions.durable().after(Duration.ofDays(1)));
		assertThat(startOfReadAfterFortyTasks(member)).isGreaterThan(30);
		member.hub.repeatMessage(1);
		this.cluster.run();
		assertThat(this.handled).hasSize(41);
	}

	@ParameterizedTest
	@CsvSource({ "0", "1" })
	void pollRewindsAQueueOnlyToTheTaskWhoseNotificationIsLost(int turn) {
		Member member = this.cluster.join("m1");
		this.cluster.join("m2");
		member.hub.submit("b", SendOptions.durable().after(Duration.ofDays(1)));
		member.hub.submit("a", SendOptions.durable().after(Duration.ofDays(1)));
		startOfReadAfterFortyTasks(member);
		this.cluster.advance(SECOND.multipliedBy(turn));
		QueueHead head = new QueueHead(this.store.repeat("test", 2).orElseThrow(), 2);
		willReturn(new Slice<>(List.of(head), false)).given(this.store).heads(any(), any(), anyInt());
		this.queries.clear();
		this.cluster.advance(SECOND);
		assertThat(this.handled).hasSize(41);
		assertThat(this.queries.get(0)).extracting(QueueRead::after).containsExactly(1L);
	}

	@Test
	void readsSkipNoIdThatMayStillBeCommitted() {
		willReturn(5L).given(this.store).settledId(anyLong());
		assertThat(startOfReadAfterFortyTasks(this.cluster.join("m1"))).isEqualTo(5);
	}

	private long startOfReadAfterFortyTasks(Member sender) {
		this.cluster.advance(SECOND);
		for (int i = 0; i < 40; i++) {
			sender.hub.submit("a");
			this.cluster.run();
		}
		assertThat(this.handled).hasSize(40);
		return this.queries.get(this.queries.size() - 1).get(0).after();
	}

}
