/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.replication;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.TimeLimit;
import io.processhub.registry.Registry;

/**
 * Finds out which incarnations of a process have been stopped. An incarnation is one
 * lifetime of a process id, from a start to the next stop.
 *
 * @param context the context of the hub
 * @param registry the registry, which has the tombstones of recent removals
 * @param directory the directory, which is asked about older removals
 */
record RemovedIncarnations(HubContext context, Registry registry, DirectoryClient directory) {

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
