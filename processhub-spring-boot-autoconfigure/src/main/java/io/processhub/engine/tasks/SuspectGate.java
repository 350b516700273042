/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;

/**
 * Admits the tasks of this node that have already lost a run, one at a time, so that the
 * next crash is attributed to one of them. Thread-safe.
 */
final class SuspectGate {

	/**
	 * How long a run that is not exclusive delays the next one. Without a limit, two
	 * unrelated crashes would make all long tasks run in sequence.
	 */
	private static final Duration HEAD_START = Duration.ofSeconds(10);

	private final Deque<Entry> waiting = new ArrayDeque<>();

	private final Set<Entry> running = new HashSet<>();

	private @Nullable Entry blocking;

	private final HubContext context;

	SuspectGate(HubContext context) {
		this.context = context;
	}

	/**
	 * Wait for the turn of a run.
	 * @param exclusive whether the run must not overlap with that of any other suspect
	 * @param finished completes when the result of the run is stored, or the run is
	 * cancelled
	 */
	CompletableFuture<Boolean> enter(boolean exclusive, CompletionStage<?> finished) {
		Entry entry = new Entry(exclusive, new CompletableFuture<>());
		synchronized (this) {
			this.waiting.add(entry);
			admitNext();
		}
		finished.whenComplete((result, failure) -> leave(entry));
		return entry.admitted();
	}

	private synchronized void leave(Entry entry) {
		this.waiting.remove(entry);
		this.running.remove(entry);
		unblock(entry);
	}

	private synchronized void unblock(Entry entry) {
		if (this.blocking == entry) {
			this.blocking = null;
		}
		admitNext();
	}

	private void admitNext() {
		Entry next = this.waiting.peek();
		if (next == null || this.blocking != null || (next.exclusive() && !this.running.isEmpty())) {
			return;
		}
		this.running.add(this.waiting.remove());
		this.blocking = next;
		if (!next.exclusive()) {
			this.context.later(HEAD_START, () -> unblock(next));
		}
		next.admitted().completeAsync(() -> true, this.context.background());
	}

	private record Entry(boolean exclusive, CompletableFuture<Boolean> admitted) {
	}

}
