/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.move;

import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import io.processhub.engine.support.HubContext;
import io.processhub.supervisor.ProcessSupervisor;
import io.processhub.time.Backoff;

/**
 * Remembers the moves that were aborted because the state of the process cannot be
 * serialized. Such a move is retried with exponential backoff. The backoff ends early if
 * a later attempt to serialize the state succeeds. Thread-safe.
 */
final class BlockedMoves {

	private static final Backoff BACKOFF = Backoff.exponential(DeferredMoves.BACKOFF,
			DeferredMoves.BACKOFF.multipliedBy(64));

	private final HubContext context;

	private final ProcessSupervisor supervisor;

	private final Map<String, Attempt> attempts = new ConcurrentHashMap<>();

	BlockedMoves(HubContext context, ProcessSupervisor supervisor) {
		this.context = context;
		this.supervisor = supervisor;
	}

	void block(Collection<String> ids) {
		long now = this.context.now();
		ids.forEach((id) -> this.attempts.compute(id,
				(key, last) -> new Attempt(now, (last != null) ? last.retries() + 1 : 0)));
	}

	/**
	 * Return whether it is too early to retry the move of a process.
	 */
	boolean isBackingOff(String id) {
		Attempt last = this.attempts.isEmpty() ? null : this.attempts.get(id);
		return last != null && this.supervisor.states().unserializable().containsKey(id)
				&& this.context.now() - last.time() < BACKOFF.nominalDelay(last.retries()).toNanos();
	}

	/**
	 * Return the reasons of the moves that are still blocked, by process id.
	 */
	Map<String, String> reasons() {
		Map<String, String> reasons = new HashMap<>(this.supervisor.states().unserializable());
		reasons.keySet().retainAll(this.attempts.keySet());
		return reasons;
	}

	/**
	 * Forget the processes that are gone, or whose state can be serialized again.
	 */
	void forgetResolved() {
		this.attempts.keySet().retainAll(this.supervisor.states().unserializable().keySet());
	}

	void clear() {
		this.attempts.clear();
	}

	private record Attempt(long time, int retries) {
	}

}
