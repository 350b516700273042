/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.processhub.MailboxFullException;
import io.processhub.logging.RateLimitedLog;
import io.processhub.memory.ObjectSize;
import io.processhub.memory.SizeLimitException;
import io.processhub.state.Snapshot;

/**
 * Tracks the processes of this node whose state cannot be serialized or restored, and
 * looks for such processes before a move needs their state. Thread-safe.
 */
final class StateWatch {

	private static final Duration RECHECK_DELAY = Duration.ofSeconds(5);

	private final Supervision supervision;

	private final RateLimitedLog warnings;

	private final Map<String, String> reasons = new ConcurrentHashMap<>();

	private final Map<String, String> unreadable = new ConcurrentHashMap<>();

	/**
	 * The heap of the states that are too large to be copied, by process id.
	 */
	private final Map<String, Long> oversized = new ConcurrentHashMap<>();

	private final Set<String> rechecking = ConcurrentHashMap.newKeySet();

	private final Map<String, Sampler> samplers = new ConcurrentHashMap<>();

	StateWatch(Supervision supervision) {
		this.supervision = supervision;
		this.warnings = new RateLimitedLog(Supervision.logger, supervision.scheduler::nanoTime);
	}

	/**
	 * Return why state cannot be serialized, by process id.
	 */
	Map<String, String> reasons() {
		return Collections.unmodifiableMap(this.reasons);
	}

	/**
	 * Serialize the state of an instance that keeps running, and record the result.
	 * Called by the thread that has the turn.
	 * @param readBack whether the state must also be deserialized
	 */
	StateCapture capture(Instance instance, boolean readBack) {
		StateCapture capture = StateCapture.of(instance, readBack || isFailing(instance.id()));
		if (capture.snapshot() != null) {
			forgetUnserializable(instance.id());
		}
		else {
			failed(instance.cell(), capture.reason(), capture.failure());
			measureIfOversized(instance, capture);
		}
		return capture;
	}

	private void measureIfOversized(Instance instance, StateCapture capture) {
		try {
			if (instance.cell().persistence().writesState() && SizeLimitException.isCauseOf(capture.failure())) {
				long size = ObjectSize.measure(Callbacks.state(instance), this.supervision.memory.limit());
				synchronized (instance.cell()) {
					if (isFailing(instance.id())) {
						this.oversized.put(instance.id(), size);
					}
				}
				return;
			}
		}
		catch (RuntimeException ex) {
			// Code of the application has failed, and the capture has been reported
		}
		this.oversized.remove(instance.id());
	}

	/**
	 * Return whether a process must not grow any further. States that are too large to be
	 * copied may together take as much heap as the memory budget allows for messages.
	 */
	boolean isContained(String id) {
		return !this.oversized.isEmpty() && this.oversized.containsKey(id)
				&& this.oversized.values().stream().mapToLong(Long::longValue).sum() >= this.supervision.memory.limit();
	}

	/**
	 * Create the failure of a message for a process that {@link #isContained}.
	 */
	MailboxFullException refuse(Instance instance) {
		recheckLater(instance);
		return new MailboxFullException(this.supervision.hub, instance.id(), this.supervision.text(instance.id(),
				"its state is too large to be copied and would fill the heap, so only readOnly methods, timers and "
						+ "reminders are handled. Reset the process, split its state, or use durable = NONE"));
	}

	/**
	 * Take a periodic copy of the state. Samples of each type are read back.
	 * @return the copy, or {@code null} if the state cannot be serialized
	 */
	@Nullable Snapshot copy(Instance instance) {
		return capture(instance, isSampled(instance.cell().type())).snapshot();
	}

	/**
	 * Check the state after a handler that may have changed it.
	 */
	void afterChange(Instance instance) {
		Cell cell = instance.cell();
		if (isFailing(cell.id)) {
			recheckLater(instance);
		}
		// Unlike handoverState(), reading fields has no side effects
		else if (!cell.persistence().writesState() && cell.type().states().access() != null && isSampled(cell.type())
				&& !instance.isRunnable()) {
			capture(instance, true);
		}
	}

	private void recheckLater(Instance instance) {
		if (!instance.isRunnable() && this.rechecking.add(instance.id())) {
			this.supervision.scheduler.schedule(RECHECK_DELAY, () -> {
				this.rechecking.remove(instance.id());
				instance.streams().execute(() -> recheck(instance), true);
			});
		}
	}

	private void recheck(Instance instance) {
		boolean running;
		synchronized (instance.cell()) {
			running = instance.cell().instance() == instance && instance.cell().phase() == CellPhase.Phase.UP
					&& !instance.isClosed();
		}
		if (running && isFailing(instance.id())) {
			capture(instance, true);
		}
	}

	/**
	 * Record that the state of a process cannot be serialized, and warn unless that is
	 * known already.
	 */
	void failed(Cell cell, String reason, @Nullable Throwable cause) {
		boolean first;
		synchronized (cell) {
			first = cell.phase() != CellPhase.Phase.GONE && this.reasons.put(cell.id, reason) == null;
		}
		if (first) {
			this.warnings.warn(() -> this.supervision.text(cell.id,
					"its state cannot be copied. The process keeps running, but it cannot move, and its changes are "
							+ "lost when this node stops: " + reason),
					cause);
		}
	}

	/**
	 * Return why restarts fail to restore state, by process id.
	 */
	Map<String, String> unreadable() {
		return Collections.unmodifiableMap(this.unreadable);
	}

	/**
	 * Record that a new instance of a process could not restore its state.
	 */
	void restoreFailed(Cell cell, String reason) {
		synchronized (cell) {
			if (cell.phase() != CellPhase.Phase.GONE) {
				this.unreadable.put(cell.id, reason);
			}
		}
	}

	void forget(String id) {
		forgetUnserializable(id);
		forgetUnreadable(id);
	}

	void forgetUnreadable(String id) {
		if (!this.unreadable.isEmpty()) {
			this.unreadable.remove(id);
		}
	}

	void forgetUnserializable(String id) {
		if (!this.reasons.isEmpty()) {
			this.reasons.remove(id);
			this.oversized.remove(id);
		}
	}

	private boolean isFailing(String id) {
		return !this.reasons.isEmpty() && this.reasons.containsKey(id);
	}

	private boolean isSampled(ProcessType type) {
		Sampler sampler = this.samplers.get(type.name());
		return ((sampler != null) ? sampler : this.samplers.computeIfAbsent(type.name(), (name) -> new Sampler()))
			.next();
	}

}
