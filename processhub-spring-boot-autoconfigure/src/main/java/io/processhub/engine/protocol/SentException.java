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
 * An exception from a handler on its way to a caller on another node. It comes without
 * its stack and, of its cause, with the text alone. For its class and its fields the
 * rules for messages hold; if they forbid it, the caller knows the text.
 *
 * @param exception the serialized exception
 * @param cause the text of its cause, or {@code null} if there is none
 * @param node the name of the node of the process
 * @param fields the serialized fields that Java cannot serialize, by name
 * @since 0.1.0
 */
public record SentException(byte[] exception, @Nullable String cause, String node, byte[] fields) {

	private static final int MAX_SIZE = 1024 * 1024;

	/**
	 * Prepare an exception to be sent.
	 * @param thrown the exception
	 * @param codec serializes it
	 * @param node the name of this node
	 * @return what is sent, or {@code null} if other nodes could not read it
	 */
	public static @Nullable SentException of(Throwable thrown, PayloadCodec codec, String node) {
		try {
			// What the JVM has to say of it is in no field
			Throwable known = (thrown.getClass() == NullPointerException.class)
					? new NullPointerException(thrown.getMessage()) : thrown;
			// The receiver decides whether it accepts the class
			PayloadCodec accepting = codec.withExceptions(List.of(known.getClass()));
			ExceptionFields fields = ExceptionFields.of(known, codec, false);
			byte[] exception;
			try {
				exception = accepting.encode(bare(known, fields));
			}
			catch (IOException | RuntimeException ex) {
				fields = ExceptionFields.of(known, codec, true);
				exception = accepting.encode(bare(known, fields));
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
	 * Return a copy of an exception without what belongs to this node.
	 */
	private static Object bare(Throwable thrown, ExceptionFields fields) throws IOException, ClassNotFoundException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (BareStream stream = new BareStream(bytes, thrown, fields)) {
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
	 * Return the exception as the caller gets it. May run code of its class.
	 * @param bytes what was sent
	 * @param codec deserializes it
	 * @param processId the process
	 * @return the exception, or {@code null} if this node cannot read it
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
			// The class keeps its cause in a field of its own
			thrown.addSuppressed(new SentCause(cause));
		}
	}

	/**
	 * Return the stack of the caller, with a line that says where the handler ran.
	 */
	private static StackTraceElement[] stack(String node, String processId) {
		StackTraceElement[] here = new Throwable().getStackTrace();
		StackTraceElement[] stack = new StackTraceElement[here.length + 1];
		System.arraycopy(here, 0, stack, 1, here.length);
		stack[0] = new StackTraceElement(node, processId, "process on another node", -1);
		return stack;
	}

	/**
	 * Writes an exception without its stack, its cause, what was suppressed, and what is
	 * not serializable.
	 */
	private static final class BareStream extends ObjectOutputStream {

		private final Throwable thrown;

		private final ExceptionFields fields;

		BareStream(OutputStream out, Throwable thrown, ExceptionFields fields) throws IOException {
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
				// Such as the serialized form of a collection that is sent separately
				return null;
			}
			if (!(value instanceof Throwable) || value == this.thrown) {
				return value;
			}
			boolean chained = this.thrown instanceof SQLException sql && value == sql.getNextException();
			// An exception that is its own cause has none yet, and can get one
			return chained ? null : this.thrown;
		}

	}

	/**
	 * What is known here of a cause on another node.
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
