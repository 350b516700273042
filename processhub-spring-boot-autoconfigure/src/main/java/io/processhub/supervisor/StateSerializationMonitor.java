/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.processhub.MailboxFullException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessUnavailableException;
import io.processhub.diagnostics.MethodStatistics;
import io.processhub.logging.RateLimitedLog;
import io.processhub.memory.ObjectSize;
import io.processhub.memory.SizeLimitException;
import io.processhub.state.Snapshot;
import io.processhub.supervisor.definition.ProcessType;

/**
 * Tracks the processes of this node whose state cannot be serialized or restored. It also
 * serializes samples of the state, to find such processes before a move needs their
 * state. Thread-safe.
 */
final class StateSerializationMonitor {

	private static final Duration RECHECK_DELAY = Duration.ofSeconds(5);

	/**
	 * Limits the cost of measuring the heap size of an oversized state: the next periodic
	 * measurement waits this many times as long as the last one took.
	 */
	private static final int MEASUREMENT_INTERVAL_FACTOR = 10;

	private final SupervisorContext context;

	private final RateLimitedLog warnings;

	private final Map<String, String> reasons = new ConcurrentHashMap<>();

	private final Map<String, String> unreadable = new ConcurrentHashMap<>();

	/**
	 * The heap size of each state that is too large for a snapshot, by process id.
	 */
	private final Map<String, Measurement> oversized = new ConcurrentHashMap<>();

	private final Set<String> rechecking = ConcurrentHashMap.newKeySet();

	private final Map<String, Sampler> samplers = new ConcurrentHashMap<>();

	StateSerializationMonitor(SupervisorContext context) {
		this.context = context;
		this.warnings = new RateLimitedLog(SupervisorContext.logger, context.scheduler::nanoTime);
	}

	/**
	 * Return the reasons why states cannot be serialized, by process id.
	 */
	Map<String, String> reasons() {
		return Collections.unmodifiableMap(this.reasons);
	}

	/**
	 * Serialize the state of an instance that keeps running, and record whether that
	 * succeeded. Called by the thread that holds the cell's {@code Turn}.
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
		if (instance.cell().persistence().writesState() && SizeLimitException.isCauseOf(capture.failure())) {
			measure(instance, null);
		}
		else {
			this.oversized.remove(instance.id());
		}
	}

	/**
	 * Measure the heap size of a state that is too large for a snapshot. Once such states
	 * have together reached the growth limit, also record which handler methods enlarge
	 * the state, so that they can be {@linkplain #isRefused refused}.
	 * @param suspect the handler method to which any growth since the last measurement is
	 * attributed, or {@code null} if there is none
	 */
	private void measure(Instance instance, @Nullable MethodStatistics suspect) {
		try {
			long began = this.context.scheduler.nanoTime();
			long size = ObjectSize.measure(InstanceCallbacks.state(instance), this.context.memory.limit());
			long now = this.context.scheduler.nanoTime();
			synchronized (instance.cell()) {
				if (isFailing(instance.id())) {
					Measurement last = this.oversized.get(instance.id());
					Map<MethodStatistics, Boolean> enlarging = new HashMap<>();
					if (last != null && isAtGrowthLimit()) {
						// ObjectSize stops counting at the memory limit, so growth beyond
						// it cannot be seen. Assume that a state of that size has grown
						boolean grown = size > last.size() || size >= this.context.memory.limit();
						enlarging.putAll(last.enlarging());
						if (suspect != null) {
							enlarging.put(suspect, grown);
						}
						else if (grown) {
							// The state has grown, although no method is known to be
							// responsible. Forget which methods seemed harmless, so that
							// each is measured again after its next call
							enlarging.values().removeIf((enlarges) -> !enlarges);
						}
					}
					this.oversized.put(instance.id(),
							new Measurement(size, now + MEASUREMENT_INTERVAL_FACTOR * (now - began), enlarging));
				}
			}
		}
		catch (RuntimeException ex) {
			// Application code threw while the state was being read. Drop the
			// measurement; the next call of capture() reports the failure
			this.oversized.remove(instance.id());
		}
	}

	/**
	 * Return whether messages for a handler method are refused because the method has
	 * enlarged a state that is already too large for a snapshot. This applies only while
	 * such states together are at the growth limit, which keeps them small enough to be
	 * handed over at shutdown. Methods that read or shrink the state remain available.
	 */
	boolean isRefused(String id, MethodStatistics method) {
		Measurement last = this.oversized.isEmpty() ? null : this.oversized.get(id);
		return last != null && last.enlarging().getOrDefault(method, false) && isAtGrowthLimit();
	}

	private boolean isAtGrowthLimit() {
		long total = this.oversized.values().stream().mapToLong(Measurement::size).sum();
		return total >= this.context.oversized.growthLimit();
	}

	/**
	 * Create the exception for a message whose method is {@linkplain #isRefused refused}.
	 * A retried call does not get a {@link MailboxFullException}, because that exception
	 * guarantees that no instance has handled the call.
	 */
	ProcessHubException refuse(Instance instance, Envelope envelope) {
		recheckLater(instance);
		String text = this.context.describe(instance.id(),
				"its state is too large to be copied, so methods that have enlarged the state are refused. "
						+ "Shrink or split the state, raise processhub.messages.memory-limit, or use durable = NONE");
		return envelope.isRetried() ? new ProcessUnavailableException(this.context.hub, instance.id(), text)
				: new MailboxFullException(this.context.hub, instance.id(), text);
	}

	/**
	 * Take a snapshot for a periodic checkpoint. A sample of the snapshots of each type
	 * is also read back.
	 * @return the snapshot, or {@code null} if the state cannot be serialized
	 */
	@Nullable Snapshot copy(Instance instance) {
		return capture(instance, isSampled(instance.cell().type())).snapshot();
	}

	/**
	 * Check that the state is still serializable after a handler that may have changed
	 * it. A state that is known to fail is checked again after a delay; other states are
	 * only sampled.
	 */
	void afterChange(Instance instance, @Nullable MethodStatistics method) {
		Cell cell = instance.cell();
		if (isFailing(cell.id)) {
			Measurement last = this.oversized.get(cell.id);
			if (last != null && !instance.isRunnable()) {
				boolean unchecked = isAtGrowthLimit() && !last.enlarging().containsKey(method);
				if (unchecked || this.context.scheduler.nanoTime() - last.nextAt() >= 0) {
					measure(instance, unchecked ? method : null);
				}
			}
			recheckLater(instance);
		}
		// With Durability.NONE, a serialization problem would only show when the process
		// moves or restarts, so serialize a sample now. Do so only for @ProcessState
		// fields, because handoverState() may have side effects
		else if (!cell.persistence().writesState() && cell.type().states().access() != null && isSampled(cell.type())
				&& !instance.isRunnable()) {
			capture(instance, true);
		}
	}

	private void recheckLater(Instance instance) {
		if (!instance.isRunnable() && this.rechecking.add(instance.id())) {
			this.context.scheduler.schedule(RECHECK_DELAY, () -> {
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
			String consequence = SizeLimitException.isCauseOf(cause)
					? "it moves only when this node shuts down, and its changes are lost if this node fails"
					: "it cannot move, and its changes are lost when this node stops";
			this.warnings.warn(() -> this.context.describe(cell.id,
					"its state cannot be copied. The process keeps running, but %s: %s".formatted(consequence, reason)),
					cause);
		}
	}

	/**
	 * Return the reasons why new instances fail to restore their state, by process id.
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

	/**
	 * The measured heap size of a state that is too large for a snapshot.
	 *
	 * @param size the size in bytes
	 * @param nextAt the earliest time at which a change of the state causes another
	 * measurement
	 * @param enlarging whether each measured handler method has enlarged the state;
	 * filled only while the oversized states of this node are at their growth limit
	 */
	private record Measurement(long size, long nextAt, Map<MethodStatistics, Boolean> enlarging) {

	}

}
