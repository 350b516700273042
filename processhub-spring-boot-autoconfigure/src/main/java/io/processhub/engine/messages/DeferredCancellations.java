/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import io.processhub.store.MessageTransaction;
import io.processhub.store.NewMessage;

/**
 * The cancellations of {@code STORE} and atomic processes that are committed only after
 * their handlers. A transaction in which such a process reuses the key commits earlier,
 * and therefore carries out the cancellation itself. The new message would otherwise be
 * ignored as a duplicate, or be cancelled instead of the old one. Thread-safe.
 */
final class DeferredCancellations {

	private final Map<SenderKey, Cancellation> cancellations = new ConcurrentHashMap<>();

	/**
	 * Record a cancellation.
	 * @param ended completes when the cancellation has been committed or discarded
	 * @param carriedOut is completed if a transaction has committed the cancellation
	 */
	void add(String sender, String key, CompletionStage<?> ended, CompletableFuture<Void> carriedOut) {
		register(new SenderKey(sender, key), new Cancellation(ended, carriedOut));
	}

	private void register(SenderKey key, Cancellation cancellation) {
		this.cancellations.put(key, cancellation);
		cancellation.ended().whenComplete((result, failure) -> this.cancellations.remove(key, cancellation));
	}

	/**
	 * Record that a process has reused a key outside a transaction. That message already
	 * follows the cancellation, and must not be cancelled by a later transaction.
	 */
	void onKeyReused(String sender, @Nullable String key) {
		if (key != null) {
			this.cancellations.remove(new SenderKey(sender, key));
		}
	}

	/**
	 * Add a message to a transaction, after the deferred cancellation of its key, if any.
	 * @param sender the process whose handler sends the message, if any
	 * @return the result of {@link MessageTransaction#add}
	 */
	CompletionStage<Boolean> send(MessageTransaction transaction, String hub, @Nullable String sender,
			NewMessage message) {
		String key = message.key();
		if (sender == null || key == null) {
			return transaction.add(hub, message);
		}
		SenderKey senderKey = new SenderKey(sender, key);
		Cancellation earlier = this.cancellations.get(senderKey);
		if (earlier == null) {
			return transaction.add(hub, message);
		}
		transaction.cancel(hub, key);
		CompletionStage<Boolean> committed = transaction.add(hub, message);
		this.cancellations.remove(senderKey, earlier);
		return committed.whenComplete((done, failure) -> {
			if (failure == null && done) {
				earlier.carriedOut().complete(null);
			}
			else {
				register(senderKey, earlier);
			}
		});
	}

	private record SenderKey(String sender, String key) {
	}

	private record Cancellation(CompletionStage<?> ended, CompletableFuture<Void> carriedOut) {
	}

}
