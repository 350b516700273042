/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import io.processhub.directory.ProcessRecord;
import io.processhub.directory.Slots;
import io.processhub.engine.records.DirectoryClient;
import io.processhub.engine.support.HubContext;
import io.processhub.registry.Registry;
import io.processhub.store.StoredProcess;

/**
 * Checks whether processes that no node knows still have a row in the store that is
 * marked as running. Starts the {@linkplain OrphanedRowRecovery recovery} of such a row
 * without waiting for the next periodic scan.
 */
public final class OrphanedRowLookup {

	private final HubContext context;

	private final Registry registry;

	private final DirectoryClient directory;

	private final StoreRequests store;

	private final OrphanedRowRecovery recovery;

	private final Set<String> recovering = ConcurrentHashMap.newKeySet();

	public OrphanedRowLookup(HubContext context, Registry registry, DirectoryClient directory, StoreRequests store,
			OrphanedRowRecovery recovery) {
		this.context = context;
		this.registry = registry;
		this.directory = directory;
		this.store = store;
		this.recovery = recovery;
	}

	/**
	 * Find those of the given processes whose row is marked as running and that have no
	 * tombstone, and start their recovery.
	 * @param ids the process ids
	 * @return completes with the ids found, or fails if the store does not respond
	 */
	public CompletionStage<List<String>> findRunning(List<String> ids) {
		if (!this.store.isUsed()) {
			return CompletableFuture.completedStage(List.of());
		}
		if (!this.store.isResponsive()) {
			return CompletableFuture.failedStage(new IllegalStateException("The process store does not respond"));
		}
		return runningRows(ids)
			.thenCompose((rows) -> notStopped(this.recovery.recoverable(rows)).thenApply((orphans) -> {
				recover(rows, Set.copyOf(orphans));
				return orphans;
			}));
	}

	/**
	 * Find those of the given processes whose row is marked as running although they have
	 * a tombstone.
	 * @return completes with records that are made from the rows
	 */
	CompletionStage<List<ProcessRecord>> findStopped(List<String> ids) {
		return runningRows(ids).thenApply((rows) -> rows.stream().flatMap(this.recovery::read).toList())
			.thenCompose((records) -> notStopped(records)
				.thenApply((live) -> records.stream().filter((record) -> !live.contains(record.id())).toList()));
	}

	private CompletionStage<List<StoredProcess>> runningRows(List<String> ids) {
		return this.store.attempt((store) -> store.runningEpochs(this.context.hubId(), ids).keySet())
			.thenCompose((running) -> this.recovery.findRows(new TreeSet<>(running.stream().map(Slots::of).toList()),
					(row) -> running.contains(row.id()), new ArrayList<>()));
	}

	/**
	 * Return the ids of the processes that have no tombstone. A process that is being
	 * stopped gets its tombstone before its row is removed.
	 */
	private CompletionStage<List<String>> notStopped(List<ProcessRecord> records) {
		List<CompletableFuture<List<String>>> checks = records.stream()
			.filter((record) -> !this.registry.hasTombstone(record))
			.map((record) -> this.directory.removed(record.id(), List.of(record.incarnation()))
				.thenApply((removed) -> removed.isEmpty() ? List.of(record.id()) : List.<String>of())
				.toCompletableFuture())
			.toList();
		return CompletableFuture.allOf(checks.toArray(CompletableFuture[]::new))
			.thenApply((all) -> checks.stream().flatMap((check) -> check.join().stream()).toList());
	}

	private void recover(List<StoredProcess> rows, Set<String> orphans) {
		List<StoredProcess> due = rows.stream()
			.filter((row) -> orphans.contains(row.id()) && this.recovering.add(row.id()))
			.toList();
		this.recovery.recoverAfterGracePeriod(due)
			.whenComplete((done, failure) -> due.forEach((row) -> this.recovering.remove(row.id())));
	}

}
