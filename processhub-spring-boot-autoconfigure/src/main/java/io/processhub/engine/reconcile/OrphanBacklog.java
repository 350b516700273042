/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.reconcile;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slots;
import io.processhub.engine.rows.PassivationRule;
import io.processhub.engine.rows.StoredProcesses;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Nodes;

/**
 * The orphans that this node is to take over, and that will probably be passivated. They
 * are handled one batch at a time, so that their number delays neither the other orphans
 * nor a call, which takes its process over at once. The backlog may be dropped at any
 * time, because a sweep finds its orphans again. Thread-safe.
 */
public final class OrphanBacklog {

	private static final int BATCH = 256;

	/**
	 * How long a batch can hold up the next one, because a slot does not reply, a row is
	 * locked, or a process waits for memory.
	 */
	private static final Duration SLOW_BATCH = Duration.ofMillis(500);

	private final HubContext context;

	private final Nodes nodes;

	private final NodeReadiness readiness;

	private final StoredProcesses stored;

	private final PassivationRule rule;

	private final OrphanPassivator passivator;

	private final Takeover takeover;

	private final CoalescingTask task;

	/**
	 * The records by slot and id. A batch consists of few slots, and so needs few
	 * requests to the directory.
	 */
	private final NavigableMap<Integer, Map<String, ProcessRecord>> slots = new TreeMap<>();

	public OrphanBacklog(HubContext context, Nodes nodes, NodeReadiness readiness, StoredProcesses stored,
			PassivationRule rule, OrphanPassivator passivator, Takeover takeover) {
		this.context = context;
		this.nodes = nodes;
		this.readiness = readiness;
		this.stored = stored;
		this.rule = rule;
		this.passivator = passivator;
		this.takeover = takeover;
		this.task = new CoalescingTask(context.background(), "Passivation of orphans", this::handleBatch);
	}

	/**
	 * Take over the orphans that have to run, and add the others to the backlog.
	 * @return completes when the directory has processed the claims of the former, and
	 * the next batch of the backlog has ended; fails if the directory did not respond
	 */
	CompletionStage<Void> takeOver(Collection<ProcessRecord> orphans) {
		if (orphans.isEmpty()) {
			return CompletableFuture.completedStage(null);
		}
		Map<Boolean, List<ProcessRecord>> passivatable = orphans.stream()
			.collect(Collectors.partitioningBy(this.rule.current()));
		CompletionStage<Void> claimed = this.takeover.takeOver(passivatable.getOrDefault(false, List.of()));
		List<ProcessRecord> later = passivatable.getOrDefault(true, List.of());
		if (later.isEmpty()) {
			return claimed;
		}
		add(later);
		return claimed.thenCombine(this.task.trigger(), (first, second) -> null);
	}

	/**
	 * Take over orphans for which messages are waiting. Orphans that never enter a
	 * backlog are left to the regular failover.
	 */
	void takeOverDemanded(Collection<ProcessRecord> orphans) {
		this.takeover.takeOver(orphans.stream().filter(this.rule.current()).toList());
	}

	private synchronized void add(List<ProcessRecord> orphans) {
		for (ProcessRecord orphan : orphans) {
			this.slots.computeIfAbsent(Slots.of(orphan.id()), (slot) -> new LinkedHashMap<>()).put(orphan.id(), orphan);
		}
	}

	private synchronized List<ProcessRecord> takeBatch() {
		List<ProcessRecord> batch = new ArrayList<>();
		while (batch.size() < BATCH && !this.slots.isEmpty()) {
			Iterator<ProcessRecord> records = this.slots.firstEntry().getValue().values().iterator();
			while (batch.size() < BATCH && records.hasNext()) {
				batch.add(records.next());
				records.remove();
			}
			if (!records.hasNext()) {
				this.slots.pollFirstEntry();
			}
		}
		return batch;
	}

	private synchronized List<Integer> clear() {
		List<Integer> dropped = List.copyOf(this.slots.keySet());
		this.slots.clear();
		return dropped;
	}

	private synchronized boolean isEmpty() {
		return this.slots.isEmpty();
	}

	private CompletionStage<?> handleBatch() {
		if (isEmpty() || !this.readiness.mayAct() || !this.nodes.cluster().acceptsProcessesHere()) {
			this.takeover.sweepLater(clear());
			return CompletableFuture.completedStage(null);
		}
		if (!this.stored.isStoreResponsive()) {
			return this.context.after(SLOW_BATCH, () -> CompletableFuture.completedStage(null))
				.thenRun(this.task::trigger);
		}
		return TimeLimit.withTimeout(this.context, passivate(takeBatch()), SLOW_BATCH, () -> null)
			.thenRun(this.task::trigger);
	}

	private CompletionStage<Void> passivate(List<ProcessRecord> batch) {
		List<CompletableFuture<?>> groups = new CopyOnWriteArrayList<>();
		return this.takeover.takeOver(batch, (claimed, activation) -> {
			CompletionStage<?> group = this.passivator.passivateOrActivate(claimed, this.rule.current(), activation);
			groups.add(group.toCompletableFuture());
			return group;
		})
			.thenCompose((claimed) -> CompletableFuture.allOf(groups.toArray(CompletableFuture[]::new)))
			.exceptionally((failure) -> {
				this.takeover.sweepLater(batch.stream().map((orphan) -> Slots.of(orphan.id())).toList());
				return null;
			});
	}

}
