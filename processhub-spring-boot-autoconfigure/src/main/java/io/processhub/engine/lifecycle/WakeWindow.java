/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.lifecycle;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.processhub.memory.ProcessBudget;
import io.processhub.supervisor.WokenProcesses;

/**
 * Decides how many further processes of a type may be woken. Guarded by the monitor of
 * its {@link WakeGate}.
 * <p>
 * The window limits the processes that have been admitted and have not begun to handle a
 * message. As in TCP, it grows while processes begin promptly, and is halved when they
 * have to wait for a worker. A handler that has begun no longer counts, so one that hangs
 * delays no other process.
 * <p>
 * A process cannot be evicted while it is working, or just after its start. Once the
 * memory budget is half full, such processes may take only a quarter of it. Otherwise the
 * node would make room for them by evicting the processes of callers.
 */
final class WakeWindow {

	/**
	 * How soon after its start a process is expected to begin its first message.
	 */
	static final Duration PROMPT = Duration.ofMillis(100);

	/**
	 * The time after its start from which eviction considers an idle process.
	 */
	private static final Duration EVICTABLE_AFTER = Duration.ofMillis(300);

	private static final int MIN_SIZE = 16;

	private static final int MAX_SIZE = 1024;

	private final WokenProcesses processes;

	private final ProcessBudget budget;

	private final Set<String> starting = new HashSet<>();

	/**
	 * The started processes that have not begun a message.
	 */
	private final Set<String> waiting = new HashSet<>();

	/**
	 * The started processes that may not be evictable yet, each with the time of its
	 * start.
	 */
	private final Map<String, Long> unevictable = new HashMap<>();

	private long unevictableBytes;

	private long typicalBytes = 1;

	private int size = MIN_SIZE;

	private long reviewedAt;

	WakeWindow(WokenProcesses processes, ProcessBudget budget, long now) {
		this.processes = processes;
		this.budget = budget;
		this.reviewedAt = now;
	}

	/**
	 * Return how many of the wanted processes may start now. They are not split into
	 * portions of less than half the window, because each portion costs round trips.
	 */
	int room(int wanted) {
		int free = this.size - this.starting.size() - this.waiting.size();
		return (free >= Math.min(wanted, this.size / 2)) ? Math.clamp(roomInMemory(), 0, Math.min(wanted, free)) : 0;
	}

	private long roomInMemory() {
		long limit = this.budget.limit();
		long bytes = Math.max(limit / 2 - this.budget.used(), limit / 4 - this.unevictableBytes);
		// A process may be larger than the whole allowance
		return Math.max(bytes / this.typicalBytes, this.unevictable.isEmpty() ? 1 : 0) - this.starting.size();
	}

	void onAdmitted(Collection<String> ids) {
		this.starting.addAll(ids);
	}

	/**
	 * Stop counting the starts of processes, because they have failed or may hang.
	 * @return the number of processes that had not started
	 */
	int forgetStarts(Collection<String> ids) {
		int before = this.starting.size();
		ids.forEach(this.starting::remove);
		return before - this.starting.size();
	}

	void onStarted(String id, long now) {
		this.starting.remove(id);
		this.waiting.add(id);
		this.unevictable.put(id, now);
		addBytes(this.processes.sizeOf(id));
	}

	private void addBytes(long bytes) {
		this.unevictableBytes += bytes;
		this.typicalBytes = Math.max(1, this.unevictableBytes / this.unevictable.size());
	}

	/**
	 * Record that a process has begun its first message.
	 * @return whether it has done so promptly
	 */
	boolean onFirstMessage(String id, long now) {
		return this.waiting.remove(id) && !isOlder(id, PROMPT, now);
	}

	private boolean isOlder(String id, Duration age, long now) {
		Long startedAt = this.unevictable.get(id);
		return startedAt == null || now - startedAt >= age.toNanos();
	}

	void grow(int count) {
		this.size = Math.min(MAX_SIZE, this.size + count);
	}

	/**
	 * Inspect the processes, unless that has just been done. A process that has nothing
	 * to handle, for example because its reminder was skipped, no longer counts.
	 */
	void review(long now) {
		if (now - this.reviewedAt < PROMPT.toNanos()) {
			return;
		}
		this.reviewedAt = now;
		List<String> late = this.waiting.stream().filter((id) -> isOlder(id, PROMPT, now)).toList();
		List<String> unoccupied = late.stream().filter((id) -> !this.processes.hasWaitingMessages(id)).toList();
		unoccupied.forEach(this.waiting::remove);
		if (unoccupied.size() < late.size()) {
			this.size = Math.max(MIN_SIZE, this.size / 2);
		}
		else {
			grow(unoccupied.size());
		}
		this.unevictable.keySet().removeIf((id) -> isOlder(id, EVICTABLE_AFTER, now) && !this.processes.isWorking(id));
		this.unevictableBytes = 0;
		if (!this.unevictable.isEmpty()) {
			addBytes(this.unevictable.keySet().stream().mapToLong(this.processes::sizeOf).sum());
		}
	}

}
