/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Cluster;
import io.processhub.engine.view.Nodes;
import io.processhub.store.MessageStore;
import io.processhub.supervisor.definition.TaskType;

/**
 * Selects the tasks and messages that may have been running during a crash, and therefore
 * get a {@link RecordedRun}. These are the first of each queue or process among those
 * that existed when a node was lost or this node started. A starting node cannot know
 * whether its predecessor has crashed. Thread-safe.
 */
public final class LostRuns {

	static final int MAX_RUNS = 3;

	/**
	 * The first recorded run is not isolated, so its loss says nothing about the task.
	 */
	private static final int MIN_RUNS = 2;

	/**
	 * The time after a crash within which each process has received its first messages.
	 */
	private static final Duration WINDOW = Duration.ofMinutes(5);

	final HubContext context;

	final RunRecords records;

	final SuspectGate gate;

	private final CachedQuery<Long> lastId;

	private final Map<String, Integer> selectedByProcess = new ConcurrentHashMap<>();

	/**
	 * The ids of the messages that are known to have lost a run, and have no result yet.
	 */
	private final Set<Long> suspects = ConcurrentHashMap.newKeySet();

	private final MessageTable table;

	private final Nodes nodes;

	private volatile long crashedAt;

	public LostRuns(HubContext context, MessageTable table, Nodes nodes, Runnable onReady) {
		this.context = context;
		this.table = table;
		this.nodes = nodes;
		this.crashedAt = context.now();
		this.records = new RunRecords(context, table);
		this.gate = new SuspectGate(context, this::sinceCrash);
		this.lastId = new CachedQuery<>(context, table, MessageStore::lastMessageId, onReady);
	}

	public void clusterChanged(Cluster before, Cluster after) {
		if (this.nodes.hasLostNode(before, after)) {
			onPossibleCrash();
		}
	}

	public void onPossibleCrash() {
		this.crashedAt = this.context.now();
		this.selectedByProcess.clear();
		this.lastId.invalidate();
	}

	/**
	 * Return whether it is known which messages existed during the crash. Until then, any
	 * message may be selected.
	 */
	public boolean isReady() {
		return this.lastId.get() != null;
	}

	/**
	 * Return the recorded run for a task, or {@code null} if its start need not be
	 * recorded.
	 * @param inFlight how many tasks of a queue can have begun without a stored result
	 * @param finished completes when the result of the run has been stored
	 */
	public @Nullable RecordedRun select(TaskType type, ReceivedMessage task, int inFlight,
			CompletableFuture<Boolean> finished) {
		if (!mayHaveRun(task.processId(), task.id(), inFlight, type.interval())) {
			return null;
		}
		if (!this.suspects.contains(task.id())) {
			countSelected(task.processId(), 1);
		}
		int declared = type.method().redelivery().maxAttempts();
		int attempts = (declared > 0) ? declared : this.table.policy().maxAttempts();
		return new RecordedRun(this, task.stored(), Math.max(MIN_RUNS, Math.min(MAX_RUNS, attempts)), finished);
	}

	boolean mayHaveRun(String processId, long id, int inFlight, Duration startDelay) {
		if (id > Objects.requireNonNullElse(this.lastId.get(), Long.MAX_VALUE)) {
			return false;
		}
		return this.suspects.contains(id) || (sinceCrash().compareTo(WINDOW.plus(startDelay)) < 0
				&& this.selectedByProcess.getOrDefault(processId, 0) < inFlight);
	}

	void countSelected(String processId, int messages) {
		if (this.selectedByProcess.isEmpty()) {
			this.context.later(WINDOW, this.selectedByProcess::clear);
		}
		this.selectedByProcess.merge(processId, messages, Integer::sum);
	}

	void addSuspect(long id, CompletionStage<Boolean> finished) {
		this.suspects.add(id);
		finished.thenAccept((stored) -> {
			if (stored) {
				this.suspects.remove(id);
			}
		});
	}

	private Duration sinceCrash() {
		return Duration.ofNanos(this.context.now() - this.crashedAt);
	}

}
