/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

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

	/**
	 * The last deferred write of each key.
	 */
	private final Map<SenderKey, Write> writes = new ConcurrentHashMap<>();

	/**
	 * Record a cancellation.
	 * @param ended completes when the cancellation has been committed or discarded
	 * @param skipped receives {@code true} when a transaction carries out the
	 * cancellation instead, and {@code false} if that transaction is not known to have
	 * committed
	 */
	void onCancellation(String sender, String key, CompletionStage<?> ended, Consumer<Boolean> skipped) {
		append(new SenderKey(sender, key), new Write(Kind.CANCELLATION, ended, skipped));
	}

	/**
	 * Record a held message that a later cancellation would delete, so that a transaction
	 * skips both.
	 */
	void onDelayedMessage(String sender, String key, CompletionStage<?> ended, Consumer<Boolean> skipped) {
		append(new SenderKey(sender, key), new Write(Kind.DELAYED_MESSAGE, ended, skipped));
	}

	/**
	 * Record a held message whose effect a later cancellation does not undo. A
	 * transaction then cannot carry out the deferred writes of the key.
	 */
	void onOtherMessage(String sender, String key, CompletionStage<?> ended) {
		append(new SenderKey(sender, key), new Write(Kind.OTHER_MESSAGE, ended, (skip) -> {
		}));
	}

	/**
	 * Record that a {@code STORE} process has reused a key outside a transaction. That
	 * message already follows the cancellation, and must not be cancelled by a later
	 * transaction.
	 */
	void onKeyReused(String sender, @Nullable String key) {
		if (key != null) {
			this.writes.remove(new SenderKey(sender, key));
		}
	}

	private void append(SenderKey key, Write write) {
		Write earlier = this.writes.get(key);
		register(key, (earlier != null) ? write.after(earlier) : write);
	}

	private void register(SenderKey key, Write write) {
		this.writes.put(key, write);
		write.ended().whenComplete((result, failure) -> this.writes.remove(key, write));
	}

	/**
	 * Add a message to a transaction, after the deferred cancellation of its key, if any.
	 * @param sender the process whose handler sends the message, if any
	 * @return the result of {@link MessageTransaction#add}
	 * @throws IllegalStateException if the transaction cannot carry out a deferred
	 * cancellation, which would then delete the message
	 */
	CompletionStage<Boolean> send(MessageTransaction transaction, String hub, @Nullable String sender,
			NewMessage message) {
		String key = message.key();
		if (sender == null || key == null) {
			return transaction.add(hub, message);
		}
		SenderKey senderKey = new SenderKey(sender, key);
		Write earlier = this.writes.get(senderKey);
		if (earlier != null && earlier.kind() == Kind.BLOCKED_CANCELLATION) {
			throw new IllegalStateException(
					("The message with the key '%s' cannot be sent in a transaction, because the "
							+ "handler of process '%s' has sent an undelayed message with that key and cancelled the key, both "
							+ "outside a transaction. That cancellation is committed after the handler, and would delete this "
							+ "message. Use another key, or run all three steps in one transaction")
						.formatted(key, sender));
		}
		if (earlier == null || earlier.kind() != Kind.CANCELLATION) {
			return transaction.add(hub, message);
		}
		transaction.cancel(hub, key);
		CompletionStage<Boolean> committed = transaction.add(hub, message);
		this.writes.remove(senderKey, earlier);
		earlier.skipped().accept(true);
		AtomicBoolean undone = new AtomicBoolean();
		Runnable deferAgain = () -> {
			if (undone.compareAndSet(false, true)) {
				earlier.skipped().accept(false);
				register(senderKey, earlier);
			}
		};
		transaction.onSavepointRollback(deferAgain);
		return committed.whenComplete((done, failure) -> {
			if (failure != null || !done) {
				deferAgain.run();
			}
		});
	}

	private enum Kind {

		CANCELLATION, DELAYED_MESSAGE, OTHER_MESSAGE,

		/**
		 * A cancellation that has to follow an {@link #OTHER_MESSAGE}.
		 */
		BLOCKED_CANCELLATION;

		/**
		 * Return the kind of a sequence of writes that ends with a write of this kind.
		 */
		Kind after(Kind earlier) {
			return switch (earlier) {
				case CANCELLATION, DELAYED_MESSAGE -> this;
				case OTHER_MESSAGE -> (this == CANCELLATION) ? BLOCKED_CANCELLATION : earlier;
				case BLOCKED_CANCELLATION -> earlier;
			};
		}

	}

	private record SenderKey(String sender, String key) {
	}

	private record Write(Kind kind, CompletionStage<?> ended, Consumer<Boolean> skipped) {

		Write after(Write earlier) {
			return new Write(this.kind.after(earlier.kind), this.ended, earlier.skipped.andThen(this.skipped));
		}

	}

}
