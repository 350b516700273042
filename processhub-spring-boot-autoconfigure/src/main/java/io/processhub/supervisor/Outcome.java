/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.supervisor;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

import io.processhub.MessageHandlerException;
import io.processhub.MessageSerializationException;
import io.processhub.ProcessHubException;
import io.processhub.logging.ErrorText;
import io.processhub.logging.SafeLog;
import io.processhub.supervisor.Outcome.Kind;

/**
 * The result of handling a message.
 *
 * @param kind the kind of result
 * @param envelope the message
 * @param value the return value of the handler, or the {@link CompletionStage} that will
 * provide it
 * @param error the exception from the handler, or the reason why no handler was invoked
 * @param reply the serialized reply, or {@code null} if it has not been serialized
 */
record Outcome(Kind kind, Envelope envelope, @Nullable Object value, @Nullable Throwable error,
		@Nullable PreparedReply reply) {

	private Outcome(Kind kind, Envelope envelope, @Nullable Object value, @Nullable Throwable error) {
		this(kind, envelope, value, error, null);
	}

	static Outcome handled(Envelope envelope, @Nullable Object value) {
		if (!(value instanceof CompletionStage<?>)) {
			return new Outcome(Kind.HANDLED, envelope, value, null);
		}
		try {
			// The stage that minimalCompletionStage() returns is a CompletableFuture too,
			// but its isDone() throws UnsupportedOperationException, which is caught
			// below
			if (!(value instanceof CompletableFuture<?> future && future.isDone())) {
				return new Outcome(Kind.PENDING, envelope, value, null);
			}
			return new Outcome(Kind.HANDLED, envelope, future.join(), null);
		}
		catch (UnsupportedOperationException ex) {
			return new Outcome(Kind.PENDING, envelope, value, null);
		}
		catch (CompletionException | CancellationException ex) {
			return completed(envelope, null, ex);
		}
	}

	/**
	 * Return the outcome of a reactive or suspending handler that has not ended yet.
	 */
	static Outcome suspended(Envelope envelope, HandlerContinuations continuations) {
		return new Outcome(Kind.PENDING, envelope, continuations, null);
	}

	static Outcome completed(Envelope envelope, @Nullable Object value, @Nullable Throwable error) {
		if (error == null) {
			return new Outcome(Kind.HANDLED, envelope, value, null);
		}
		Throwable cause = (error instanceof CompletionException) ? error.getCause() : null;
		return failed(envelope, (cause != null) ? cause : error);
	}

	static Outcome failed(Envelope envelope, Throwable error) {
		return new Outcome(Kind.FAILED, envelope, null, error);
	}

	/**
	 * Return an outcome for which no reply is sent and nothing is logged.
	 */
	static Outcome dropped(Envelope envelope) {
		return new Outcome(Kind.DROPPED, envelope, null, null);
	}

	/**
	 * Return the outcome of a message for which no handler can be invoked. An error that
	 * is not a hub exception is reported as a deserialization failure.
	 */
	static Outcome undeliverable(SupervisorContext context, String processId, Envelope envelope, Throwable error) {
		Throwable typed = error;
		if (!(error instanceof ProcessHubException)) {
			typed = new MessageSerializationException(context.hub, processId,
					context.describe(processId, "a message cannot be deserialized: " + ErrorText.of(error)), error);
		}
		return new Outcome(Kind.UNDELIVERABLE, envelope, null, typed);
	}

	/**
	 * Return whether a handler was called, which may have changed the state.
	 */
	boolean isFromHandler() {
		return this.kind == Kind.HANDLED || this.kind == Kind.FAILED;
	}

	/**
	 * Return this outcome with its reply already serialized, so that later messages
	 * cannot change the reply. Called by the thread that has the turn.
	 */
	Outcome withPreparedReply() {
		if (!isFromHandler() || !this.envelope.isCall()) {
			return this;
		}
		PreparedReply prepared;
		try {
			prepared = this.envelope.prepareReply(this.value, this.error);
		}
		catch (Throwable ex) {
			// Ignore the failure here, because it recurs and is reported when the reply
			// is sent
			return this;
		}
		return (prepared != null) ? new Outcome(this.kind, this.envelope, this.value, this.error, prepared) : this;
	}

	/**
	 * Report this outcome to the caller or to the durable delivery. An undeliverable
	 * one-way message is logged instead.
	 */
	void report(SupervisorContext context, String processId) {
		if (this.kind == Kind.DROPPED) {
			return;
		}
		try {
			if (this.envelope instanceof DurableDelivery delivery) {
				delivery.handled(this.error);
			}
			else if (this.reply != null) {
				this.reply.sendAction().run();
			}
			else if (this.envelope.isCall()) {
				if (this.error != null) {
					this.envelope.fail(this.error);
				}
				else {
					this.envelope.reply(this.value);
				}
			}
			else if (this.kind == Kind.UNDELIVERABLE && this.error != null) {
				// Log a missing handler without a stack trace, because the text is
				// sufficient
				Throwable shown = (this.error instanceof MessageHandlerException) ? null : this.error;
				String text = ((this.envelope instanceof ReminderTick) ? "A reminder cannot be delivered. "
						: "A message was dropped. ") + ErrorText.message(this.error);
				context.dropped.warn(() -> text, shown);
			}
		}
		catch (Throwable ex) {
			SafeLog.warn(SupervisorContext.logger,
					context.describe(processId, "a reply or a message could not be sent"), ex);
		}
	}

	/**
	 * The kind of result.
	 */
	enum Kind {

		/**
		 * The handler returned.
		 */
		HANDLED,

		/**
		 * The handler threw.
		 */
		FAILED,

		/**
		 * The handler returned a stage that has not completed, or is suspended.
		 */
		PENDING,

		/**
		 * No handler was called, and the error is reported.
		 */
		UNDELIVERABLE,

		/**
		 * There is nothing to report now, because the message was skipped or its reply is
		 * held back until the state has been persisted.
		 */
		DROPPED

	}

}
