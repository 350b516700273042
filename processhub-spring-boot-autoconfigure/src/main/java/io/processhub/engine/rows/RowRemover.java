/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.rows;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

import io.processhub.ProcessError;
import io.processhub.StopResult;
import io.processhub.directory.ProcessRecord;
import io.processhub.engine.database.BatchPart;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.support.HubContext;
import io.processhub.engine.support.NodeReadiness;
import io.processhub.engine.support.StopResults;
import io.processhub.store.EntryLockedException;
import io.processhub.store.RemoveRequest;
import io.processhub.store.StoredProcess;

/**
 * Removes the rows of processes that have ended, together with their projections.
 */
final class RowRemover implements RowForwarder.Write {

	private static final int MAX_REMEMBERED = 10_000;

	private final HubContext context;

	private final NodeReadiness readiness;

	private final StoreRequests requests;

	private final ProjectedRows projected;

	/**
	 * The number of unfinished removals, by process id.
	 */
	private final Map<String, Integer> removals = new ConcurrentHashMap<>();

	/**
	 * The removals that wait for a retry because their projections have failed.
	 */
	private final Set<RemoveRequest> retries = ConcurrentHashMap.newKeySet();

	/**
	 * The processes whose rows have most recently been found gone, oldest first.
	 */
	private final SequencedSet<Incarnation> acknowledged = new LinkedHashSet<>();

	RowRemover(HubContext context, NodeReadiness readiness, StoreRequests requests, ProjectedRows projected) {
		this.context = context;
		this.readiness = readiness;
		this.requests = requests;
		this.projected = projected;
	}

	/**
	 * Remove processes from the store, retrying without a time limit.
	 * @return the errors of projections, which are retried while the hub runs; completes
	 * when the other processes have been removed, except for those that the store refuses
	 */
	CompletionStage<List<ProcessError>> remove(List<RemoveRequest> processes) {
		processes.forEach((each) -> this.removals.merge(each.id(), 1, Integer::sum));
		return this.projected.listener().beforeRemoval(idsOf(processes)).thenCompose((ready) -> removeNow(processes));
	}

	/**
	 * Remove the rows of processes that have ended permanently.
	 * @param records the records of the processes, with the revisions of their removal
	 */
	@Override
	public CompletionStage<List<ProcessError>> apply(List<ProcessRecord> records) {
		return remove(records.stream()
			.map((record) -> new RemoveRequest(record.process(), record.incarnation(), 0, record.revision()))
			.toList());
	}

	@Override
	public List<ProcessError> errors(List<ProcessRecord> records, String reason) {
		String text = "The process is removed, but its stored state may not be deleted yet: " + reason;
		return records.stream()
			.map((record) -> new ProcessError(record.id(), null, ProcessError.Reason.UNAVAILABLE, text))
			.toList();
	}

	private static List<String> idsOf(List<RemoveRequest> processes) {
		return processes.stream().map(RemoveRequest::id).toList();
	}

	private CompletionStage<List<ProcessError>> removeNow(List<RemoveRequest> processes) {
		if (!this.projected.isUsed()) {
			return removeRows(processes).thenApply((done) -> List.of());
		}
		return this.requests.retryInParts(RequestKind.WRITE, processes,
				(store, some) -> this.projected.beginRemoval(some), Long.MAX_VALUE, this::finishPart);
	}

	/**
	 * Remove the processes that meet a condition, on behalf of a waiting caller. A failed
	 * projection is not retried.
	 */
	CompletionStage<StopResult> removeIf(List<String> ids, BiPredicate<StoredProcess, Boolean> condition) {
		CompletionStage<List<StopResult>> results = this.requests.retryForCaller(RequestKind.CONDITIONAL_WRITE, ids,
				(store, some) -> this.projected.beginRemoval(some, condition),
				(part) -> all(part.results().stream().map(this.projected::finish).toList()));
		return results.thenApply((parts) -> StopResults.merge(this.context.hubId(), parts));
	}

	private CompletionStage<List<ProcessError>> finishPart(BatchPart<RemoveRequest, ProjectedRows.Removal> part) {
		Map<String, List<RemoveRequest>> byId = part.entries()
			.stream()
			.collect(Collectors.groupingBy(RemoveRequest::id, LinkedHashMap::new, Collectors.toList()));
		List<CompletionStage<List<ProcessError>>> errors = new ArrayList<>();
		for (ProjectedRows.Removal removal : part.results()) {
			if (!removal.isDone()) {
				errors.add(finish(removal, Objects.requireNonNull(byId.remove(removal.id()))));
			}
		}
		// This step remains necessary, for the tombstones of incarnations that have no
		// row
		return removeRows(byId.values().stream().flatMap(List::stream).toList()).thenCombine(all(errors),
				(done, lists) -> lists.stream().flatMap(List::stream).toList());
	}

	private CompletionStage<List<ProcessError>> finish(ProjectedRows.Removal removal, List<RemoveRequest> process) {
		return this.requests.retry(() -> this.projected.finish(removal)).thenCompose((result) -> {
			if (result.errors().isEmpty()) {
				return removeRows(process).thenApply((done) -> List.of());
			}
			removalsEnded(process);
			retryLater(process);
			return CompletableFuture.completedStage(result.errors());
		});
	}

	private void retryLater(List<RemoveRequest> process) {
		List<RemoveRequest> added = process.stream().filter(this.retries::add).toList();
		if (added.isEmpty()) {
			return;
		}
		this.context.pollLater(StoreRequests.REFUSED_BACKOFF.maxDelay(), () -> {
			added.forEach(this.retries::remove);
			if (this.readiness.isRunning()) {
				remove(added);
			}
		});
	}

	private static <T> CompletionStage<List<T>> all(List<CompletionStage<T>> stages) {
		List<CompletableFuture<T>> futures = stages.stream().map(CompletionStage::toCompletableFuture).toList();
		return CompletableFuture.allOf(futures.toArray(CompletableFuture[]::new))
			.thenApply((done) -> futures.stream().map(CompletableFuture::join).toList());
	}

	private CompletionStage<?> removeRows(List<RemoveRequest> processes) {
		return this.requests.retry(RequestKind.WRITE, processes, (store, some) -> {
			remember(store.removeAndConfirm(this.context.hubId(), some));
			this.projected.listener().afterRemoval(idsOf(some));
			return List.of();
		}, Long.MAX_VALUE, this::removalsEnded);
	}

	/**
	 * Remember processes whose rows are known to be gone, in case those rows
	 * {@linkplain ReturnedRows return}.
	 */
	synchronized void remember(List<RemoveRequest> removed) {
		removed.forEach((request) -> this.acknowledged.add(new Incarnation(request.id(), request.incarnation())));
		while (this.acknowledged.size() > MAX_REMEMBERED) {
			this.acknowledged.removeFirst();
		}
	}

	/**
	 * Return whether the store has recently acknowledged the removal of a row to this
	 * node.
	 */
	synchronized boolean hasRemoved(Incarnation process) {
		return this.acknowledged.contains(process);
	}

	private void removalsEnded(List<RemoveRequest> processes) {
		processes.forEach(
				(each) -> this.removals.computeIfPresent(each.id(), (id, count) -> (count > 1) ? count - 1 : null));
	}

	/**
	 * Treat a row as locked while this node is removing it. A new process with the same
	 * id could otherwise overtake the removal, and continue with the old state.
	 */
	void checkNotBeingRemoved(String id) {
		if (this.removals.containsKey(id)) {
			throw new EntryLockedException("The row of process '%s' is being removed".formatted(id), null);
		}
	}

	record Incarnation(String id, long number) {
	}

}
