/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;

import io.processhub.diagnostics.RunningAttempts;
import io.processhub.engine.messages.ReceivedMessage;
import io.processhub.logging.EscapingLog;
import io.processhub.logging.RateLimitedLog;
import io.processhub.supervisor.TaskConnections;
import io.processhub.supervisor.definition.TaskType;

/**
 * Accounts for the threads and connections that the attempts of one task method use on
 * this node, and cancels the attempts of deleted tasks. An abandoned attempt counts until
 * its code has ended, which bounds the number of hung threads. Thread-safe.
 */
final class TaskRunner {

	private static final int MAX_THREADS = 256;

	private static final int RESERVED_THREADS = 32;

	/**
	 * The limit for a transactional method whose pool is not known yet.
	 */
	private static final int INITIAL_THREADS = 8;

	/**
	 * How long the initial limit applies to a method that does not reveal a pool, for
	 * example because its transaction is woven by AspectJ.
	 */
	private static final Duration POOL_DISCOVERY_TIMEOUT = Duration.ofSeconds(1);

	/**
	 * The attempts whose code has not ended, oldest first.
	 */
	private final Map<TaskExecution, AttemptProbe> attempts = new LinkedHashMap<>();

	/**
	 * The attempts that were started beyond the regular limit, with their queues.
	 */
	private final Map<TaskExecution, String> inReserve = new HashMap<>();

	final TaskType type;

	final TaskEnvironment environment;

	final RateLimitedLog warnings;

	private final TaskConnections.Borrower listener;

	/**
	 * The pool of the method, which is unknown until its first transaction. Attempts that
	 * started earlier wait for their turn on their threads.
	 */
	private volatile @Nullable TaskConnections connections;

	private boolean exhausted;

	private boolean discoveringPool;

	/**
	 * Create a runner.
	 * @param onCapacity called without a lock when there may be capacity again after
	 * {@link #capacity} has returned 0
	 */
	TaskRunner(TaskType type, TaskEnvironment environment, Runnable onCapacity) {
		this.type = type;
		this.environment = environment;
		this.listener = onCapacity::run;
		this.discoveringPool = isTransactional(type.method().method());
		this.warnings = new RateLimitedLog(EscapingLog.of(TaskRunner.class), environment.context()::now);
		environment.messages().deletions().addListener(this::onDeleted);
	}

	private static boolean isTransactional(@Nullable Method method) {
		return method != null && Stream.<AnnotatedElement>of(method, method.getDeclaringClass())
			.flatMap((element) -> MergedAnnotations.from(element, SearchStrategy.TYPE_HIERARCHY).stream())
			.anyMatch((annotation) -> annotation.getType().getSimpleName().equals("Transactional"));
	}

	/**
	 * Return how many more attempts this node can start. A reserve of threads for idle
	 * queues keeps the hung tasks of some keys from blocking all other keys.
	 * @param queue the id of the queue, or {@code null} for a queue without attempts
	 * @param idle whether the queue has no running task
	 */
	synchronized int capacity(@Nullable String queue, boolean idle) {
		// A queue whose attempts are abandoned becomes idle again and again, and would
		// otherwise take the whole reserve
		boolean mayUseReserve = idle && !this.inReserve.containsValue(queue);
		int limit = regularLimit() + (mayUseReserve ? RESERVED_THREADS : 0);
		int threads = (this.discoveringPool ? INITIAL_THREADS : limit) - this.attempts.size();
		if (threads <= 0) {
			this.exhausted = true;
			return 0;
		}
		TaskConnections share = this.connections;
		return (share != null) ? Math.min(threads, share.availableTo(this.listener, keyOf(queue))) : threads;
	}

	private int regularLimit() {
		return Math.max(MAX_THREADS, this.type.concurrency());
	}

	private @Nullable String keyOf(@Nullable String queue) {
		return (queue != null && this.type.key() != TaskType.NO_KEY) ? TaskType.keyOf(queue) : null;
	}

	/**
	 * Reserve capacity for an attempt, which the caller must start.
	 */
	synchronized TaskExecution prepare(ReceivedMessage message) {
		TaskConnections share = this.connections;
		TaskExecution execution = new TaskExecution(this, message,
				(share != null) ? requestConnection(share, message) : null);
		if (this.attempts.size() >= regularLimit()) {
			this.inReserve.put(execution, message.processId());
		}
		this.attempts.put(execution,
				new AttemptProbe(message, this.environment.context().now(), execution.cancellation));
		if (this.discoveringPool && this.attempts.size() == INITIAL_THREADS) {
			this.environment.context().later(POOL_DISCOVERY_TIMEOUT, this::endPoolDiscovery);
		}
		return execution;
	}

	TaskConnections.Permit requestConnection(TaskConnections share, ReceivedMessage message) {
		this.connections = share;
		endPoolDiscovery();
		return share.request(this.listener, keyOf(message.processId()));
	}

	private synchronized void endPoolDiscovery() {
		if (this.discoveringPool) {
			this.discoveringPool = false;
			this.environment.context().background().execute(this.listener::onAvailable);
		}
	}

	void release(TaskExecution execution) {
		boolean awaited;
		synchronized (this) {
			this.attempts.remove(execution);
			awaited = this.inReserve.remove(execution) != null || this.exhausted;
			this.exhausted = false;
		}
		if (awaited) {
			this.listener.onAvailable();
		}
	}

	RunningAttempts inspect(int listed) {
		List<AttemptProbe> running;
		synchronized (this) {
			running = List.copyOf(this.attempts.values());
		}
		long now = this.environment.context().now();
		Duration expected = this.type.expectedDuration(this.environment.context().types().get(this.type.typeName()));
		return new RunningAttempts(this.type.name(), this.type.typeName(), running.size(),
				(int) running.stream().filter((each) -> each.status(now, expected).isHung()).count(),
				running.stream().limit(listed).map((each) -> each.describe(now, expected)).toList());
	}

	private void onDeleted(Set<Long> ids) {
		List<TaskExecution> deleted;
		synchronized (this) {
			deleted = this.attempts.entrySet()
				.stream()
				.filter((each) -> ids.contains(each.getValue().message().id()))
				.map(Map.Entry::getKey)
				.toList();
		}
		deleted.forEach(TaskExecution::onDeleted);
	}

}
