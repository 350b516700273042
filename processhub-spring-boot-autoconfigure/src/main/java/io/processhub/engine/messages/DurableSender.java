/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.HubNotRunningException;
import io.processhub.MessageSerializationException;
import io.processhub.SendOptions;
import io.processhub.engine.events.Observer;
import io.processhub.engine.lifecycle.SpecReader;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.routing.CallContext;
import io.processhub.engine.routing.CallFuture;
import io.processhub.journal.JournalHeaders;
import io.processhub.logging.ErrorText;
import io.processhub.observation.HubActivity;
import io.processhub.observation.HubObservation;
import io.processhub.propagation.Propagation;
import io.processhub.state.PendingMessage;
import io.processhub.state.StoreFailures;
import io.processhub.store.EntryLockedException;
import io.processhub.store.MessageStore;
import io.processhub.store.MessageTransaction;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.CallingProcesses;
import io.processhub.supervisor.DurableDelivery.Content;
import io.processhub.supervisor.HeldWrite;
import io.processhub.supervisor.StoredSender;
import io.processhub.supervisor.definition.TaskType;
import io.processhub.supervisor.handler.MessageNames;
import io.processhub.time.HubScheduler;
import io.processhub.work.Worker;

/**
 * Sends durable messages. If the sender has an open transaction, the message is committed
 * in it. Otherwise, a message from a stored process is committed together with the state
 * of that process, and any other message is committed by the {@link MessageWriter}.
 */
public final class DurableSender {

	private static final int MAX_NAME_LENGTH = 255;

	private final DeferredCancellations deferred = new DeferredCancellations();

	private final CallContext calls;

	private final MessageTable table;

	private final MessageWriter writer;

	private final MessageNotifier notifier;

	private final MessageReplacements replacements;

	private final SpecReader specs;

	private final Observer observer;

	private final Propagation propagation;

	private final HubScheduler scheduler;

	private final Duration callTimeout;

	public DurableSender(CallContext calls, MessageTable table, MessageWriter writer, MessageNotifier notifier,
			MessageReplacements replacements, SpecReader specs, Observer observer, Propagation propagation,
			HubScheduler scheduler, Duration callTimeout) {
		this.calls = calls;
		this.table = table;
		this.writer = writer;
		this.notifier = notifier;
		this.replacements = replacements;
		this.specs = specs;
		this.observer = observer;
		this.propagation = propagation;
		this.scheduler = scheduler;
		this.callTimeout = callTimeout;
	}

	public CompletableFuture<Void> send(String id, Object message, SendOptions options) {
		return store(id, null, message, options);
	}

	/**
	 * Send a durable message for a caller that blocks on the result.
	 * @param type the interface if the message is a method invocation, otherwise
	 * {@code null}
	 * @return completes when the message has been committed, or immediately if the
	 * message will be committed later together with the caller's own changes
	 */
	public CompletableFuture<Void> send(String id, @Nullable Class<?> type, Object message, SendOptions options) {
		if (this.table.isClosed()) {
			// Check here, because the application may keep using a process reference
			// after its hub has stopped
			throw new HubNotRunningException(this.calls.hubId(), id,
					"Hub '%s' has stopped on this node".formatted(this.calls.hubId()));
		}
		CommitFuture commit = store(id, type, message, options);
		return commit.waitsForCaller() ? CompletableFuture.completedFuture(null) : commit;
	}

	private CommitFuture store(String id, @Nullable Class<?> through, Object message, SendOptions options) {
		return send(id, message, (content) -> {
			Instant now = this.table.now();
			return new NewMessage(id, options.key(), shorten(MessageNames.stored(message)),
					this.table.serializer().write(withJournalHeaders(id, content), through), now, options.dueAt(now));
		}, (created) -> store(created, options));
	}

	private Content withJournalHeaders(String id, Content content) {
		String sender = this.calls.journaled().senderFor(id);
		if (sender == null) {
			return content;
		}
		Map<String, String> headers = JournalHeaders.with(content.trace(), JournalHeaders.SENDER, sender);
		return new Content(content.message(), content.context(),
				JournalHeaders.with(headers, JournalHeaders.RECIPIENT, id));
	}

	/**
	 * Serialize a message with the context of the calling thread and commit it, both
	 * within an observation.
	 */
	<S, R> R send(String id, Object message, Function<Content, S> serializer, Function<S, R> committer) {
		this.specs.checkStartableId(id);
		HubObservation sending = this.observer.message(HubActivity.SEND, id, message);
		try {
			R result = committer.apply(
					serialize(id, new Content(message, this.propagation.captureTexts(), sending.trace()), serializer));
			sending.end(null);
			return result;
		}
		catch (RuntimeException ex) {
			sending.end(ex);
			throw ex;
		}
	}

	private <S> S serialize(String id, Content content, Function<Content, S> serializer) {
		try {
			return serializer.apply(content);
		}
		catch (RuntimeException ex) {
			throw new MessageSerializationException(this.calls.hubId(), id,
					"The durable message %s to %s of hub '%s' cannot be stored as JSON: %s".formatted(
							MessageNames.of(content.message()), TaskType.describe(id), this.calls.hubId(),
							ErrorText.message(ex)),
					ex);
		}
	}

	static String shorten(String name) {
		return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH));
	}

	/**
	 * Cancel a delayed message or free the key of a handled one, in the same commit in
	 * which the calling thread would send a message.
	 */
	public CompletableFuture<Boolean> cancel(String key) {
		MessageStore messages = this.table.store();
		String hub = this.calls.hubId();
		StoredSender process = this.calls.supervisor().callers().storedSender();
		MessageTransaction transaction = joinTransaction(process);
		if (transaction != null) {
			return CompletableFuture.completedFuture(transaction.cancel(hub, key));
		}
		if (process != null) {
			return CompletableFuture.completedFuture(cancelWithState(process, messages, hub, key));
		}
		CallingProcesses callers = this.calls.supervisor().callers();
		String sender = callers.currentProcess();
		AtomicBoolean skipped = new AtomicBoolean();
		HeldWrite held = callers.holdIfAtomic(unless(skipped, () -> this.writer.cancel(key, sender)));
		if (held == null) {
			CompletionStage<Boolean> cancelled = afterEarlierWrites(key, () -> cancelAlone(messages, hub, key));
			this.writer.orderAfter(key, cancelled);
			return toFuture(cancelled);
		}
		this.deferred.onCancellation(held.processId(), key, held.written(), (skip) -> {
			skipped.set(skip);
			held.delayedByKey().compute(key, (same, before) -> skip ? null : Boolean.FALSE);
		});
		Boolean delayed = held.delayedByKey().put(key, false);
		// Wait for the lookup, which the held writes could otherwise overtake
		return CompletableFuture.completedFuture((delayed != null) ? delayed
				: toFuture(afterEarlierWrites(key, () -> messages.findDelayed(hub, key).isPresent())).join());
	}

	private boolean cancelAlone(MessageStore messages, String hub, String key) {
		try {
			return messages.cancel(hub, key);
		}
		catch (EntryLockedException ex) {
			this.writer.onCancellationLocked(key);
			throw ex;
		}
	}

	private CompletionStage<Boolean> afterEarlierWrites(String key, BooleanSupplier request) {
		return this.writer.flush((locked) -> key.equals(locked.message.key()))
			.thenCompose((flushed) -> this.table.queryForCaller((store, hub) -> request.getAsBoolean()));
	}

	private CompletableFuture<Boolean> toFuture(CompletionStage<Boolean> result) {
		return new CallFuture<Boolean>(this.calls).follow(result);
	}

	private boolean cancelWithState(StoredSender process, MessageStore messages, String hub, String key) {
		boolean found = process.cancel(key, () -> messages.findDelayed(hub, key), () -> messages.findHandled(hub, key));
		PendingMessage removal = process.pendingCancellation(key);
		if (removal != null) {
			this.deferred.onCancellation(process.id(), key, removal.committed(), removal::setCancelled);
		}
		return found;
	}

	private @Nullable MessageTransaction joinTransaction(@Nullable StoredSender process) {
		MessageTransaction transaction = this.table.transaction();
		if (transaction != null && process != null) {
			process.join(transaction);
		}
		return transaction;
	}

	CommitFuture store(NewMessage message, SendOptions options) {
		MessageReplacements.Pending replacement = options.isReplacing() ? this.replacements.prepare(message) : null;
		CallingProcesses callers = this.calls.supervisor().callers();
		StoredSender process = callers.storedSender();
		MessageTransaction transaction = joinTransaction(process);
		String sender = callers.currentProcess();
		if (transaction != null) {
			Thread thread = Thread.currentThread();
			CompletionStage<Boolean> committed = this.deferred.send(transaction, this.calls.hubId(), sender, message);
			this.replacements.withdrawAfter(committed, replacement);
			return follow(message, committed, "was not sent: its transaction was rolled back",
					() -> Thread.currentThread() == thread, () -> Worker.waitForFuture(thread));
		}
		if (process != null) {
			this.deferred.onKeyReused(process.id(), message.key());
			CompletionStage<Boolean> committed = options.isReplacing() ? process.includeReplacement(message)
					: process.include(message);
			this.replacements.withdrawAfter(committed, replacement);
			return follow(message, committed,
					"may not have been sent: its sender ended before the save of its last state was confirmed",
					() -> callers.isCurrentProcess(process.id()), process.blockedOn());
		}
		this.writer.checkCapacity(message);
		Supplier<CompletionStage<Boolean>> write = () -> this.replacements
			.withdrawAfter(this.writer.add(message, options.isReplacing(), sender), replacement);
		AtomicBoolean skipped = new AtomicBoolean();
		HeldWrite held = callers.holdIfAtomic(unless(skipped, write));
		if (held != null) {
			recordKey(held, message, options, skipped);
			return follow(message, held.written(),
					"was not sent: its handler has failed, or the process store has not accepted it",
					() -> callers.isCurrentProcess(held.processId()), held.blockedOn());
		}
		return follow(message, write.get(),
				"was not sent: the process store rejected it or is unavailable. See the log for details", () -> false,
				null);
	}

	private void recordKey(HeldWrite held, NewMessage message, SendOptions options, AtomicBoolean skipped) {
		String key = message.key();
		if (key == null) {
			return;
		}
		boolean delayed = message.dueAt() != null;
		if (delayed || options.isReplacing()) {
			held.delayedByKey().put(key, delayed);
		}
		if (delayed) {
			this.deferred.onDelayedMessage(held.processId(), key, held.written(), skipped::set);
		}
		else {
			this.deferred.onOtherMessage(held.processId(), key, held.written());
		}
	}

	private static Supplier<CompletionStage<Boolean>> unless(AtomicBoolean skipped,
			Supplier<CompletionStage<Boolean>> write) {
		return () -> skipped.get() ? CompletableFuture.completedStage(true) : write.get();
	}

	/**
	 * Return a future that reports the outcome of a commit, and notify the recipient once
	 * an undelayed message is committed.
	 * @param committed completes with whether the message was committed; fails if the
	 * outcome is unknown
	 * @param otherwise the end of the error message if the message was not committed
	 * @param blockedOn returns the object that the sender is blocked on; {@code null} if
	 * the commit does not wait for the sender
	 */
	private CommitFuture follow(NewMessage message, CompletionStage<Boolean> committed, String otherwise,
			BooleanSupplier waitsForCaller, @Nullable Supplier<@Nullable Object> blockedOn) {
		CommitFuture commit = new CommitFuture(this.calls, waitsForCaller);
		if (blockedOn != null) {
			commit.watch(this.scheduler, this.callTimeout, blockedOn);
		}
		commit.follow(committed.<Void>handle((done, failure) -> {
			commit.unwatch();
			if (failure != null || !done) {
				throw StoreFailures
					.toException(this.calls.hubId(), message.processId(), "The durable message %s to %s of hub '%s' %s"
						.formatted(message.name(), TaskType.describe(message
							.processId()), this.calls.hubId(), (failure != null)
									? "may or may not have been stored. Only one with a key is safe to send again, unless it is a replacement"
									: otherwise),
							(failure != null) ? FailureCode.unwrap(failure) : null);
			}
			if (message.dueAt() == null) {
				this.notifier.onMessageSent(message);
			}
			return null;
		}));
		return commit;
	}

}
