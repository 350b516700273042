/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.saving;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import io.processhub.engine.support.HubContext;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.ProcessStore;
import io.processhub.store.StoreRefusedException;
import io.processhub.store.StoreTransaction;

/**
 * Asks the store, and knows for how long it has not answered. An entry that the store
 * refuses harms no other of the same request.
 *
 * @since 0.1.0
 */
public final class StoreAccess {

	private static final Log logger = LogFactory.getLog(StoreAccess.class);

	/**
	 * After this time without a request, nothing waits for the store any more. It is
	 * longer than any pause between attempts.
	 */
	private static final long IDLE_NANOS = Duration.ofSeconds(5).toNanos();

	/**
	 * After this time without an answer, the log tells.
	 */
	private static final Duration LONG = Duration.ofSeconds(5);

	private final HubContext context;

	private final @Nullable ProcessStore store;

	private final Executor executor;

	private final OpenCommits commits = new OpenCommits();

	private boolean watching;

	private boolean told;

	private int underWay;

	/**
	 * Whether something waits for the store.
	 */
	private boolean behind;

	/**
	 * When it began to, or the store last answered.
	 */
	private long since;

	private long lastFailure;

	private long lastReply;

	public StoreAccess(HubContext context, @Nullable ProcessStore store, Executor executor) {
		this.context = context;
		this.store = store;
		this.executor = executor;
		this.lastReply = context.now();
	}

	OpenCommits commits() {
		return this.commits;
	}

	boolean isThere() {
		return this.store != null;
	}

	/**
	 * Return the threads that may ask the store.
	 */
	Executor executor() {
		return this.executor;
	}

	/**
	 * Ask the store, and wait for its answer.
	 * @return the answer
	 */
	<T extends @Nullable Object> T ask(Request<T> request) {
		ProcessStore current = this.store;
		if (current == null) {
			throw new IllegalStateException("Hub '" + this.context.hubId() + "' has no store");
		}
		began();
		boolean answered = false;
		try {
			T answer = request.ask(current);
			answered = true;
			return answer;
		}
		catch (EntryRefusedException ex) {
			answered = true;
			throw ex;
		}
		finally {
			ended(answered);
		}
	}

	/**
	 * Ask the store about several entries, and wait for its answers. If it refuses one of
	 * them, the others are asked about without it.
	 * @param refused returns the answers for an entry that the store will never accept
	 * @return the answers, in the order of the entries
	 */
	<E, T extends @Nullable Object> List<T> ask(List<E> entries, EntryRequest<E, T> request,
			BiFunction<E, StoreRefusedException, List<T>> refused) {
		try {
			return new ArrayList<>(ask((store) -> request.ask(store, entries)));
		}
		catch (StoreRefusedException ex) {
			List<T> answers = new ArrayList<>();
			if (entries.size() == 1 || !(ex instanceof EntryRefusedException)) {
				entries.forEach((entry) -> answers.addAll(refused.apply(entry, ex)));
				return answers;
			}
			int half = entries.size() / 2;
			answers.addAll(ask(entries.subList(0, half), request, refused));
			answers.addAll(ask(entries.subList(half, entries.size()), request, refused));
			return answers;
		}
	}

	/**
	 * Send a request that does not count for the {@linkplain #lag() lag}: a read that
	 * succeeds must not hide that saves are failing.
	 */
	void askUntracked(Request<?> request) {
		if (this.store != null) {
			request.ask(this.store);
		}
	}

	/**
	 * Return whether the store has replied to a request since a time.
	 * @param time a reading of the monotonic clock
	 */
	synchronized boolean hasRepliedSince(long time) {
		return this.lastReply - time > 0;
	}

	/**
	 * Return the transaction that the calling thread has open on the store.
	 */
	@Nullable StoreTransaction transaction() {
		return (this.store != null) ? this.store.transaction() : null;
	}

	private synchronized void began() {
		this.underWay++;
		if (!isBehind()) {
			this.behind = true;
			this.since = this.context.now();
		}
		if (!this.watching) {
			this.watching = true;
			this.context.later(LONG, this::watch);
		}
	}

	/**
	 * Tell the log once when the store has not answered for long, and when it does again.
	 */
	private void watch() {
		Duration lag = lag();
		boolean late = lag.compareTo(LONG) >= 0;
		boolean changed;
		synchronized (this) {
			changed = this.told != late;
			this.told = late;
			this.watching = late || isBehind();
			if (this.watching) {
				this.context.later(LONG, this::watch);
			}
		}
		if (changed && late) {
			logger.warn(
					"The process store of hub '%s' has not answered for %d s. What is to be saved or started waits for it"
						.formatted(this.context.hubId(), lag.toSeconds()));
		}
		else if (changed) {
			logger.info("The process store of hub '%s' answers again".formatted(this.context.hubId()));
		}
	}

	private synchronized void ended(boolean answered) {
		this.underWay--;
		if (answered) {
			this.behind = this.underWay > 0;
			this.lastReply = this.context.now();
			this.since = this.context.now();
		}
		else {
			this.lastFailure = this.context.now();
		}
	}

	private boolean isBehind() {
		return this.behind && (this.underWay > 0 || this.context.now() - this.lastFailure < IDLE_NANOS);
	}

	/**
	 * Return for how long the store has not answered.
	 * @return the time since the last answer or, if that is later, since something began
	 * to wait for one; zero if nothing does
	 */
	public synchronized Duration lag() {
		return isBehind() ? Duration.ofNanos(this.context.now() - this.since) : Duration.ZERO;
	}

	/**
	 * A request to the store.
	 *
	 * @param <T> the type of the answer
	 */
	@FunctionalInterface
	public interface Request<T extends @Nullable Object> {

		T ask(ProcessStore store);

	}

	/**
	 * A request to the store about several entries.
	 *
	 * @param <E> the type of the entries
	 * @param <T> the type of the answers
	 */
	@FunctionalInterface
	interface EntryRequest<E, T extends @Nullable Object> {

		Collection<T> ask(ProcessStore store, List<E> entries);

	}

}
