/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.springframework.util.Assert;

import io.processhub.engine.messages.CachedQuery;
import io.processhub.engine.messages.MessageTable;
import io.processhub.engine.protocol.MessageKind;
import io.processhub.engine.support.HubContext;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.time.Backoff;

/**
 * Pauses and resumes tasks. Each node caches the names of the paused tasks, and starts no
 * task between an invalidation of that cache and the next read. Thread-safe.
 */
public final class TaskPauses {

	private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofMillis(250));

	private static final int MAX_RETRIES = 10;

	/**
	 * The age at which a node with waiting tasks renews its cache, in case all
	 * notifications were lost.
	 */
	private static final long MAX_AGE_NANOS = Duration.ofMinutes(1).toNanos();

	private final CachedQuery<Set<String>> paused;

	private volatile long readAt;

	private final Set<String> names;

	private final HubContext context;

	private final MessageTable table;

	private final TaskCluster cluster;

	TaskPauses(Set<String> names, TaskEnvironment environment, TaskCluster cluster, Runnable onChange) {
		this.names = names;
		this.context = environment.context();
		this.table = environment.messages().table();
		this.cluster = cluster;
		this.paused = new CachedQuery<>(this.context, environment.messages().table(),
				(store) -> store.findPausedTasks(this.context.hubId(), names), onChange);
	}

	boolean allowsStart(TaskType task) {
		Set<String> current = this.paused.get();
		if (current != null && this.context.now() - this.readAt > MAX_AGE_NANOS) {
			this.readAt = this.context.now();
			this.paused.refresh();
		}
		return current != null && Collections.disjoint(current, task.names().all());
	}

	public void invalidate() {
		if (!this.names.isEmpty()) {
			this.readAt = this.context.now();
			this.paused.invalidate();
		}
	}

	public CompletionStage<Boolean> isPaused(String name) {
		Set<String> all = Set.copyOf(namesOf(name));
		return this.table.queryForCaller((store, hub) -> !this.table.store().findPausedTasks(hub, all).isEmpty());
	}

	/**
	 * Pause or resume a task.
	 * @return a stage that completes when the change is stored and all nodes have been
	 * notified
	 */
	public CompletionStage<Void> setPaused(String name, boolean paused) {
		List<String> all = namesOf(name);
		CompletionStage<Boolean> stored = this.table.queryForCaller((store, hub) -> {
			all.forEach((each) -> store.setTaskPaused(hub, each, paused));
			return true;
		});
		// A write that has failed may still have been committed
		return stored.exceptionally((failure) -> false)
			.thenCompose((ended) -> notifyNodes())
			.thenCompose((notified) -> stored)
			.thenAccept((done) -> {
			});
	}

	private List<String> namesOf(String name) {
		ProcessType queue = this.context.types().get(TaskType.PREFIX + name);
		TaskType task = (queue != null) ? TaskType.of(queue) : null;
		Assert.isTrue(task != null, () -> "Hub '%s' has no task '%s' on this node; its tasks are %s"
			.formatted(this.context.hubId(), name, new TreeSet<>(this.names)));
		return task.names().all();
	}

	private CompletionStage<Void> notifyNodes() {
		invalidate();
		return CompletableFuture.allOf(this.cluster.peers()
			.stream()
			.map((node) -> notifyNode(node, MAX_RETRIES))
			.toArray(CompletableFuture[]::new));
	}

	private CompletableFuture<Boolean> notifyNode(String node, int retries) {
		String member = this.cluster.member(node);
		if (member == null) {
			return CompletableFuture.completedFuture(false);
		}
		CompletableFuture<Boolean> notified = this.cluster.requests()
			.ask(member, MessageKind.PAUSES_CHANGED, 0, REPLY_TIMEOUT, (writer) -> {
			})
			.thenApply((reply) -> true);
		return (retries == 0) ? notified : notified
			.exceptionallyCompose((failure) -> this.context.retry(BACKOFF, () -> notifyNode(node, retries - 1)));
	}

}
