/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.PeriodicTask;
import io.processhub.engine.view.Nodes;
import io.processhub.state.Reminder;
import io.processhub.state.Reminders;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.ListedProcess;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoredState;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.HubScheduler;

/**
 * Deletes the processes that have been passivated for longer than their type allows. One
 * node scans the rows of each type in pages, without activating any process.
 */
public final class ProcessExpiry {

	private static final int PAGE = 200;

	private static final Duration TICK = Duration.ofSeconds(5);

	private static final Duration MAX_INTERVAL = Duration.ofHours(1);

	private final HubContext context;

	private final Nodes nodes;

	private final NodeReadiness readiness;

	private final StoreRequests store;

	private final Predicate<String> hasMessages;

	public ProcessExpiry(HubContext context, Nodes nodes, NodeReadiness readiness, StoreRequests store,
			Predicate<String> hasMessages) {
		this.context = context;
		this.nodes = nodes;
		this.readiness = readiness;
		this.store = store;
		this.hasMessages = hasMessages;
	}

	public void start() {
		for (ProcessType type : this.context.types().values()) {
			OnDemand onDemand = type.onDemand();
			if (onDemand != null && onDemand.expireAfter() != null && !type.isAlias()) {
				Rule rule = new Rule(type, onDemand.prefix(), onDemand.expireAfter());
				AtomicReference<Instant> nextScan = new AtomicReference<>(Instant.EPOCH);
				new PeriodicTask(this.context, this.readiness, "delete expired processes",
						() -> scanIfDue(rule, nextScan))
					.start(TICK);
			}
		}
	}

	private CompletionStage<Void> scanIfDue(Rule rule, AtomicReference<Instant> nextScan) {
		// Rows carry the uncorrected time of a node. Take the earlier clock, so that
		// neither this node nor the database can cause an early deletion by running ahead
		HubScheduler scheduler = this.context.scheduler();
		Instant now = Instant.ofEpochMilli(Math.min(scheduler.currentTimeMillis(), scheduler.sharedTimeMillis()));
		if (now.isBefore(nextScan.get())) {
			return CompletableFuture.completedStage(null);
		}
		Duration interval = Collections.min(List.of(rule.after().dividedBy(10), MAX_INTERVAL));
		return scan(rule, now.minus(rule.after()), "")
			.thenAccept((complete) -> nextScan.set(complete ? now.plus(interval) : now));
	}

	private boolean isResponsible(Rule rule) {
		return this.readiness.mayAct() && this.nodes.cluster().isFirstWithStoreOf(List.of(rule.type().name()));
	}

	/**
	 * Scan the rows after an id.
	 * @return whether all pages have been handled
	 */
	private CompletionStage<Boolean> scan(Rule rule, Instant cutoff, String after) {
		if (!isResponsible(rule)) {
			return CompletableFuture.completedStage(false);
		}
		// The epoch shows whether a process has been activated since it was listed
		Map<String, Long> epochs = new HashMap<>();
		return this.store.attempt((store) -> {
			List<ListedProcess> page = store.list(this.context.hubId(), rule.prefix(), after, PAGE);
			page.stream()
				.filter((row) -> row.asleep() && (row.wakeAt() == null || Reminder.NO_DUE_TIME.equals(row.wakeAt()))
						&& !row.changedAt().isAfter(cutoff))
				.map(ListedProcess::process)
				.filter((process) -> this.store.projected().hasType(process, rule.type())
						&& !hasWork(store, process.id()))
				.forEach((process) -> epochs.put(process.id(), process.epoch()));
			if (!epochs.isEmpty()) {
				epochs.keySet()
					.removeAll(store.messages().findWithRequests(this.context.hubId(), List.copyOf(epochs.keySet())));
			}
			return page;
		})
			.thenCompose((page) -> remove(epochs).thenCompose((removed) -> (page.size() == PAGE)
					? scan(rule, cutoff, page.get(PAGE - 1).process().id()).thenApply((rest) -> removed && rest)
					: CompletableFuture.completedStage(removed)));
	}

	/**
	 * Remove the expired processes of a page. Those with a projection are removed in the
	 * background.
	 * @return {@code false} if the store has failed
	 */
	private CompletionStage<Boolean> remove(Map<String, Long> epochs) {
		ProjectedRows rows = this.store.projected();
		return this.store
			.skippingLocked(List.copyOf(epochs.keySet()), (store, ids) -> rows.beginExpiry(ids,
					(process, passivated) -> passivated && Objects.equals(epochs.get(process.id()), process.epoch())))
			.thenCompose(rows::finishInBackground)
			.handle((done, failure) -> failure == null);
	}

	/**
	 * Return whether a process has reminders or messages.
	 */
	private boolean hasWork(ProcessStore store, String id) {
		Reminders reminders = readReminders(id, store.state(this.context.hubId(), id));
		return reminders == null || !reminders.hasOnlyResult() || this.hasMessages.test(id);
	}

	private @Nullable Reminders readReminders(String id, StoredState state) {
		try {
			return SnapshotFormat.fromColumns(state).reminders();
		}
		catch (RuntimeException ex) {
			this.store.projected().warnSkipped(id, "reminders", ex);
			return null;
		}
	}

	/**
	 * The expiry of one type.
	 *
	 * @param type the process type
	 * @param prefix the common prefix of the process ids
	 * @param after how long a process may stay passivated
	 */
	private record Rule(ProcessType type, String prefix, Duration after) {
	}

}
