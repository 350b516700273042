/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

import io.processhub.StopReason;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Processes that are stopped or suspended together. Those that take too long are
 * interrupted, and abandoned if that does not help.
 */
final class StopBatch {

	static final Duration AFTER_INTERRUPT = Duration.ofSeconds(5);

	private static final int SHOWN_IDS = 10;

	private static final int SHOWN_STACKS = 3;

	private final Supervision supervision;

	private final BatchResults<Suspended> suspended = new BatchResults<>();

	private final Map<Long, List<Cell>> cellsByTimeout = new TreeMap<>();

	private final Keep keep;

	private final StopReason reason;

	private final @Nullable BiConsumer<String, String> refusals;

	private boolean acceptsOversized;

	StopBatch(Supervision supervision) {
		this(supervision, StopReason.MIGRATED);
	}

	/**
	 * Create a new {@code StopBatch} that leaves the states of what it suspends.
	 * @param reason what the instances are told that it suspends
	 */
	StopBatch(Supervision supervision, StopReason reason) {
		this(supervision, Keep.STATE, reason, null);
	}

	/**
	 * Create a new {@code StopBatch} for a move.
	 * @param refusals receives the id and the reason of each process that keeps running
	 * because its state cannot be serialized, or {@code null} if the move cannot wait
	 */
	StopBatch(Supervision supervision, Keep keep, @Nullable BiConsumer<String, String> refusals) {
		this(supervision, keep, StopReason.MIGRATED, refusals);
	}

	private StopBatch(Supervision supervision, Keep keep, StopReason reason,
			@Nullable BiConsumer<String, String> refusals) {
		this.refusals = refusals;
		this.supervision = supervision;
		this.keep = keep;
		this.reason = reason;
	}

	/**
	 * Declare that the caller delivers oversized states. Called before any process is
	 * added.
	 */
	StopBatch acceptingOversized() {
		this.acceptsOversized = true;
		return this;
	}

	boolean acceptsOversized() {
		return this.acceptsOversized;
	}

	StopReason reason() {
		return this.reason;
	}

	/**
	 * Return what is to be left of an instance that is suspended.
	 */
	Keep keep() {
		return this.keep;
	}

	/**
	 * Return whether a process is not suspended if that would lose its state.
	 */
	boolean canWait() {
		return this.refusals != null;
	}

	/**
	 * Return whether instances are closed even before their state has been serialized.
	 */
	boolean closesAtOnce() {
		return this.keep == Keep.STATE && !canWait();
	}

	/**
	 * Note that a process keeps running because its state cannot be serialized.
	 */
	void refused(String id, String reason) {
		if (this.refusals != null) {
			this.refusals.accept(id, reason);
		}
		gone();
	}

	/**
	 * Expect the end of one more process.
	 * @return to be run when it has come
	 */
	Runnable expect() {
		this.suspended.expect();
		return this.suspended::skip;
	}

	/**
	 * Watch over the time that a cell takes. Called by the thread that made the batch.
	 */
	void watch(Cell cell) {
		this.cellsByTimeout.computeIfAbsent(cell.shutdownMillis(), (timeout) -> new ArrayList<>()).add(cell);
	}

	void suspended(String id, Suspended rest) {
		this.suspended.add(id, rest);
	}

	/**
	 * One of the processes has come to its end before it was suspended.
	 */
	void gone() {
		this.suspended.skip();
	}

	/**
	 * Say that no further process is to come.
	 * @return what is left of those that were suspended, once all have come to their end
	 */
	CompletableFuture<Map<String, Suspended>> seal() {
		this.cellsByTimeout.forEach((timeout, cells) -> later(Duration.ofMillis(timeout), () -> interrupt(cells)));
		return this.suspended.seal();
	}

	/**
	 * Let those go on that have not been suspended when a time is over. Called by the
	 * thread that made the batch, after it was sealed.
	 * @param limit the time
	 */
	void limit(Duration limit, List<Cell> cells) {
		later(limit, () -> cells.forEach((cell) -> CellStop.continueHere(cell, this)));
	}

	/**
	 * Watch over the time that a cell takes from now on.
	 */
	void watchNow(Cell cell) {
		later(Duration.ofMillis(cell.shutdownMillis()), () -> interrupt(List.of(cell)));
	}

	private void later(Duration delay, Runnable task) {
		CompletableFuture<?> outcome = this.suspended.outcome();
		if (!outcome.isDone()) {
			Cancellable timer = this.supervision.scheduler.schedule(delay, task);
			outcome.whenComplete((all, failure) -> timer.cancel());
		}
	}

	private void interrupt(List<Cell> cells) {
		List<Cell> late = cells.stream().filter((cell) -> CellStop.interrupt(cell, this)).toList();
		if (!late.isEmpty()) {
			Supervision.logger.warn("Hub '%s': %d processes took longer than their shutdown timeout and were "
				.formatted(this.supervision.hub, late.size()) + "interrupted: " + ids(late));
			later(AFTER_INTERRUPT, () -> abandon(late));
		}
	}

	private void abandon(List<Cell> cells) {
		List<Cell> abandoned = new ArrayList<>();
		StringBuilder stacks = new StringBuilder();
		for (Cell cell : cells) {
			List<Thread> threads = new ArrayList<>(2);
			if (CellStop.abandon(cell, this, threads)) {
				abandoned.add(cell);
				if (abandoned.size() <= SHOWN_STACKS) {
					threads.forEach((thread) -> stacks.append(describe(cell.id, thread)));
				}
			}
		}
		if (!abandoned.isEmpty()) {
			Supervision.logger.error(("Hub '%s': %d processes did not stop within their shutdown timeout, nor when "
					+ "interrupted, and were abandoned; they may still run and hold resources: %s%s")
				.formatted(this.supervision.hub, abandoned.size(), ids(abandoned), stacks));
		}
	}

	static String describe(String id, Thread thread) {
		StringBuilder text = new StringBuilder("\nProcess '%s' in thread %s:".formatted(id, thread.getName()));
		for (StackTraceElement element : thread.getStackTrace()) {
			text.append("\n\tat ").append(element);
		}
		return text.toString();
	}

	/**
	 * What is left of an instance that is suspended.
	 */
	enum Keep {

		/**
		 * Its state; the instance itself is released.
		 */
		STATE,

		/**
		 * The instance, which may go on. A loop has come to its end, so of that only the
		 * state is left.
		 */
		INSTANCE,

		/**
		 * The instance and a copy of its state.
		 */
		INSTANCE_AND_STATE

	}

	private static String ids(List<Cell> cells) {
		List<String> ids = cells.stream().limit(SHOWN_IDS).map((cell) -> cell.id).toList();
		return ids + ((cells.size() > SHOWN_IDS) ? " and more" : "");
	}

}
