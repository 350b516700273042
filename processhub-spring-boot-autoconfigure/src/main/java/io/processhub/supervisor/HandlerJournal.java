/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.JournalEntry.Kind;
import io.processhub.JournalEntry.Outcome;
import io.processhub.journal.EntryBuilder;
import io.processhub.journal.Journal;
import io.processhub.journal.JournalHeaders;
import io.processhub.journal.TraceIds;
import io.processhub.observation.HubObservation;
import io.processhub.state.JournalSettings;
import io.processhub.state.PendingMessage;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.supervisor.handler.MessageNames;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.supervisor.persistence.StoreCommits;

/**
 * Records one invocation of a handler in the journal of its process. Every snapshot that
 * has changes of the handler is committed with an entry for the handler, followed by the
 * entries for its requests and its result. Entries are pending messages, so they share
 * the rollbacks, retries and fencing of the state. Guarded by the monitor of the cell.
 */
public final class HandlerJournal {

	private final Instance instance;

	private final StoreCommits commits;

	private final Journal journal;

	private final @Nullable String traceId;

	private final @Nullable DurableMessage durable;

	private final EntryBuilder entry;

	private final long began;

	private final List<Effect> effects = new ArrayList<>(0);

	/**
	 * The attempt whose outcome is being handled.
	 */
	private final @Nullable Effect attempt;

	/**
	 * The entry that was written in the transaction around the handler.
	 */
	private @Nullable PendingMessage transactional;

	private volatile @Nullable Throwable thrown;

	private HandlerJournal(Instance instance, StoreCommits commits, Journal journal, @Nullable String traceId,
			@Nullable DurableMessage durable, EntryBuilder entry) {
		this.instance = instance;
		this.commits = commits;
		this.journal = journal;
		this.traceId = traceId;
		this.durable = durable;
		this.entry = entry.traceId(traceId);
		this.began = journal.scheduler().nanoTime();
		NewMessage lastAttempt = (durable != null) ? durable.journalEntryOfAttempt(journal) : null;
		this.attempt = (lastAttempt != null) ? new Effect(lastAttempt, CompletableFuture.completedFuture(true)) : null;
	}

	/**
	 * Prepare for a handler that is about to run.
	 * @return {@code null} if the invocation is not recorded
	 */
	static @Nullable HandlerJournal begin(Instance instance, Envelope envelope, MessageHandler handler, Object message,
			HubObservation observation) {
		Cell cell = instance.cell();
		JournalSettings settings = cell.type().states().journal();
		if (settings == null || message instanceof ReminderCommand
				|| (handler.isReadOnly() && !HandlerInvocation.isRedelivered(envelope))) {
			return null;
		}
		DurableMessage durable = (envelope instanceof DurableDelivery delivery) ? delivery.stored() : null;
		Journal journal = cell.context.listener.journal(cell.id, settings);
		StoreCommits commits = cell.persistence().storeCommits();
		if (journal == null || commits == null || (durable != null && isStrayOutcome(cell, durable))) {
			return null;
		}
		EntryBuilder entry = (durable != null) ? durable.journalEntry(journal)
				: describe(journal, envelope, message).content(() -> toJson(journal, handler, message));
		return new HandlerJournal(instance, commits, journal, TraceIds.of(observation.observation()), durable, entry);
	}

	/**
	 * Return whether a message is the outcome of a request that is closed, or that was
	 * made by an earlier process with the same id.
	 */
	private static boolean isStrayOutcome(Cell cell, DurableMessage message) {
		DurableMessage.Correlation correlation = message.correlation();
		synchronized (cell) {
			return correlation != null && cell.persistence().requests().find(correlation.requestId()) == null;
		}
	}

	private static EntryBuilder describe(Journal journal, Envelope envelope, Object message) {
		if (envelope instanceof ReminderTick reminder) {
			return journal.entry(Kind.REMINDER, reminder.name()).attempt(reminder.attempt());
		}
		return journal.entry(envelope.isCall() ? Kind.CALL : Kind.MESSAGE, MessageNames.of(message))
			.sender(envelope.trace().get(JournalHeaders.SENDER));
	}

	private static String toJson(Journal journal, MessageHandler handler, Object message) {
		if (!(message instanceof MethodInvocation call)) {
			return journal.toJson(message, message.getClass());
		}
		Method method = handler.method().method();
		StringJoiner json = new StringJoiner(",", "[", "]");
		for (int i = 0; i < call.arguments().length; i++) {
			Object argument = call.arguments()[i];
			Type declared = (method != null) ? method.getGenericParameterTypes()[i] : Object.class;
			json.add(journal.toJson(argument,
					(argument == null || declared instanceof ParameterizedType) ? declared : argument.getClass()));
		}
		return json.toString();
	}

	static @Nullable HandlerJournal of(Cell cell) {
		Turn turn = (cell.type().states().journal() != null) ? cell.turn() : null;
		HandlerCommit commit = (turn != null) ? turn.commit() : null;
		return (commit != null) ? commit.journal() : null;
	}

	public Journal journal() {
		return this.journal;
	}

	public @Nullable String traceId() {
		return this.traceId;
	}

	/**
	 * Record a change that the handler has made, unless that change is rolled back.
	 * @param committed the commit of the change
	 */
	public void add(NewMessage entry, CompletionStage<Boolean> committed) {
		synchronized (this.instance.cell()) {
			this.effects.add(new Effect(entry, committed.toCompletableFuture()));
		}
	}

	void setThrown(@Nullable Throwable thrown) {
		this.thrown = thrown;
	}

	/**
	 * Add the entries to a snapshot that is taken before the invocation has ended.
	 * @param last whether the handler has returned, and its transaction is about to
	 * commit
	 */
	void beforeSnapshot(boolean last) {
		PendingMessage earlier = this.transactional;
		if (last && earlier != null && !earlier.committed().isDone()) {
			// A projection repeats its transaction after a lock, with the same pending
			// messages
			return;
		}
		Throwable error = last ? this.thrown : null;
		PendingMessage pending = new PendingMessage(build(last ? outcomeOf(error) : Outcome.CHECKPOINTED, error),
				false);
		synchronized (this.instance.cell()) {
			this.transactional = last ? pending : this.transactional;
			include(pending);
		}
	}

	/**
	 * Called when the error policy has been applied.
	 */
	void end(@Nullable Throwable error, boolean rolledBack) {
		Throwable crash = this.instance.crash();
		Throwable failure = (error != null) ? error : crash;
		boolean recorded = isLive(this.transactional);
		if (this.durable != null && failure != null && !recorded) {
			// The commit that counts the failed attempt has the entry
			return;
		}
		Outcome outcome = (rolledBack || crash != null) ? Outcome.ROLLED_BACK : outcomeOf(error);
		NewMessage last = recorded ? null : build(outcome, failure);
		synchronized (this.instance.cell()) {
			if (crash == null) {
				include((last == null) ? null : (outcome == Outcome.SUCCEEDED) ? PendingMessage.optional(last)
						: new PendingMessage(last, false));
			}
			else if (last != null) {
				this.commits.includeAfterRestart(new PendingMessage(last, false));
			}
		}
	}

	private static Outcome outcomeOf(@Nullable Throwable error) {
		return (error != null) ? Outcome.FAILED : Outcome.SUCCEEDED;
	}

	private NewMessage build(Outcome outcome, @Nullable Throwable error) {
		return this.entry.duration(Duration.ofNanos(this.journal.scheduler().nanoTime() - this.began))
			.build(outcome, error);
	}

	private void include(@Nullable PendingMessage handlerEntry) {
		if (this.attempt != null) {
			this.attempt.includeIn(this.commits);
		}
		if (handlerEntry != null) {
			this.commits.include(handlerEntry);
		}
		this.effects.removeIf(Effect::isSettled);
		this.effects.forEach((effect) -> effect.includeIn(this.commits));
	}

	/**
	 * Return whether an entry has been committed, or may still be.
	 */
	private static boolean isLive(@Nullable PendingMessage entry) {
		return entry != null && entry.committed().getNow(true);
	}

	/**
	 * An entry that is committed once, provided that the change which it describes is.
	 */
	private static final class Effect {

		private final NewMessage entry;

		private final CompletableFuture<Boolean> change;

		private @Nullable PendingMessage pending;

		Effect(NewMessage entry, CompletableFuture<Boolean> change) {
			this.entry = entry;
			this.change = change;
		}

		boolean isSettled() {
			return !this.change.getNow(true) || (this.pending != null && this.pending.committed().getNow(false));
		}

		void includeIn(StoreCommits commits) {
			if (!isLive(this.pending)) {
				this.pending = commits.include(new PendingMessage(this.entry, false));
			}
		}

	}

}
