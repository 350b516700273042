/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.tasks;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;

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

	/**
	 * The ids of the tasks that have been refused and have not returned.
	 */
	private final Set<Long> refused = new HashSet<>();

	private final Set<CompletableFuture<?>> running = new LinkedHashSet<>();

	private CompletableFuture<?> open = CompletableFuture.completedFuture(null);

	private final HubContext context;

	SuspectGate(HubContext context) {
		this.context = context;
	}

	/**
	 * Admit a run if it is its turn.
	 * @param exclusive whether the run must not overlap with that of any other suspect
	 * @param finished completes when the result of the run is stored
	 * @return {@code null} if the run may begin, or else a future that completes when the
	 * task should try again
	 */
	synchronized @Nullable CompletableFuture<?> tryEnter(long id, boolean exclusive,
			CompletableFuture<Boolean> finished) {
		this.running.removeIf(CompletableFuture::isDone);
		boolean closed = !this.open.isDone();
		if (closed || (exclusive && !this.running.isEmpty())) {
			this.refused.add(id);
			return closed ? this.open : this.running.iterator().next();
		}
		this.running.add(finished);
		this.open = exclusive ? finished
				: TimeLimit.withTimeout(this.context, finished, HEAD_START, () -> true).toCompletableFuture();
		return null;
	}

	/**
	 * Return whether a task has been refused, and forget the refusal.
	 */
	synchronized boolean takeRefusal(long id) {
		return this.refused.remove(id);
	}

}
