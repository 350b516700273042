/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import reactor.core.publisher.Mono;

import io.processhub.MessageInfo;
import io.processhub.MessageStatus;
import io.processhub.store.MessagePolicy;
import io.processhub.store.jackson.JacksonStoreCodec;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.HandlerMethod;

/**
 * A cluster with one task, whose runs end when the test completes them. The key of a task
 * is the text before its slash.
 */
abstract class AbstractTaskQueueTests {

	static final Duration SECOND = Duration.ofSeconds(1);

	static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(8);

	static final String TYPE = TaskType.PREFIX + "export";

	static final String QUEUE = TYPE + ":a";

	static final int CONCURRENCY = 6;

	final TestCluster cluster = new TestCluster();

	final List<Run> runs = new ArrayList<>();

	Predicate<String> endsAtOnce = (task) -> false;

	Member join(String name) {
		AtomicReference<Member> self = new AtomicReference<>();
		this.cluster.messages = new MessagePolicy(new JacksonStoreCodec(), 5, SECOND, 1, SECOND, SECOND);
		this.cluster.types = (member) -> List.of(TYPE);
		this.cluster.typeChange = (type) -> new TaskType("export", String.class, HandlerMethod.NONE,
				(task, context) -> start((String) task, self.get()), CONCURRENCY, Duration.ZERO,
				(task) -> task.toString().split("/")[0])
			.queueType(SHUTDOWN_TIMEOUT);
		Member member = this.cluster.begin(name);
		self.set(member);
		this.cluster.await(member.engine.start());
		advance(1);
		return member;
	}

	private CompletableFuture<Void> start(String task, Member member) {
		Run run = new Run(task, member, Mono.<Void>never().toFuture());
		this.runs.add(run);
		if (this.endsAtOnce.test(task)) {
			run.end();
		}
		return run.result();
	}

	void submit(Member member, String key, int count) {
		IntStream.range(0, count).forEach((i) -> member.hub.submit(key + "/" + i));
		this.cluster.advance(Duration.ofMillis(100));
	}

	void advance(long seconds) {
		this.cluster.advance(Duration.ofSeconds(seconds));
	}

	List<Run> running() {
		return this.runs.stream().filter((run) -> !run.member().dead && !run.result().isDone()).toList();
	}

	Member owner() {
		return member(true);
	}

	Member other() {
		return member(false);
	}

	private Member member(boolean hasQueue) {
		return this.cluster.members.values()
			.stream()
			.filter((each) -> each.parts().supervisor().contains(QUEUE) == hasQueue)
			.findFirst()
			.orElseThrow();
	}

	List<MessageInfo> messages(MessageStatus status) {
		return this.cluster.store.messages().listAfter("test", status, "", 1000);
	}

	record Run(String task, Member member, CompletableFuture<Void> result) {

		void end() {
			this.result.complete(null);
		}

		boolean isInterrupted() {
			return this.result.isCancelled();
		}
	}

}
