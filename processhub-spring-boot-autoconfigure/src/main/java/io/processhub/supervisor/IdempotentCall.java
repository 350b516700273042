/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageHandlerException;
import io.processhub.ProcessHubException;
import io.processhub.logging.ErrorText;
import io.processhub.state.PendingMessage;
import io.processhub.store.NewMessage;
import io.processhub.supervisor.handler.MessageHandler;
import io.processhub.supervisor.handler.MethodInvocation;
import io.processhub.supervisor.handler.ReactiveTypes;
import io.processhub.supervisor.persistence.Savepoint;
import io.processhub.supervisor.persistence.StoreCommits;

/**
 * A call with an idempotency key. Every snapshot that has changes of the call is
 * committed together with the key, and with as much of the reply as is known by then. A
 * final reply that differs replaces the stored one before the caller receives it.
 */
final class IdempotentCall {

	private final Instance instance;

	private final StoreCommits commits;

	private final ReplyEntry entry;

	private final boolean readOnly;

	/**
	 * The versions of the entry that this call has added to a commit, oldest first.
	 */
	private final Deque<PendingMessage> included = new ArrayDeque<>(1);

	private @Nullable Savepoint savepoint;

	private volatile byte[] body = {};

	private volatile boolean hasSent;

	private IdempotentCall(Instance instance, StoreCommits commits, ReplyEntry entry, boolean readOnly) {
		this.instance = instance;
		this.commits = commits;
		this.entry = entry;
		this.readOnly = readOnly;
	}

	static IdempotentCall of(Instance instance, String key, Object message, MessageHandler handler) {
		Cell cell = instance.cell();
		StoreCommits commits = cell.persistence().storeCommits();
		if (commits == null || instance.isRunnable() || !cell.stateWriter().isAvailable()) {
			throw new MessageHandlerException(cell.context.hub, cell.id, cell.context.describe(cell.id,
					"an idempotency key is committed with the state, so the process must be durable = STORE and must not be a HubRunnable"));
		}
		return new IdempotentCall(instance, commits,
				cell.context.listener.replyEntry(cell.id, key, message, handler.method()), handler.isReadOnly());
	}

	/**
	 * Look up the body that an earlier call has stored under the key.
	 * @return the completed lookup, or {@code null} if the call has to wait in the
	 * mailbox
	 */
	@Nullable CompletableFuture<Optional<byte[]>> lookUp(Envelope envelope) {
		return this.commits.replies().find(envelope.callId(), this.entry.storeKey(), this.entry::read);
	}

	/**
	 * Return the outcome that follows from a lookup, or {@code null} if the handler has
	 * to run.
	 */
	@Nullable Outcome replay(Envelope envelope, CompletableFuture<Optional<byte[]>> lookup) {
		Cell cell = this.instance.cell();
		try {
			Optional<byte[]> stored = lookup.join();
			if (stored.isPresent()) {
				return decode(envelope, stored.get());
			}
			// Take the fingerprint before the handler can change its arguments
			this.body = this.entry.encodeUnfinished();
			return null;
		}
		catch (CompletionException ex) {
			return Outcome.undeliverable(cell.context, cell.id, envelope,
					cell.context.persistence.unavailable(cell.id,
							"the idempotency key cannot be looked up, so retry the call with the same key: "
									+ ErrorText.rootMessage(ex),
							ex.getCause()));
		}
		catch (Throwable ex) {
			return Outcome.undeliverable(cell.context, cell.id, envelope, ex);
		}
	}

	private Outcome decode(Envelope envelope, byte[] stored) {
		try {
			return Outcome.completed(envelope, this.entry.decode(stored), null);
		}
		catch (ProcessHubException ex) {
			return Outcome.failed(envelope, ex);
		}
	}

	/**
	 * Pass a {@linkplain #replay replayed} outcome through the method security of the
	 * handler, because the caller need not be the one who made the first call.
	 */
	@Nullable Object authorize(Outcome earlier, MessageHandler handler, Object message) throws Throwable {
		Supplier<@Nullable Object> reply = () -> {
			if (earlier.error() instanceof ProcessHubException failure) {
				throw failure;
			}
			return earlier.value();
		};
		Method method = handler.method().method();
		if (method == null) {
			return reply.get();
		}
		@Nullable Object[] given = (message instanceof MethodInvocation invocation) ? invocation.arguments()
				: new Object[] { message, this.instance };
		@Nullable Object[] arguments = new Object[method.getParameterCount()];
		System.arraycopy(given, 0, arguments, 0, ReactiveTypes.parameterTypes(method).length);
		return this.instance.cell()
			.type()
			.factory()
			.authorize(this.instance.requiredTarget(), method, arguments, reply);
	}

	void begin(Savepoint savepoint) {
		this.savepoint = savepoint;
	}

	void setHasSent(boolean hasSent) {
		this.hasSent = hasSent;
	}

	void setResult(@Nullable Object value, @Nullable Throwable error) {
		this.body = this.entry.encode(value, error);
	}

	/**
	 * Commit the entry with the next snapshot, unless it is up to date. Thread-safe.
	 */
	synchronized void includeInCommit() {
		NewMessage last = lastIncluded();
		if (last == null || !Arrays.equals(last.body(), this.body)) {
			this.included
				.add(this.commits.include(new PendingMessage(this.entry.toChange(this.body, last != null), false)));
		}
	}

	/**
	 * Return the last version of the entry that has not been rolled back.
	 */
	private synchronized @Nullable NewMessage lastIncluded() {
		this.included.removeIf((version) -> !version.committed().getNow(true));
		return this.included.isEmpty() ? null : (NewMessage) this.included.getLast().change();
	}

	/**
	 * Store the final reply. A call that has failed or was rolled back uses up its key
	 * only if it leaves changes behind, which a repetition must not apply again.
	 */
	void end(@Nullable Throwable error, boolean rolledBack) {
		if (this.instance.crash() != null) {
			return;
		}
		// A fallback may have made changes after a rollback, and then returned normally
		boolean applied = (error != null) ? !rolledBack && hasChanges() : !rolledBack || hasChanges();
		if (applied || lastIncluded() != null) {
			if (error != null) {
				setResult(null, error);
			}
			includeInCommit();
		}
	}

	private boolean hasChanges() {
		try {
			return this.hasSent || Objects.requireNonNull(this.savepoint)
				.differsFrom(this.readOnly ? null : this.instance.captureState());
		}
		catch (RuntimeException ex) {
			// The state could be serialized before the handler
			return true;
		}
	}

}
