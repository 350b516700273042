/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNotRunningException;
import io.processhub.MailboxFullException;
import io.processhub.ProcessHubException;
import io.processhub.engine.database.BatchPart;
import io.processhub.engine.database.RequestKind;
import io.processhub.engine.lifecycle.SpecReader;
import io.processhub.engine.routing.CallContext;
import io.processhub.engine.rows.StoreRequests;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.registry.Registry;
import io.processhub.state.ProcessResult;
import io.processhub.state.SnapshotFormat;
import io.processhub.store.StoreRefusedException;
import io.processhub.store.StoredState;
import io.processhub.supervisor.definition.OnDemand;
import io.processhub.supervisor.definition.ProcessType;
import io.processhub.time.Backoff;
import io.processhub.time.Durations;

/**
 * The callers on this node that wait for the results of processes. A result is always
 * read from the store, so it has been committed. The row of a process is read when a wait
 * begins, after each {@linkplain ResultAnnouncer announcement}, {@linkplain ResultPoller
 * repeatedly} after the loss of a node, and at the timeout.
 */
public final class ResultWaiters {

	private static final int CAPACITY = 100_000;

	private static final int PROCESSES_PER_READ = 32;

	/**
	 * How long a caller waits beyond its timeout for the last read.
	 */
	private static final Duration LAST_READ_TIMEOUT = Duration.ofSeconds(2);

	private static final Backoff BACKOFF = Backoff.fixed(Duration.ofSeconds(1));

	private final Map<String, Set<ResultFuture>> waiting = new LinkedHashMap<>();

	/**
	 * The processes whose rows are to be read, each with a future for the end of the
	 * read.
	 */
	private final Map<String, CompletableFuture<Void>> stale = new LinkedHashMap<>();

	private int count;

	private final CoalescingTask readTask;

	private final ResultPoller poller;

	private final HubContext context;

	private final CallContext calls;

	private final Registry registry;

	private final SpecReader specs;

	private final StoreRequests store;

	private final MessageTable table;

	public ResultWaiters(HubContext context, CallContext calls, Registry registry, SpecReader specs,
			StoreRequests store, MessageTable table) {
		this.context = context;
		this.calls = calls;
		this.registry = registry;
		this.specs = specs;
		this.store = store;
		this.table = table;
		this.readTask = new CoalescingTask(context.background(), "Reading results", this::readNext);
		this.poller = new ResultPoller(context, () -> !isEmpty(), this::refreshAll);
	}

	/**
	 * Wait for the result of a process.
	 * @param hasSpec whether the reference of the caller can create the process
	 */
	public CompletableFuture<@Nullable Object> await(String id, boolean hasSpec, Class<?> type, Duration timeout) {
		this.specs.checkId(id);
		ProcessType onDemand = OnDemand.find(this.context.types().values(), id);
		boolean mayAppear = hasSpec || onDemand != null || this.registry.get(id) != null;
		ResultFuture future = new ResultFuture(this.calls, this.table.serializer(), id, type, timeout, mayAppear,
				onDemand != null && onDemand.states().isStoredWithoutState());
		ProcessHubException refusal = add(future);
		if (refusal != null) {
			future.end(refusal);
			return future.submitted();
		}
		future.ended().thenRun(() -> remove(future));
		if (timeout.isZero()) {
			expire(future);
		}
		else {
			schedule(future, Durations.bounded(timeout), () -> expire(future));
			refresh(List.of(id));
			this.poller.scheduleIfNeeded();
		}
		return future.submitted();
	}

	public synchronized boolean isEmpty() {
		return this.count == 0;
	}

	private void expire(ResultFuture future) {
		future.expire();
		schedule(future, LAST_READ_TIMEOUT, future::onStoreTimeout);
		refresh(List.of(future.processId()));
	}

	private void schedule(ResultFuture future, Duration delay, Runnable task) {
		future.ended().thenRun(this.context.later(delay, task)::cancel);
	}

	private synchronized @Nullable ProcessHubException add(ResultFuture future) {
		if (isClosed()) {
			return stopped(future);
		}
		if (this.count == CAPACITY) {
			return new MailboxFullException(this.context.hubId(), future.processId(),
					"%d callers are already waiting for results of hub '%s' on this node. Use shorter timeouts"
						.formatted(CAPACITY, this.context.hubId()));
		}
		this.count++;
		this.waiting.computeIfAbsent(future.processId(), (id) -> new LinkedHashSet<>(2)).add(future);
		return null;
	}

	private synchronized void remove(ResultFuture future) {
		this.count--;
		Set<ResultFuture> futures = Objects.requireNonNull(this.waiting.get(future.processId()));
		futures.remove(future);
		if (futures.isEmpty()) {
			this.waiting.remove(future.processId());
			CompletableFuture<Void> read = this.stale.remove(future.processId());
			if (read != null) {
				read.completeAsync(() -> null, this.context.background());
			}
		}
	}

	void onNodeLost() {
		this.poller.onNodeLost();
	}

	synchronized void refreshAll() {
		refresh(this.waiting.keySet());
	}

	/**
	 * Read the rows of processes that may have completed or been removed.
	 * @return a stage that completes when the reads have ended
	 */
	synchronized CompletionStage<Void> onAnnounced(Collection<String> ids) {
		ids.forEach((id) -> this.waiting.getOrDefault(id, Set.of()).forEach(ResultFuture::onAnnounced));
		return refresh(ids);
	}

	/**
	 * Read the rows of those of the given processes that callers wait for.
	 * @return a stage that completes when the reads have ended
	 */
	synchronized CompletionStage<Void> refresh(Collection<String> ids) {
		CompletableFuture<?>[] reads = ids.stream()
			.filter(this.waiting::containsKey)
			.map((id) -> this.stale.computeIfAbsent(id, (key) -> new CompletableFuture<>()))
			.toArray(CompletableFuture[]::new);
		if (reads.length > 0) {
			this.readTask.trigger();
		}
		return CompletableFuture.allOf(reads);
	}

	private CompletionStage<?> readNext() {
		return this.store
			.inParts(RequestKind.READ, nextReads(),
					(processes, reads) -> List
						.of(processes.states(this.context.hubId(), reads.stream().map(Read::id).toList())),
					this::finish);
	}

	private synchronized List<Read> nextReads() {
		List<Read> reads = new ArrayList<>();
		for (String id : this.stale.keySet().stream().limit(PROCESSES_PER_READ).toList()) {
			List<ResultFuture> futures = List.copyOf(this.waiting.getOrDefault(id, Set.of()));
			futures.forEach(ResultFuture::beforeRead);
			reads.add(new Read(id, futures, Objects.requireNonNull(this.stale.remove(id))));
		}
		if (!this.stale.isEmpty()) {
			this.readTask.trigger();
		}
		return reads;
	}

	private CompletionStage<List<Void>> finish(BatchPart<Read, Map<String, StoredState>> part) {
		Throwable failure = part.failure();
		if (failure != null && !(failure instanceof StoreRefusedException)) {
			refresh(part.entries().stream().map(Read::id).toList());
			return this.context.retry(BACKOFF, () -> CompletableFuture.completedStage(List.of()));
		}
		for (Read read : part.entries()) {
			if (failure != null) {
				read.futures().forEach((future) -> future.onUnreadable(failure));
			}
			else {
				deliver(read.futures(), part.results().get(0).get(read.id()));
			}
			read.done().complete(null);
		}
		return CompletableFuture.completedStage(List.of());
	}

	private static void deliver(List<ResultFuture> futures, @Nullable StoredState row) {
		try {
			ProcessResult result = (row != null) ? ProcessResult.of(SnapshotFormat.fromColumns(row).reminders()) : null;
			futures.forEach((future) -> future.onRead(row != null, result));
		}
		catch (RuntimeException ex) {
			futures.forEach((future) -> future.onUnreadable(ex));
		}
	}

	boolean isClosed() {
		return this.table.isClosed();
	}

	/**
	 * Fail all waits. Called after the {@link MessageTable} has been closed.
	 */
	public void close() {
		List<ResultFuture> futures;
		synchronized (this) {
			futures = this.waiting.values().stream().flatMap(Set::stream).toList();
			this.stale.clear();
		}
		futures.forEach((future) -> future.fail(stopped(future)));
	}

	private ProcessHubException stopped(ResultFuture future) {
		return new HubNotRunningException(this.context.hubId(), future.processId(),
				"Hub '%s' has stopped on this node".formatted(this.context.hubId()));
	}

	/**
	 * A read of a row, which applies only to the callers that were waiting before it
	 * began. For a later caller, the row may be that of a deleted process with the same
	 * id.
	 */
	private record Read(String id, List<ResultFuture> futures, CompletableFuture<Void> done) {
	}

}
