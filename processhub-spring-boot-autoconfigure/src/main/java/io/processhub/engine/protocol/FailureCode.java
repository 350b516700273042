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
import io.processhub.MailboxFullException;
import io.processhub.MessageHandlerException;
import io.processhub.MessageSerializationException;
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
 * The codes by which nodes report failures to each other. A failure is sent as its code
 * and text, never as a serialized exception.
 *
 * @since 0.1.0
 */
public enum FailureCode {

	/** The handler threw. */
	HANDLER(ProcessHubException.class),

	/** No such process. */
	NOT_FOUND(ProcessNotFoundException.class),

	/** The process cannot be reached. */
	UNAVAILABLE(ProcessUnavailableException.class),

	/** The mailbox is full. */
	MAILBOX_FULL(MailboxFullException.class),

	/** No handler for the message. */
	NO_HANDLER(MessageHandlerException.class),

	/** Not serializable. */
	SERIALIZATION(MessageSerializationException.class),

	/** No answer in time. */
	TIMEOUT(CallTimeoutException.class),

	/** No quorum. */
	PARTITIONED(HubPartitionedException.class),

	/** The hub does not run. */
	NOT_RUNNING(HubNotRunningException.class);

	private static final FailureCode[] FAILURES = values();

	private static final int MAX_WRAPPERS = 50;

	private final Class<? extends ProcessHubException> type;

	FailureCode(Class<? extends ProcessHubException> type) {
		this.type = type;
	}

	/**
	 * Return the exception that a caller gets for a failure.
	 * @param hub the hub id
	 * @param processId the process id
	 * @param failure the failure
	 * @return a typed exception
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
		// An older node ignores the process, and takes it for the one that was called
		writer.writeByte(kind.ordinal()).writeString(text).writeOptionalString(failure.getProcessId());
		ValueRefusedException refusal = (kind == UNAVAILABLE || kind == SERIALIZATION)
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
	 * Write a failure, and after it the exception of the handler, if there is one that
	 * can be sent.
	 * @param failure the failure
	 * @param sending prepares the exception, or returns {@code null} if other nodes could
	 * not read it
	 * @param writer writes them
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
	 * Return a failure that was read, with the exception that was written after it. May
	 * run code of its class.
	 * @param known what is known without the exception
	 * @param called the id of the process that was called
	 * @param thrown what was sent
	 * @param codec deserializes it
	 * @return the failure with its cause, if this node can read that
	 */
	public static ProcessCallException withCause(ProcessCallException known, String called, byte[] thrown,
			PayloadCodec codec) {
		return new ProcessCallException(known.getHub(), called, known.getExceptionType(), ErrorText.message(known),
				SentException.read(thrown, codec, called));
	}

	/**
	 * Read a failure.
	 * @param hub the hub id
	 * @param called the id of the process that was called. The failure may be about
	 * another one, which the handler has called
	 * @param reader reads the failure
	 * @return the exception
	 */
	public static ProcessHubException read(String hub, String called, WireReader reader) {
		FailureCode kind = reader.readEnum(FAILURES);
		String text = reader.readString();
		if (kind == HANDLER) {
			return new ProcessCallException(hub, called, reader.readString(), text, null);
		}
		String processId = (reader.remaining() > 0) ? reader.readOptionalString() : called;
		return switch (kind) {
			case HANDLER -> throw new WireException("This has been read");
			case NOT_FOUND -> new ProcessNotFoundException(hub, processId, text);
			case UNAVAILABLE -> new ProcessUnavailableException(hub, processId, text, readRefusal(reader));
			case MAILBOX_FULL -> new MailboxFullException(hub, processId, text);
			case NO_HANDLER -> new MessageHandlerException(hub, processId, text);
			case SERIALIZATION -> new MessageSerializationException(hub, processId, text, readRefusal(reader));
			case TIMEOUT -> new CallTimeoutException(hub, processId, text);
			case PARTITIONED -> new HubPartitionedException(hub, processId, text);
			case NOT_RUNNING -> new HubNotRunningException(hub, processId, text);
		};
	}

}
