/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.database;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.time.HubScheduler.Cancellable;

/**
 * Combines concurrent requests for the same operation of the store. A request is sent at
 * once unless a batch is in flight. The requests that arrive in the meantime form the
 * next batch. If a batch fails for any reason, its requests are sent separately, so that
 * none of them fails because of another.
 *
 * @param <E> the type of the entries
 * @param <T> the type of the results
 */
public final class RequestCombiner<E, T> implements BatchSender<E, T> {

	/**
	 * How long a batch waits for the previous one, which may have met a locked row or a
	 * broken connection.
	 */
	static final Duration MAX_WAIT = Duration.ofMillis(50);

	private final HubContext context;

	private final StoreAccess store;

	private final RequestKind kind;

	private final int maxEntries;

	private final Function<E, String> entryId;

	private final Function<T, String> resultId;

	/**
	 * The batch that accepts requests, until a thread of the store begins to send it.
	 */
	private @Nullable Batch open;

	/**
	 * The latest batch that was passed to the executor, until the store has responded.
	 */
	private @Nullable Batch inFlight;

	public RequestCombiner(HubContext context, StoreAccess store, RequestKind kind, int maxEntries,
			Function<E, String> entryId, Function<T, String> resultId) {
		this.context = context;
		this.store = store;
		this.kind = kind;
		this.maxEntries = maxEntries;
		this.entryId = entryId;
		this.resultId = resultId;
	}

	/**
	 * Add entries to the next batch.
	 * @param operation may also receive the entries of other requests
	 */
	@Override
	public void send(List<E> entries, StoreAccess.EntryRequest<E, T> operation, Consumer<BatchPart<E, T>> outcomes) {
		List<Batch> ready = new ArrayList<>(2);
		synchronized (this) {
			if (this.open != null && !this.open.accepts(entries)) {
				ready.add(this.open);
				this.open = null;
			}
			Batch batch = (this.open != null) ? this.open : new Batch();
			this.open = batch;
			batch.add(new Request<>(entries, operation, outcomes, new ArrayList<>()));
			if (this.inFlight == null || batch.entries.size() >= this.maxEntries) {
				ready.add(batch);
			}
			else if (batch.requests.size() == 1) {
				batch.timer = this.context.later(MAX_WAIT, () -> submit(batch));
			}
		}
		ready.forEach(this::submit);
	}

	private void submit(Batch batch) {
		synchronized (this) {
			if (batch.submitted) {
				return;
			}
			batch.submitted = true;
			this.inFlight = batch;
			if (batch.timer != null) {
				batch.timer.cancel();
			}
		}
		try {
			this.store.executor().execute(() -> finish(batch, () -> execute(batch)));
		}
		catch (RejectedExecutionException | OutOfMemoryError ex) {
			finish(batch, () -> batch.requests.forEach((request) -> request.complete(ex)));
		}
	}

	private void finish(Batch batch, Runnable action) {
		synchronized (this) {
			if (batch.closed) {
				return;
			}
			batch.closed = true;
			if (this.open == batch) {
				this.open = null;
			}
		}
		try {
			action.run();
		}
		finally {
			submitNextAfter(batch);
		}
	}

	private void submitNextAfter(Batch batch) {
		Batch next;
		synchronized (this) {
			if (this.inFlight != batch) {
				return;
			}
			this.inFlight = null;
			next = this.open;
		}
		if (next != null) {
			submit(next);
		}
	}

	private void execute(Batch batch) {
		Request<E, T> first = batch.requests.get(0);
		if (batch.requests.size() == 1) {
			executeAlone(first);
			return;
		}
		try {
			for (T result : this.store.execute(this.kind, (store) -> first.operation().execute(store, batch.entries))) {
				Objects.requireNonNull(batch.requestsById.get(this.resultId.apply(result))).results().add(result);
			}
		}
		catch (Throwable ex) {
			batch.requests.forEach((request) -> this.store.executor().execute(() -> executeAlone(request)));
			return;
		}
		batch.requests.forEach((request) -> request.complete(null));
	}

	private void executeAlone(Request<E, T> request) {
		this.store.execute(this.kind, request.entries(), request.operation(), request.outcomes());
	}

	private record Request<E, T>(List<E> entries, StoreAccess.EntryRequest<E, T> operation,
			Consumer<BatchPart<E, T>> outcomes, List<T> results) {

		void complete(@Nullable Throwable failure) {
			this.outcomes.accept(new BatchPart<>(this.entries, this.results, failure));
		}

	}

	/**
	 * Requests that have no id in common, because a statement changes a row only once.
	 */
	private final class Batch {

		private final List<Request<E, T>> requests = new ArrayList<>();

		private final List<E> entries = new ArrayList<>();

		private final Map<String, Request<E, T>> requestsById = new HashMap<>();

		private @Nullable Cancellable timer;

		private boolean submitted;

		private boolean closed;

		boolean accepts(List<E> more) {
			return this.entries.size() + more.size() <= RequestCombiner.this.maxEntries
					&& more.stream().map(RequestCombiner.this.entryId).noneMatch(this.requestsById::containsKey);
		}

		void add(Request<E, T> request) {
			this.requests.add(request);
			this.entries.addAll(request.entries());
			request.entries()
				.forEach((entry) -> this.requestsById.put(RequestCombiner.this.entryId.apply(entry), request));
		}

	}

}
