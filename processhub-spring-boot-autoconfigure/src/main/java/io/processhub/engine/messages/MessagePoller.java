/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.HubNode;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.TimeLimit;
import io.processhub.engine.view.Nodes;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.QueueHead;

/**
 * Polls the store for durable messages that no notification covers: delayed messages that
 * have become due, and messages whose notification was lost or whose process was
 * unavailable. Also polls for requests that are due. The nodes take turns of one second
 * each, so the polling rate does not depend on the cluster size. Two nodes polling at the
 * same time is harmless.
 */
public final class MessagePoller {

	private static final long TURN_MILLIS = 1000;

	private static final int PAGE = 500;

	/**
	 * The maximum number of pages that one sweep reads. A sweep lists the processes that
	 * have waiting messages and notifies their nodes. The limit bounds its cost when many
	 * messages stay undelivered for a long time.
	 */
	private static final int MAX_SWEPT_PAGES = 20;

	private final CoalescingTask releaseTask;

	private final CoalescingTask sweepTask;

	private final CoalescingTask idleCheck;

	/**
	 * Whether the last sweep has found no message. The next turn then begins with one
	 * query that usually makes the release and the sweep unnecessary.
	 */
	private volatile boolean quiet;

	/**
	 * The last process id that the scan for waiting messages has read. The next page
	 * begins after this id, or at the start if it is empty.
	 */
	private volatile String sweepCursor = "";

	private final HubContext context;

	private final Nodes nodes;

	private final NodeReadiness readiness;

	private final MessageTable table;

	private final RequestResolver resolver;

	private final MessageNotifier notifier;

	public MessagePoller(HubContext context, Nodes nodes, NodeReadiness readiness, WorkflowMessages messages,
			MessageNotifier notifier) {
		this.context = context;
		this.nodes = nodes;
		this.readiness = readiness;
		this.table = messages.table();
		this.resolver = messages.resolver();
		this.notifier = notifier;
		this.releaseTask = new CoalescingTask(context.background(), "Releasing messages", this::release);
		this.sweepTask = new CoalescingTask(context.background(), "Looking for messages", () -> sweep(MAX_SWEPT_PAGES));
		this.idleCheck = new CoalescingTask(context.background(), "Checking for messages", this::pollUnlessIdle);
	}

	/**
	 * Start polling, until the hub stops.
	 */
	public void start() {
		long untilNextTurn = TURN_MILLIS - Math.floorMod(this.context.scheduler().sharedTimeMillis(), TURN_MILLIS);
		this.context.pollLater(Duration.ofMillis(untilNextTurn), () -> {
			if (this.readiness.isRunning()) {
				start();
				if (hasTurn()) {
					poll();
				}
			}
		});
	}

	private void poll() {
		if (this.quiet) {
			this.idleCheck.trigger();
		}
		else {
			this.releaseTask.trigger();
			this.resolver.trigger();
			this.sweepTask.trigger();
		}
	}

	private CompletionStage<?> pollUnlessIdle() {
		return this.table.query((store, hub) -> store.isIdle(hub, this.table.now())).whenComplete((idle, failure) -> {
			if (failure != null || !idle) {
				this.quiet = false;
				poll();
			}
		});
	}

	private boolean hasTurn() {
		List<HubNode> all = this.nodes.cluster().view().nodes();
		long turn = this.context.scheduler().sharedTimeMillis() / TURN_MILLIS;
		return this.readiness.mayAct() && !all.isEmpty()
				&& all.get(Math.floorMod(turn, all.size())).equals(this.context.node());
	}

	private CompletionStage<?> release() {
		return this.table
			.query(RequestKind.CONDITIONAL_WRITE, (store, hub) -> store.release(hub, this.table.now(), PAGE))
			.thenAccept((due) -> {
				// Do not wait for the starts, because the sweep repeats those that the
				// notifier has no room for
				this.notifier.notifyRecipients(due.items().stream().map((id) -> new QueueHead(id, 0)).toList());
				if (due.more() && hasTurn()) {
					this.releaseTask.trigger();
				}
			});
	}

	private CompletionStage<Void> sweep(int pages) {
		return this.table.query((store, hub) -> store.heads(hub, this.sweepCursor, PAGE)).thenCompose((waiting) -> {
			this.quiet = waiting.items().isEmpty();
			this.sweepCursor = waiting.more() ? waiting.items().getLast().processId() : "";
			return notifyRecipients(waiting).thenCompose((given) -> (waiting.more() && pages > 1) ? sweep(pages - 1)
					: CompletableFuture.completedStage(null));
		});
	}

	/**
	 * Notify the nodes of one page of processes that have waiting messages, which also
	 * starts on-demand processes. If more pages follow, wait for those starts, so that
	 * they do not pile up. The wait is limited to {@link #TURN_MILLIS}, because a start
	 * may hang.
	 */
	private CompletionStage<Void> notifyRecipients(Slice<QueueHead> processes) {
		CompletionStage<Void> started = this.notifier.notifyRecipients(processes.items());
		return processes.more()
				? TimeLimit.withTimeout(this.context, started, Duration.ofMillis(TURN_MILLIS), () -> null)
				: CompletableFuture.completedStage(null);
	}

}
