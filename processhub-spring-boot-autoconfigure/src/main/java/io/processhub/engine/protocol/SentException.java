/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.protocol;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import org.springframework.core.ConfigurableObjectInputStream;

import io.processhub.cluster.PayloadCodec;
import io.processhub.logging.ErrorText;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The serialized form of an exception that a handler threw, for a caller on another node.
 * The stack trace is dropped, and the cause is reduced to its text. The class and the
 * fields of the exception are subject to the serialization rules for messages. If these
 * rules reject the exception, the caller receives only its text.
 *
 * @param exception the serialized exception
 * @param cause the text of its cause, or {@code null} if there is none
 * @param node the name of the node on which the handler ran
 * @param fields the fields that Java serialization cannot handle, serialized separately
 * by name
 */
public record SentException(byte[] exception, @Nullable String cause, String node, byte[] fields) {

	private static final int MAX_SIZE = 1024 * 1024;

	/**
	 * Serialize an exception for sending.
	 * @param node the name of this node
	 * @return the serialized form, or {@code null} if the exception cannot be serialized
	 * or is too large
	 */
	public static @Nullable SentException of(Throwable thrown, PayloadCodec codec, String node) {
		try {
			// Replace a NullPointerException with a copy that stores its message. The JVM
			// computes that message lazily, so serialization would lose it
			Throwable known = (thrown.getClass() == NullPointerException.class)
					? new NullPointerException(thrown.getMessage()) : thrown;
			// Add the exception's class to the codec's allow list for sending. The
			// receiver checks the class against its own allow list
			PayloadCodec accepting = codec.withExceptions(List.of(known.getClass()));
			ExceptionFields fields = ExceptionFields.of(known, codec, false);
			byte[] exception;
			try {
				exception = accepting.encode(strippedCopy(known, fields));
			}
			catch (IOException | RuntimeException ex) {
				fields = ExceptionFields.of(known, codec, true);
				exception = accepting.encode(strippedCopy(known, fields));
			}
			byte[] others = codec.encode(fields.serialized());
			Throwable cause = thrown.getCause();
			return (exception.length + others.length <= MAX_SIZE)
					? new SentException(exception, (cause != null) ? ErrorText.of(cause) : null, node, others) : null;
		}
		catch (Exception | LinkageError | StackOverflowError ex) {
			return null;
		}
	}

	/**
	 * Return a copy of an exception without its stack trace, cause, suppressed exceptions
	 * and separately sent fields.
	 */
	private static Object strippedCopy(Throwable thrown, ExceptionFields fields)
			throws IOException, ClassNotFoundException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (StrippingStream stream = new StrippingStream(bytes, thrown, fields)) {
			stream.writeObject(thrown);
		}
		Object copy = new ConfigurableObjectInputStream(new ByteArrayInputStream(bytes.toByteArray()),
				thrown.getClass().getClassLoader())
			.readObject();
		fields.prepare(thrown, copy);
		return copy;
	}

	public byte[] toBytes() {
		return new WireWriter(this.exception.length + 64).writeBytes(this.exception)
			.writeOptionalString(this.cause)
			.writeString(this.node)
			.writeBytes(this.fields)
			.toByteArray();
	}

	/**
	 * Deserialize an exception for the caller. This may run code of the exception's
	 * class.
	 * @return the exception, or {@code null} if this node cannot deserialize it
	 */
	public static @Nullable Throwable read(byte[] bytes, PayloadCodec codec, String processId) {
		try {
			WireReader reader = new WireReader(bytes);
			Object exception = codec.decode(reader.readBytes());
			String cause = reader.readOptionalString();
			String node = reader.readString();
			if (!(exception instanceof Throwable thrown)) {
				return null;
			}
			thrown.setStackTrace(stack(node, processId));
			if (reader.remaining() > 0) {
				ExceptionFields.set(thrown, reader.readBytes(), codec);
			}
			if (cause != null) {
				initCause(thrown, cause);
			}
			return thrown;
		}
		catch (RuntimeException | LinkageError | StackOverflowError ex) {
			return null;
		}
	}

	private static void initCause(Throwable thrown, String cause) {
		try {
			thrown.initCause(new SentCause(cause));
		}
		catch (IllegalStateException ex) {
			// Attach the cause as a suppressed exception, because this exception does not
			// allow its cause to be set, for example if it keeps the cause in its own
			// field
			thrown.addSuppressed(new SentCause(cause));
		}
	}

	/**
	 * Return the current stack trace, with a synthetic top frame that names the node and
	 * the process of the handler.
	 */
	private static StackTraceElement[] stack(String node, String processId) {
		StackTraceElement[] here = new Throwable().getStackTrace();
		StackTraceElement[] stack = new StackTraceElement[here.length + 1];
		System.arraycopy(here, 0, stack, 1, here.length);
		stack[0] = new StackTraceElement(node, processId, "process on another node", -1);
		return stack;
	}

	/**
	 * Writes an exception without its stack trace, cause, suppressed exceptions and
	 * values that are not serializable.
	 */
	private static final class StrippingStream extends ObjectOutputStream {

		private final Throwable thrown;

		private final ExceptionFields fields;

		StrippingStream(OutputStream out, Throwable thrown, ExceptionFields fields) throws IOException {
			super(out);
			this.fields = fields;
			this.thrown = thrown;
			enableReplaceObject(true);
		}

		@Override
		protected @Nullable Object replaceObject(Object value) {
			if (this.fields.contains(value)) {
				return null;
			}
			if (value instanceof StackTraceElement[]) {
				return new StackTraceElement[0];
			}
			if (value instanceof List<?> list && !list.isEmpty() && list.get(0) instanceof Throwable) {
				return new ArrayList<>();
			}
			if (!(value instanceof Throwable) && !ExceptionFields.isSerializable(value)) {
				// Drop a value that Java serialization cannot handle. An example is the
				// replacement object that a collection writes for itself, when that
				// collection is sent separately in ExceptionFields
				return null;
			}
			if (!(value instanceof Throwable) || value == this.thrown) {
				return value;
			}
			boolean chained = this.thrown instanceof SQLException sql && value == sql.getNextException();
			// Replace the cause with the exception itself, which Throwable treats as
			// "cause not set", so that the receiver can call initCause()
			return chained ? null : this.thrown;
		}

	}

	/**
	 * A placeholder for a cause on another node, of which only the text is known.
	 */
	private static final class SentCause extends Exception {

		private static final long serialVersionUID = 1L;

		private final String text;

		SentCause(String text) {
			super(text, null, false, false);
			this.text = text;
		}

		@Override
		public String toString() {
			return this.text;
		}

	}

}
