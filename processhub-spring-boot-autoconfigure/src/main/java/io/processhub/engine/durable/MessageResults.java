/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.durable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;

import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.store.RequestKind;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.logging.ErrorText;
import io.processhub.logging.RateLimitedLog;
import io.processhub.observation.HubMonitor;
import io.processhub.store.CompletedMessage;
import io.processhub.store.EntryRefusedException;
import io.processhub.store.MessageStore;
import io.processhub.supervisor.DurableDelivery.Result;

/**
 * Records the outcomes of durable messages in the store, except for outcomes that were
 * already committed together with the state of the process.
 */
public final class MessageResults {

	private static final Log logger = LogFactory.getLog(MessageResults.class);

	private final Queue<Removal> handled = new ConcurrentLinkedQueue<>();

	private final CoalescingTask removalTask;

	private final RateLimitedLog warnings;

	private final HubContext context;

	private final MessageTable table;

	private final MessageWriter writer;

	private final HubMonitor monitor;

	private final WorkflowMessages messages;

	public MessageResults(HubContext context, WorkflowMessages messages, MessageWriter writer, HubMonitor monitor) {
		this.context = context;
		this.messages = messages;
		this.table = messages.table();
		this.writer = writer;
		this.monitor = monitor;
		this.removalTask = new CoalescingTask(context.background(), "Removing messages", this::removeHandled);
		this.warnings = new RateLimitedLog(logger, context.scheduler()::nanoTime);
	}

	/**
	 * Record the result of a delivery attempt in the store.
	 * @return a stage that completes with {@code true} when the success or failure has
	 * been stored, or with {@code false} if the message was not handled and must be
	 * delivered again
	 */
	CompletionStage<Boolean> record(ReceivedMessage message, CompletionStage<Result> result) {
		long losses = this.writer.losses();
		return result
			.handle((done, failure) -> (failure != null) ? fail(message, FailureCode.unwrap(failure))
					: finish(new Removal(message, losses, new CompletableFuture<>()), done))
			.thenCompose((recorded) -> recorded);
	}

	private CompletionStage<Boolean> finish(Removal removal, Result result) {
		if (result == Result.UNHANDLED) {
			return CompletableFuture.completedStage(false);
		}
		if (result == Result.UNCLAIMED) {
			return this.table.changeWithRetries(
					(store, hub) -> this.messages.discard(hub, removal.message().id(), removal.message().document()));
		}
		this.monitor.durableMessageHandled();
		if (result == Result.COMMITTED) {
			String timeout = removal.message().obsoleteTimeout();
			if (timeout != null) {
				// A failed cancellation is not retried, because the requester ignores
				// the timeout of a closed request
				this.table.query(RequestKind.CONDITIONAL_WRITE,
						(store, hub) -> this.table.workflows().cancel(hub, timeout));
			}
			return CompletableFuture.completedStage(true);
		}

		this.handled.add(removal);
		this.removalTask.trigger();
		return removal.done();
	}

	private CompletionStage<?> removeHandled() {
		List<Removal> batch = Stream.generate(this.handled::poll).takeWhile(Objects::nonNull).toList();
		return this.writer.flush().thenCompose((flushed) -> remove(batch));
	}

	/**
	 * Remove handled messages from the store. A message is not removed if this node has
	 * failed to store any outgoing durable message since the delivery began, because its
	 * handler may have sent the lost message. A failed attempt is recorded instead, so
	 * that the handler runs again.
	 */
	private CompletionStage<?> remove(List<Removal> batch) {
		long losses = this.writer.losses();
		List<CompletedMessage> safe = batch.stream()
			.filter((each) -> each.losses() == losses)
			.map((each) -> each.message().toCompleted())
			.toList();
		Map<Long, EntryRefusedException> refused = new ConcurrentHashMap<>();
		CompletionStage<Boolean> removed = safe.isEmpty() ? CompletableFuture.completedStage(true)
				: this.table.changeWithRetries((store, hub) -> {
					refused.clear();
					remove(store, hub, safe, refused);
				});
		for (Removal each : batch) {
			CompletionStage<Boolean> recorded = (each.losses() == losses)
					? removed.thenCompose((done) -> failIfRefused(each.message(), refused))
					: fail(each.message(), new UnrecordedResultException(
							"A durable message that its handler may have sent was not stored", null));
			recorded.whenComplete((done, failure) -> each.done().complete(failure == null));
		}
		return removed;
	}

	private CompletionStage<Boolean> failIfRefused(ReceivedMessage message, Map<Long, EntryRefusedException> refused) {
		EntryRefusedException refusal = refused.get(message.id());
		return (refusal != null) ? fail(message, new UnrecordedResultException("The store refused the reply", refusal))
				: CompletableFuture.completedStage(true);
	}

	/**
	 * Remove messages, and store their replies. A reply that the store refuses does not
	 * affect the other messages.
	 * @param refused collects the refusals by message id
	 */
	private void remove(MessageStore store, String hub, List<CompletedMessage> completed,
			Map<Long, EntryRefusedException> refused) {
		if (completed.stream().allMatch((each) -> each.outcome() == null)) {
			store.remove(hub, completed.stream().map(CompletedMessage::message).toList());
			return;
		}
		try {
			this.messages.replace(hub, completed);
		}
		catch (EntryRefusedException ex) {
			if (completed.size() == 1) {
				refused.put(completed.get(0).message().id(), ex);
			}
			else {
				completed.forEach((each) -> remove(store, hub, List.of(each), refused));
			}
		}
	}

	/**
	 * Return a stage that completes when the messages handled so far have been removed.
	 */
	CompletionStage<Void> flush() {
		return this.removalTask.isRunning() ? this.removalTask.trigger() : CompletableFuture.completedStage(null);
	}

	private CompletionStage<Boolean> fail(ReceivedMessage message, Throwable error) {
		int attempts = message.attempt();
		Duration delay = message.delayAfter(error);
		CompletedMessage reported = (delay == null) ? message.toFailed(error) : null;
		Instant retryAt = (delay != null) ? this.table.now().plus(delay) : null;
		String text = ErrorText.withRoot(error);
		this.monitor.durableMessageFailed(delay == null && reported == null);
		// A refusal that the requester handles, such as a declined card, needs no
		// attention
		if (reported == null || !message.isTerminal(error)) {
			String next = (delay != null) ? "retrying in " + delay.toMillis() + " ms"
					: (reported != null) ? "the failure is reported to its requester" : "it is kept as failed";
			this.warnings.warn(
					() -> "Process '%s' of hub '%s' could not handle the durable message %d at attempt %d; %s: %s"
						.formatted(message.processId(), this.context.hubId(), message.id(), attempts, next, text),
					(attempts == 1 || delay == null) ? error : null);
		}
		return this.table.changeWithRetries((store, hub) -> {
			if (reported == null || !reportFailure(hub, reported)) {
				MessageTable.writeError(text, error.getClass().getName(),
						(stored) -> store.fail(hub, message.id(), attempts, stored, retryAt));
			}
		});
	}

	/**
	 * Replace a request with its failure. Blocks.
	 * @return {@code false} if the store refuses the failure
	 */
	private boolean reportFailure(String hub, CompletedMessage reported) {
		try {
			this.messages.replace(hub, List.of(reported));
			return true;
		}
		catch (EntryRefusedException ex) {
			this.warnings
				.warn(() -> "Hub '%s' keeps the request %d as a dead letter, because the store refused its failure"
					.formatted(hub, reported.message().id()), ex);
			return false;
		}
	}

	/**
	 * A handled message that is waiting to be removed.
	 *
	 * @param losses the value of {@link MessageWriter#losses()} before the message was
	 * handled
	 */
	private record Removal(ReceivedMessage message, long losses, CompletableFuture<Boolean> done) {
	}

}
