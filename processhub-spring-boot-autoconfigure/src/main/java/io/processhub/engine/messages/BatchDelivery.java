/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

import org.jspecify.annotations.Nullable;

import io.processhub.engine.protocol.FailureCode;
import io.processhub.store.RunRecord;
import io.processhub.store.StoredMessage;
import io.processhub.supervisor.DurableDelivery;
import io.processhub.supervisor.Recipient;

/**
 * Delivers one batch of durable messages to a process.
 * <p>
 * If the batch may have been running during a crash, the start of its last message is
 * recorded, because that record remains whichever message crashes the node. While any
 * message of a batch has a record, only the first is delivered, with a record of its own.
 * Messages wait outside the mailbox, so the process still handles calls.
 */
final class BatchDelivery {

	static final int MAX_MESSAGES = 64;

	private final Queue<DurableDelivery> deliveries = new ConcurrentLinkedQueue<>();

	private final String processId;

	private final Recipient recipient;

	private final WorkflowMessages messages;

	private final MessageResults results;

	private final LostRuns lostRuns;

	private volatile @Nullable RecordedRun run;

	BatchDelivery(String processId, Recipient recipient, WorkflowMessages messages, MessageResults results,
			LostRuns lostRuns) {
		this.processId = processId;
		this.recipient = recipient;
		this.messages = messages;
		this.results = results;
		this.lostRuns = lostRuns;
	}

	/**
	 * Deliver the batch.
	 * @param onTruncated called if only the first message is delivered
	 * @return a stage of whether the results of all delivered messages have been stored
	 */
	CompletionStage<Boolean> deliver(List<StoredMessage> batch, Runnable onTruncated) {
		if (batch.isEmpty()
				|| !this.lostRuns.mayHaveRun(this.processId, batch.get(0).id(), MAX_MESSAGES, Duration.ZERO)) {
			CompletionStage<Boolean> stored = prepare(batch);
			offer(true);
			return stored;
		}
		List<Long> ids = batch.stream().map(StoredMessage::id).toList();
		ids.forEach(this.messages.deletions()::track);
		return this.lostRuns.records.read(ids).thenComposeAsync((records) -> {
			if (records.size() < batch.size()) {
				// A message has been deleted, or handled on another node
				return CompletableFuture.completedStage(false);
			}
			if (batch.size() > 1 && records.values().stream().anyMatch((record) -> record.starts() > 0)) {
				onTruncated.run();
				return deliverRecorded(List.of(batch.get(0)), records);
			}
			return deliverRecorded(batch, records);
		}, this.lostRuns.context.background())
			.whenComplete((stored, failure) -> ids.forEach(this.messages.deletions()::untrack));
	}

	private CompletionStage<Boolean> deliverRecorded(List<StoredMessage> batch, Map<Long, RunRecord> records) {
		long last = batch.getLast().id();
		CompletableFuture<Boolean> finished = new CompletableFuture<>();
		RecordedRun recorded = new RecordedRun(this.lostRuns, batch.getLast(), LostRuns.MAX_RUNS, finished);
		this.run = recorded;
		CompletionStage<Boolean> stored = prepare(batch);
		recorded.begin(Objects.requireNonNull(records.get(last)), false).whenCompleteAsync((admitted, failure) -> {
			if (failure != null && FailureCode.unwrap(failure) instanceof LostRunsException lost) {
				this.deliveries.element().reject(lost);
			}
			else {
				offer(failure == null && admitted);
			}
		}, this.lostRuns.context.background());
		return stored.thenCompose((all) -> {
			if (!all) {
				return recorded.cancel().thenApply((reverted) -> false);
			}
			this.lostRuns.countSelected(this.processId, batch.size());
			return CompletableFuture.completedStage(true);
		}).whenComplete((all, failure) -> finished.complete(failure == null && all));
	}

	private CompletionStage<Boolean> prepare(List<StoredMessage> batch) {
		List<CompletableFuture<Boolean>> stored = new ArrayList<>();
		ReceivedMessage previous = null;
		for (StoredMessage message : batch) {
			ReceivedMessage received = new ReceivedMessage(this.messages, this.processId, this.recipient.storeEpoch(),
					message, this.recipient.type().handlers());
			if (previous != null) {
				received.follow(previous);
			}
			previous = received;
			DurableDelivery delivery = new DurableDelivery(this.recipient, received);
			this.deliveries.add(delivery);
			stored.add(this.results.record(received, delivery.result()).toCompletableFuture());
		}
		return CompletableFuture.allOf(stored.toArray(CompletableFuture[]::new))
			.thenApply((all) -> stored.stream().allMatch(CompletableFuture::join));
	}

	private void offer(boolean admitted) {
		boolean accepted = admitted;
		for (DurableDelivery delivery : this.deliveries) {
			// Once a message is rejected, reject the rest too, to preserve the order
			accepted = accepted && this.recipient.offer(delivery);
			if (!accepted) {
				delivery.leaveInStore();
			}
		}
	}

	/**
	 * Cancel the deliveries if the process has terminated on this node, because its
	 * handler may never return. The messages stay in the store and are read again.
	 */
	void cancelIfGone() {
		if (this.recipient.isGone()) {
			this.deliveries.forEach(DurableDelivery::leaveInStore);
		}
	}

	void cancelRecord() {
		RecordedRun recorded = this.run;
		if (recorded != null) {
			recorded.cancel();
		}
	}

}
