/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

import io.processhub.CallTimeoutException;
import io.processhub.HubNotRunningException;
import io.processhub.HubPartitionedException;
import io.processhub.IdempotencyKeyMismatchException;
import io.processhub.MailboxFullException;
import io.processhub.MessageHandlerException;
import io.processhub.MessageSerializationException;
import io.processhub.NodeOverloadedException;
import io.processhub.NonTransientProcessException;
import io.processhub.ProcessCallException;
import io.processhub.ProcessHubException;
import io.processhub.ProcessNotFoundException;
import io.processhub.ProcessUnavailableException;
import io.processhub.cluster.PayloadCodec;
import io.processhub.logging.ErrorText;
import io.processhub.value.ValueRefusedException;
import io.processhub.wire.WireException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The codes with which nodes report failures to each other. An exception of the hub
 * itself is sent as a code and a message rather than in serialized form. Only an
 * exception thrown by a handler is also serialized, and appended to the code and message.
 */
public enum FailureCode {

	/** The handler threw an exception. */
	HANDLER(ProcessHubException.class),

	/** The process does not exist. */
	NOT_FOUND(ProcessNotFoundException.class),

	/** The process cannot be reached. */
	UNAVAILABLE(ProcessUnavailableException.class),

	/** The mailbox is full. */
	MAILBOX_FULL(MailboxFullException.class),

	/** The process has no handler for the message. */
	NO_HANDLER(MessageHandlerException.class),

	/** A value could not be serialized or deserialized. */
	SERIALIZATION(MessageSerializationException.class),

	/** The call timed out. */
	TIMEOUT(CallTimeoutException.class),

	/** The node has no quorum. */
	PARTITIONED(HubPartitionedException.class),

	/** The hub is not running. */
	NOT_RUNNING(HubNotRunningException.class),

	/** The idempotency key belongs to a different call. */
	KEY_MISMATCH(IdempotencyKeyMismatchException.class),

	/** The node has no memory left for the process. */
	OVERLOADED(NodeOverloadedException.class),

	/** A retry would fail in the same way. */
	NON_TRANSIENT(NonTransientProcessException.class);

	private static final FailureCode[] FAILURES = values();

	private static final int MAX_WRAPPERS = 50;

	private final Class<? extends ProcessHubException> type;

	FailureCode(Class<? extends ProcessHubException> type) {
		this.type = type;
	}

	/**
	 * Convert a failure into the exception that the caller receives. Anything other than
	 * a {@link ProcessHubException} is treated as thrown by the handler.
	 */
	public static ProcessHubException typed(String hub, String processId, Throwable failure) {
		Throwable cause = unwrap(failure);
		if (cause instanceof ProcessHubException typed) {
			return typed;
		}
		return new ProcessCallException(hub, processId, cause.getClass().getName(),
				"The handler of process '%s' in hub '%s' threw %s".formatted(processId, hub, ErrorText.of(cause)),
				cause);
	}

	public static Throwable unwrap(Throwable failure) {
		Throwable cause = failure;
		for (int i = 0; i < MAX_WRAPPERS
				&& (cause instanceof CompletionException || cause instanceof ExecutionException)
				&& cause.getCause() != null; i++) {
			cause = cause.getCause();
		}
		return cause;
	}

	public static void write(ProcessHubException failure, WireWriter writer) {
		FailureCode kind = UNAVAILABLE;
		for (FailureCode each : FAILURES) {
			if (each != HANDLER && each.type == failure.getClass()) {
				kind = each;
			}
		}
		String text = ErrorText.message(failure);
		if (failure instanceof ProcessCallException call) {
			writer.writeByte(HANDLER.ordinal()).writeString(text).writeString(call.getExceptionType());
			return;
		}
		writer.writeByte(kind.ordinal()).writeString(text).writeOptionalString(failure.getProcessId());
		ValueRefusedException refusal = (kind == UNAVAILABLE || kind == NON_TRANSIENT || kind == SERIALIZATION)
				? ValueRefusedException.find(failure) : null;
		if (refusal != null) {
			writer.writeString(refusal.getPath())
				.writeString(refusal.getTypeName())
				.writeString(refusal.getReason())
				.writeString(refusal.getRemedy());
		}
	}

	private static @Nullable ValueRefusedException readRefusal(WireReader reader) {
		return (reader.remaining() > 0) ? new ValueRefusedException(reader.readString(), reader.readString(),
				reader.readString(), reader.readString(), null) : null;
	}

	/**
	 * Write a failure, followed by the exception that the handler threw, if there is one
	 * and it can be sent.
	 * @param sending serializes the handler's exception, or returns {@code null} if other
	 * nodes could not read it
	 */
	public static void write(ProcessHubException failure, Function<Throwable, @Nullable SentException> sending,
			WireWriter writer) {
		write(failure, writer);
		Throwable thrown = (failure instanceof ProcessCallException) ? failure.getCause() : null;
		SentException sent = (thrown != null) ? sending.apply(thrown) : null;
		if (sent != null) {
			writer.writeBytes(sent.toBytes());
		}
	}

	/**
	 * Attach the handler's exception to a failure that was received. Deserializing the
	 * exception may run code of its class.
	 * @param known the failure as it was read, without a cause
	 * @param called the id of the process that was called
	 * @param thrown the serialized exception that followed the failure
	 * @return a copy of the failure, which has no cause if this node cannot deserialize
	 * the exception
	 */
	public static ProcessCallException withCause(ProcessCallException known, String called, byte[] thrown,
			PayloadCodec codec) {
		return new ProcessCallException(known.getHub(), called, known.getExceptionType(), ErrorText.message(known),
				SentException.read(thrown, codec, called));
	}

	/**
	 * Read a failure and return it as an exception.
	 * @param called the id of the process that was called. The failure may concern a
	 * different process, which the handler called in turn
	 */
	public static ProcessHubException read(String hub, String called, WireReader reader) {
		FailureCode kind = reader.readEnum(FAILURES);
		String text = reader.readString();
		if (kind == HANDLER) {
			return new ProcessCallException(hub, called, reader.readString(), text, null);
		}
		String processId = reader.readOptionalString();
		return switch (kind) {
			case HANDLER -> throw new WireException("A handler failure is not expected here");
			case NOT_FOUND -> new ProcessNotFoundException(hub, processId, text);
			case UNAVAILABLE -> new ProcessUnavailableException(hub, processId, text, readRefusal(reader));
			case NON_TRANSIENT -> new NonTransientProcessException(hub, processId, text, readRefusal(reader));
			case MAILBOX_FULL -> new MailboxFullException(hub, processId, text);
			case NO_HANDLER -> new MessageHandlerException(hub, processId, text);
			case SERIALIZATION -> new MessageSerializationException(hub, processId, text, readRefusal(reader));
			case TIMEOUT -> new CallTimeoutException(hub, processId, text);
			case PARTITIONED -> new HubPartitionedException(hub, processId, text);
			case NOT_RUNNING -> new HubNotRunningException(hub, processId, text);
			case KEY_MISMATCH -> new IdempotencyKeyMismatchException(hub, processId, text);
			case OVERLOADED -> new NodeOverloadedException(hub, processId, text);
		};
	}

}
