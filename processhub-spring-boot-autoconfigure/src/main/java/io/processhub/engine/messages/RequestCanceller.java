/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.database.RequestKind;
import io.processhub.engine.support.CoalescingTask;
import io.processhub.engine.support.HubContext;
import io.processhub.store.MessageStore.Slice;
import io.processhub.store.NewMessage;
import io.processhub.store.RequestCancellation;
import io.processhub.store.RequestKeys;
import io.processhub.store.StoredMessage;

/**
 * Applies committed {@linkplain RequestCancellation cancellations}: replaces their
 * requests with outcomes, and ends the running attempts. Several nodes may do so at once.
 * After a failure or a lock, the {@link MessagePoller} triggers the next run.
 */
final class RequestCanceller {

	private static final int BATCH = 64;

	private final CoalescingTask task;

	private final WorkflowMessages messages;

	private final MessageTable table;

	/**
	 * The id after which the next batch begins, so that locked requests do not hold up
	 * later cancellations.
	 */
	private volatile long cursor;

	RequestCanceller(HubContext context, WorkflowMessages messages, MessageTable table) {
		this.messages = messages;
		this.table = table;
		this.task = new CoalescingTask(context.background(), "Cancelling requests", this::applyNext);
	}

	/**
	 * Apply the waiting cancellations.
	 * @return a stage that completes normally after the first batch
	 */
	CompletionStage<Void> trigger() {
		return this.task.trigger();
	}

	private CompletionStage<?> applyNext() {
		return this.table.query(RequestKind.CONDITIONAL_WRITE, (store, hub) -> {
			Slice<StoredMessage> waiting = this.table.store()
				.readAfter(hub, RequestCancellation.RECIPIENT, this.cursor, BATCH);
			List<RequestCancellation> batch = waiting.items()
				.stream()
				.map((message) -> RequestCancellation.of(message.id(), message.body()))
				.toList();
			if (!batch.isEmpty() && apply(hub, batch)) {
				return true;
			}
			this.cursor = (waiting.more() && !batch.isEmpty()) ? batch.getLast().id() : 0;
			return this.cursor != 0;
		}).thenAccept((more) -> {
			if (more && !this.table.isClosed()) {
				trigger();
			}
		});
	}

	/**
	 * Cancel a request whose deadline has passed, without waiting for its timeout to be
	 * released.
	 */
	CompletionStage<?> expire(String requestKey) {
		return this.table.query(RequestKind.CONDITIONAL_WRITE,
				(store, hub) -> apply(hub, List.of(new RequestCancellation(Long.MAX_VALUE, requestKey))));
	}

	/**
	 * Cancel some of the covered requests, and return whether there were any. Blocks.
	 */
	private boolean apply(String hub, List<RequestCancellation> cancellations) {
		List<NewMessage> outcomes = new ArrayList<>();
		Set<Long> cancelled = this.table.store().cancelRequests(hub, cancellations, (cancellation, request) -> {
			Optional<NewMessage> outcome = this.table.serializer()
				.tryParse(request.body())
				.map((document) -> outcomeOf(cancellation, document,
						RequestKeys.hasBegun(Objects.requireNonNull(request.key()))));
			outcome.ifPresent(outcomes::add);
			return outcome;
		});
		this.messages.deletions().announce(cancelled);
		outcomes.forEach(this.messages::onCommitted);
		return !cancelled.isEmpty();
	}

	private @Nullable NewMessage outcomeOf(RequestCancellation cancellation, MessageDocument request, boolean begun) {
		WorkflowHeader header = request.header();
		if (cancellation.keyPrefix().equals(RequestKeys.prefixOf(Objects.requireNonNull(header.requester())))) {
			// The requester has been deleted, so an outcome only serves to delete the
			// timeout
			return header.expected().timeout()
					? this.messages.createOutcome(request.toOutcome(WorkflowHeader.Kind.CLOSE, null), false) : null;
		}
		String reason = cancellation.keyPrefix().endsWith(header.requestId())
				? "The request was cancelled by its timeout" : "The request was cancelled";
		return this.messages.createOutcome(request.toCancellation(reason, begun), begun);
	}

}
