/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.directory.SlotOperation;
import io.processhub.directory.Slots;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.registry.Registry;

/**
 * Finds out which incarnations of a process have been stopped. An incarnation is one
 * lifetime of a process id, from a start to the next stop.
 *
 * The registry has the tombstones of recent removals, and the directory is asked about
 * older ones. Thread-safe.
 */
final class RemovedIncarnations {

	private static final int MAX_WITNESSED = 32_768;

	/**
	 * The digests of the replicated incarnations whose stop this node has seen, oldest
	 * first. After a partition, the directory learns of those stops only with a delay.
	 */
	private final Set<Long> witnessed = new LinkedHashSet<>();

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	RemovedIncarnations(HubContext context, Registry registry, DirectoryClient directory) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
	}

	synchronized void witness(String id, long incarnation) {
		if (this.witnessed.add(Slots.digest(id, incarnation)) && this.witnessed.size() > MAX_WITNESSED) {
			this.witnessed.remove(this.witnessed.iterator().next());
		}
	}

	/**
	 * Check whether another node tries to continue an incarnation whose stop this node
	 * has seen. If so, report the stop to the directory, which ends these attempts.
	 * @return whether the incarnation has been stopped
	 */
	boolean reportIfWitnessed(String id, long incarnation) {
		synchronized (this) {
			if (!this.witnessed.contains(Slots.digest(id, incarnation))) {
				return false;
			}
		}
		this.context.background()
			.execute(() -> this.directory.change(List.of(new SlotOperation.MarkRemoved(id, incarnation))));
		return true;
	}

	/**
	 * Return those of the given incarnations that have been removed.
	 * @return completes with the incarnations, or fails if the directory does not reply
	 * in time
	 */
	CompletionStage<Set<Long>> among(String id, Collection<Long> incarnations) {
		Set<Long> removed = new HashSet<>();
		List<Long> unknown = new ArrayList<>();
		incarnations.forEach((each) -> (this.registry.hasTombstone(id, each) ? removed : unknown).add(each));
		if (unknown.isEmpty()) {
			return CompletableFuture.completedStage(removed);
		}
		long deadline = this.context.now() + RegisterChannels.TIMEOUT.toNanos();
		return TimeLimit.withDirectoryDeadline(this.context, this.directory.removed(id, unknown), deadline)
			.thenApply((found) -> {
				removed.addAll(found);
				return removed;
			});
	}

}
