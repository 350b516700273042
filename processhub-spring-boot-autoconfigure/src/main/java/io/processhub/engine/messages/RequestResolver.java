/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.database.RequestKind;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.store.HandledMessage;
import io.processhub.store.MessageStore;
import io.processhub.store.RequestResolution;
import io.processhub.store.StoredMessage;
import io.processhub.store.StoredRequest;
import io.processhub.store.StoredRequest.Cancellation;
import io.processhub.store.StoredRequest.Status;

/**
 * Creates the outcomes that no recipient sends: timeouts, cancellations, and the failures
 * of requests whose recipient or handler is gone. The commit that causes such an outcome
 * only makes the request due in the store. Several nodes may resolve requests at once.
 * After a failure or a lock, the {@link MessagePoller} triggers the next run.
 */
final class RequestResolver {

	private static final int BATCH = 250;

	private static final String NO_REPLY = "The recipient has committed its state, but has not replied";

	private final CoalescingTask task;

	private final WorkflowMessages messages;

	private final MessageTable table;

	RequestResolver(HubContext context, WorkflowMessages messages, MessageTable table) {
		this.messages = messages;
		this.table = table;
		this.task = new CoalescingTask(context.background(), "Resolving requests", this::resolveNext);
	}

	/**
	 * Resolve the requests that are due.
	 * @return a stage that completes normally after the first batch
	 */
	CompletionStage<Void> trigger() {
		return this.task.trigger();
	}

	private CompletionStage<?> resolveNext() {
		if (this.table.isClosed()) {
			return CompletableFuture.completedStage(null);
		}
		return this.table.query(RequestKind.CONDITIONAL_WRITE, (store, hub) -> {
			Instant now = this.table.now();
			MessageStore.Slice<RequestResolution> resolved = store.resolveRequests(hub, now, BATCH,
					(request, stored) -> resolve(request, stored, now));
			List<Long> removed = resolved.items()
				.stream()
				.flatMap((each) -> Stream.ofNullable(each.removed()))
				.map(HandledMessage::id)
				.toList();
			if (!removed.isEmpty()) {
				this.messages.deletions().announce(removed);
			}
			resolved.items().forEach((each) -> each.added().forEach(this.messages::onCommitted));
			return resolved.more();
		}).thenAccept((more) -> {
			if (more) {
				trigger();
			}
		});
	}

	private RequestResolution resolve(StoredRequest request, List<StoredMessage> stored, Instant now) {
		byte[] body = request.body();
		MessageDocument document = (body != null) ? this.table.serializer().tryParse(body).orElse(null) : null;
		HandledMessage queued = null;
		boolean ended = false;
		for (StoredMessage message : stored) {
			MessageDocument parsed = this.messages.parse(message).orElse(null);
			if (parsed != null && parsed.request()) {
				document = parsed;
				queued = HandledMessage.of(message, null);
			}
			else if (parsed != null && OutcomeType.of(parsed) instanceof OutcomeType type) {
				ended |= type.isLast() && type != OutcomeType.WATCHDOG;
			}
		}
		if (request.cancellation() == Cancellation.REQUESTER_DELETED) {
			return new RequestResolution(null, null, queued, List.of());
		}
		if (ended) {
			// Nothing may overtake an outcome that has been stored
			return new RequestResolution(Status.ENDED, null, null, List.of());
		}
		if (document == null) {
			// The message is damaged, and becomes a dead letter
			return new RequestResolution(request.status(), null, null, List.of());
		}
		MessageDocument failure = finalFailure(request, document, now);
		return (failure != null)
				? new RequestResolution(Status.ENDED, null, queued, List.of(this.messages.create(failure)))
				: keepOpen(request, document, now);
	}

	private static boolean hasTimedOut(StoredRequest request, Instant now) {
		return request.deadline() instanceof Instant deadline && !now.isBefore(deadline);
	}

	private static @Nullable MessageDocument finalFailure(StoredRequest request, MessageDocument document,
			Instant now) {
		boolean begun = request.status() != Status.SENT;
		if (request.cancellation() != null) {
			return document.toCancellation("The request was cancelled", begun);
		}
		if (document.deadline().isPresent() && hasTimedOut(request, now)) {
			return document.toCancellation("The request was cancelled by its timeout", begun);
		}
		return switch (request.status()) {
			case RECIPIENT_DELETED -> document.toOutcome(WorkflowHeader.Kind.FAILURE, WorkflowHeader.Result
				.unknown("Process '%s' was deleted before it completed".formatted(request.recipient())));
			case HANDLER_LOST ->
				document.withHeader(document.header().toExpectedFailure(WorkflowHeader.Result.unknown(NO_REPLY)));
			default -> null;
		};
	}

	/**
	 * Report a timeout or an overdue handler, after which the reply may still arrive.
	 */
	private RequestResolution keepOpen(StoredRequest request, MessageDocument document, Instant now) {
		List<MessageDocument> outcomes = new ArrayList<>();
		Instant deadline = request.deadline();
		if (deadline != null && hasTimedOut(request, now)) {
			outcomes.add(document.toOutcome(WorkflowHeader.Kind.TIMEOUT,
					WorkflowHeader.Result.unknown("No reply within " + Duration.between(request.sentAt(), deadline))));
			deadline = null;
		}
		if (request.status() == Status.CHECKPOINTED) {
			WorkflowHeader.Result overdue = WorkflowHeader.Result.unknown(NO_REPLY);
			// A handler that hangs blocks the watchdog, so the requester is told as well,
			// unless it has a timeout of its own or its reply may take any time
			if (!document.header().expected().timeout() && !document.untilComplete()) {
				outcomes.add(document.toOutcome(WorkflowHeader.Kind.MISSING, overdue));
			}
			outcomes.add(document.withHeader(document.header().toWatchdog(overdue)));
		}
		return new RequestResolution(request.status(), deadline, null,
				outcomes.stream().map(this.messages::create).toList());
	}

}
