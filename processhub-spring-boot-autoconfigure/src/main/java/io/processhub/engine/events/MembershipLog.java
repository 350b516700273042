/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.events;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

import org.apache.commons.logging.Log;

import io.processhub.HubNode;
import io.processhub.engine.events.TakeoverSteps.Step;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.view.Nodes;
import io.processhub.hook.StartCause;
import io.processhub.logging.EscapingLog;

/**
 * Logs which nodes have joined or left, and how many processes have migrated as a result.
 * A single line is logged once the hub has settled, regardless of the number of
 * processes.
 */
public final class MembershipLog {

	private static final Log logger = EscapingLog.of(MembershipLog.class);

	/**
	 * How long the hub must be free of further changes before the summary line is logged.
	 */
	private static final Duration QUIET_PERIOD = Duration.ofSeconds(1);

	/**
	 * The maximum delay after which the changes are logged even if the hub has not
	 * settled.
	 */
	private static final Duration MAX_DELAY = Duration.ofSeconds(30);

	private static final int MAX_NAMES = 10;

	private final HubContext context;

	private final Nodes nodes;

	private final BooleanSupplier redistributing;

	private final Set<HubNode> leaving = new LinkedHashSet<>();

	private final Set<HubNode> joined = new LinkedHashSet<>();

	private final Set<HubNode> left = new LinkedHashSet<>();

	private final Set<HubNode> lost = new LinkedHashSet<>();

	private final TakeoverSteps steps = new TakeoverSteps();

	private int takenOver;

	private int movedHere;

	private int movedAway;

	private long first;

	private long last;

	private long lastMove;

	private boolean pending;

	private boolean closed;

	public MembershipLog(HubContext context, Nodes nodes, BooleanSupplier redistributing) {
		this.context = context;
		this.nodes = nodes;
		this.redistributing = redistributing;
	}

	synchronized void joined(HubNode node) {
		this.joined.add(node);
		onChange();
	}

	/**
	 * Record that a node which was leaving accepts processes again.
	 */
	synchronized void stayed(HubNode node) {
		this.leaving.remove(node);
	}

	/**
	 * Record that a node no longer accepts processes.
	 */
	synchronized void leaving(HubNode node) {
		this.leaving.add(node);
		onChange();
	}

	/**
	 * Record the departure of a node.
	 * @param up whether the node accepted processes until it departed, which means that
	 * it was lost
	 */
	synchronized void gone(HubNode node, boolean up) {
		boolean inOrder = this.leaving.remove(node);
		if (inOrder || up) {
			(inOrder ? this.left : this.lost).add(node);
			onChange();
		}
	}

	synchronized void started(StartCause cause, int count) {
		if (cause == StartCause.TAKEN_OVER && count <= 0 && this.takenOver == 0) {
			this.steps.clear();
		}
		if (cause == StartCause.REQUESTED || count == 0) {
			return;
		}
		if (cause == StartCause.TAKEN_OVER) {
			this.takenOver += count;
			this.steps.note(Step.RUNNING, this.context.now());
		}
		else {
			this.movedHere += count;
		}
		onChange();
		this.lastMove = this.last;
	}

	/**
	 * Record that the directory has assigned processes of a lost node to this node.
	 * @param claimed the time at which this node requested the assignment
	 */
	synchronized void assigned(long claimed) {
		this.steps.note(Step.CLAIMED, claimed);
		this.steps.note(Step.ASSIGNED, this.context.now());
		onChange();
	}

	synchronized void movedAway(int count) {
		if (count > 0) {
			this.movedAway += count;
			onChange();
			this.lastMove = this.last;
		}
	}

	/**
	 * Stop logging, because this node is leaving and logs its own summary.
	 */
	public synchronized void close() {
		this.closed = true;
	}

	private void onChange() {
		this.last = this.context.now();
		if (!this.pending && !this.closed) {
			this.pending = true;
			this.first = this.last;
			scheduleCheck(QUIET_PERIOD);
		}
	}

	private void scheduleCheck(Duration delay) {
		this.context.later(delay, this::logIfSettled);
	}

	private void logIfSettled() {
		// Query the other components before taking this object's lock. They call this
		// class while holding their own locks, so the reverse order could deadlock
		logIfSettled(this.redistributing.getAsBoolean() && this.nodes.cluster().quorum());
	}

	private synchronized void logIfSettled(boolean working) {
		if (this.closed) {
			return;
		}
		long now = this.context.now();
		boolean late = now - this.first >= MAX_DELAY.toNanos();
		if (!late && now - this.last < QUIET_PERIOD.toNanos()) {
			scheduleCheck(QUIET_PERIOD.minusNanos(now - this.last));
		}
		else if (!late && (working || !this.leaving.isEmpty())) {
			scheduleCheck(QUIET_PERIOD);
		}
		else {
			log(late ? ", not finished yet" : "");
		}
	}

	private void log(String end) {
		boolean nothing = this.joined.isEmpty() && this.left.isEmpty() && this.lost.isEmpty()
				&& this.takenOver + this.movedHere + this.movedAway == 0;
		if (!nothing && logger.isInfoEnabled()) {
			logger
				.info("Hub '%s' on %s: %s%s".formatted(this.context.hubId(), this.context.node().name(), text(), end));
		}
		this.joined.clear();
		this.left.clear();
		this.lost.clear();
		if (this.takenOver > 0) {
			this.steps.clear();
		}
		this.takenOver = 0;
		this.movedHere = 0;
		this.movedAway = 0;
		this.pending = false;
	}

	private String text() {
		List<String> nodes = new ArrayList<>();
		add(nodes, this.joined, "joined");
		add(nodes, this.left, "left");
		add(nodes, this.lost, "lost");
		int count = this.nodes.cluster().view().nodes().size();
		if (!nodes.isEmpty()) {
			nodes.add(count + ((count == 1) ? " node now" : " nodes now"));
		}
		List<String> moves = new ArrayList<>();
		add(moves, this.takenOver, "taken over");
		add(moves, this.movedHere, "moved here");
		add(moves, this.movedAway, "moved away");
		// Measure the duration from the first change in this log line, or from the start
		// of the takeover if that is earlier. A takeover whose processes start slowly may
		// have begun before the previous line was logged
		long from = (this.takenOver > 0) ? Math.min(this.first, this.steps.begin(this.first)) : this.first;
		String processes = moves.isEmpty() ? "no process moved" : "processes: %s, in %d ms%s"
			.formatted(String.join(", ", moves), (this.lastMove - from) / 1_000_000, this.steps.text(from));
		return nodes.isEmpty() ? processes : String.join(", ", nodes) + "; " + processes;
	}

	private static void add(List<String> parts, int count, String what) {
		if (count > 0) {
			parts.add(count + " " + what);
		}
	}

	private static void add(List<String> parts, Collection<HubNode> nodes, String what) {
		if (!nodes.isEmpty()) {
			String names = nodes.stream().limit(MAX_NAMES).map(HubNode::name).collect(Collectors.joining(", "));
			int more = nodes.size() - MAX_NAMES;
			parts.add(names + ((more > 0) ? " and %d more".formatted(more) : "") + " " + what);
		}
	}

}
