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
import io.processhub.logging.EscapingLog;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Tracks processes that are stopped or suspended together. A process that exceeds its
 * shutdown timeout is interrupted, and is abandoned if it still does not stop.
 */
final class StopBatch {

	static final Duration INTERRUPT_GRACE_PERIOD = Duration.ofSeconds(5);

	private static final int SHOWN_IDS = 10;

	private static final int SHOWN_STACKS = 3;

	private final SupervisorContext context;

	private final BatchResults<CapturedState> suspended = new BatchResults<>();

	private final Map<Long, List<Cell>> cellsByTimeout = new TreeMap<>();

	private final StateSalvage salvage = new StateSalvage(this);

	private final Retention retention;

	private final StopReason reason;

	private final long createdAt;

	private final @Nullable BiConsumer<String, String> refusals;

	private boolean acceptsOversized;

	private BatchListener<CapturedState> listener = BatchListener.none();

	StopBatch(SupervisorContext context) {
		this(context, StopReason.MIGRATED);
	}

	/**
	 * Create a batch that destroys suspended instances and keeps only their state.
	 * @param reason the stop reason that is passed to suspended instances
	 */
	StopBatch(SupervisorContext context, StopReason reason) {
		this(context, Retention.STATE, reason, null);
	}

	/**
	 * Create a batch for a move.
	 * @param refusals receives the id and the reason of each process that keeps running
	 * because its state cannot be serialized, or {@code null} if the move cannot be
	 * postponed
	 */
	StopBatch(SupervisorContext context, Retention retention, @Nullable BiConsumer<String, String> refusals) {
		this(context, retention, StopReason.MIGRATED, refusals);
	}

	private StopBatch(SupervisorContext context, Retention retention, StopReason reason,
			@Nullable BiConsumer<String, String> refusals) {
		this.refusals = refusals;
		this.context = context;
		this.retention = retention;
		this.reason = reason;
		this.createdAt = context.scheduler.nanoTime();
	}

	/**
	 * Make this batch capture even states that exceed the size limit of the directory,
	 * because the caller sends them directly to the next owner. Called before any process
	 * is added.
	 */
	StopBatch acceptingOversized() {
		this.acceptsOversized = true;
		return this;
	}

	/**
	 * Set the listener for the suspensions. Called before any process is added.
	 */
	StopBatch reportingTo(BatchListener<CapturedState> listener) {
		this.listener = listener;
		return this;
	}

	boolean acceptsOversized() {
		return this.acceptsOversized;
	}

	StopReason reason() {
		return this.reason;
	}

	long createdAt() {
		return this.createdAt;
	}

	Retention retention() {
		return this.retention;
	}

	StateSalvage salvage() {
		return this.salvage;
	}

	/**
	 * Return whether the move can be postponed, so that a process keeps running if
	 * suspending it would lose its state.
	 */
	boolean canPostpone() {
		return this.refusals != null;
	}

	/**
	 * Return whether the timers of an instance are cancelled as soon as its suspension is
	 * requested. This is the case if the instance will be destroyed in any case, and so
	 * can neither be resumed nor keep running.
	 */
	boolean closesImmediately() {
		return this.retention == Retention.STATE && !canPostpone();
	}

	/**
	 * Record that a process keeps running because its state cannot be serialized.
	 */
	void refused(String id, String reason) {
		if (this.refusals != null) {
			this.refusals.accept(id, reason);
		}
		skip(id);
	}

	/**
	 * Add one more process to wait for.
	 * @return the callback to run when that process has terminated
	 */
	Runnable expect() {
		this.suspended.expect();
		return this.suspended::skip;
	}

	/**
	 * Register a cell whose shutdown timeout starts when {@link #seal()} is called.
	 * Called by the thread that has created the batch.
	 */
	void enforceTimeout(Cell cell) {
		this.cellsByTimeout.computeIfAbsent(cell.shutdownMillis(), (timeout) -> new ArrayList<>()).add(cell);
	}

	void suspended(String id, CapturedState state) {
		this.listener.finished(id, state);
		this.suspended.add(id, state);
	}

	/**
	 * Stop waiting for one process that was not suspended, because it has terminated or
	 * keeps running.
	 */
	void skip(String id) {
		this.listener.finished(id, null);
		this.suspended.skip();
	}

	/**
	 * Declare that no more processes will be added, and start the shutdown timeouts.
	 * @return a future that completes with the state of the suspended processes when all
	 * processes have finished
	 */
	CompletableFuture<Map<String, CapturedState>> seal() {
		this.cellsByTimeout.forEach((timeout, cells) -> schedule(Duration.ofMillis(timeout), () -> interrupt(cells)));
		if (!this.salvage.isEmpty()) {
			schedule(StateSalvage.DELAY, this::salvageState);
		}
		return this.suspended.seal();
	}

	private void salvageState() {
		this.salvage.update();
		schedule(StateSalvage.INTERVAL, this::salvageState);
	}

	/**
	 * Start a timeout after which the pending suspensions are cancelled. Called by the
	 * thread that has created the batch, after sealing it.
	 */
	void cancelAfter(Duration timeout, List<Cell> cells) {
		schedule(timeout, () -> cells.forEach((cell) -> CellStop.cancelSuspension(cell, this)));
	}

	/**
	 * Enforce the shutdown timeout of a cell, starting now.
	 */
	void enforceTimeoutNow(Cell cell) {
		schedule(Duration.ofMillis(cell.shutdownMillis()), () -> interrupt(List.of(cell)));
	}

	private void schedule(Duration delay, Runnable task) {
		CompletableFuture<?> outcome = this.suspended.outcome();
		if (!outcome.isDone()) {
			Cancellable timer = this.context.scheduler.schedule(delay, task);
			outcome.whenComplete((all, failure) -> timer.cancel());
		}
	}

	private void interrupt(List<Cell> cells) {
		List<Cell> late = cells.stream().filter((cell) -> CellStop.interrupt(cell, this)).toList();
		if (!late.isEmpty()) {
			SupervisorContext.logger.warn("Hub '%s': %d processes took longer than their shutdown timeout and were "
				.formatted(this.context.hub, late.size()) + "interrupted: " + ids(late));
			schedule(INTERRUPT_GRACE_PERIOD, () -> abandon(late));
		}
	}

	private void abandon(List<Cell> cells) {
		List<Cell> abandoned = new ArrayList<>();
		List<Throwable> stacks = new ArrayList<>();
		for (Cell cell : cells) {
			List<Thread> threads = new ArrayList<>(2);
			if (CellStop.abandon(cell, this, threads)) {
				abandoned.add(cell);
				if (abandoned.size() <= SHOWN_STACKS) {
					threads.forEach((thread) -> stacks.add(stackOf(cell.id, thread)));
				}
			}
		}
		if (!abandoned.isEmpty()) {
			Throwable first = stacks.isEmpty() ? null : stacks.getFirst();
			stacks.stream().skip(1).forEach((stack) -> stacks.getFirst().addSuppressed(stack));
			SupervisorContext.logger
				.error(("Hub '%s': %d processes did not stop within their shutdown timeout, nor when "
						+ "interrupted, and were abandoned; they may still run and hold resources: %s")
					.formatted(this.context.hub, abandoned.size(), ids(abandoned)), first);
		}
	}

	/**
	 * Return the current stack of a thread, in the form in which a log prints it.
	 */
	static Throwable stackOf(String id, Thread thread) {
		Throwable stack = new Throwable(
				EscapingLog.escape("Process '%s' in thread %s".formatted(id, thread.getName())));
		stack.setStackTrace(thread.getStackTrace());
		return stack;
	}

	/**
	 * Defines what is kept of a suspended instance.
	 */
	enum Retention {

		/**
		 * Only the state is kept, and the instance is destroyed.
		 */
		STATE,

		/**
		 * The instance is kept and can be resumed. A background process
		 * ({@code HubRunnable}) is the exception: its thread has to end, so only its
		 * state is kept.
		 */
		INSTANCE,

		/**
		 * The instance is kept, and a snapshot of its state is taken.
		 */
		INSTANCE_AND_STATE

	}

	private static String ids(List<Cell> cells) {
		List<String> ids = cells.stream().limit(SHOWN_IDS).map((cell) -> cell.id).toList();
		return ids + ((cells.size() > SHOWN_IDS) ? " and more" : "");
	}

}
