/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.streams;

import org.jspecify.annotations.Nullable;

import io.processhub.ProcessCallException;
import io.processhub.ProcessHubException;
import io.processhub.StreamOverflowException;
import io.processhub.engine.protocol.FailureCode;
import io.processhub.engine.protocol.SentException;
import io.processhub.wire.WireReader;
import io.processhub.wire.WireWriter;

/**
 * The marker that ends the stream from one instance.
 *
 * @param kind the reason for the end
 * @param failure the serialized failure, which is empty unless the source has failed
 */
record StreamEnd(Kind kind, byte[] failure) {

	static final StreamEnd COMPLETE = new StreamEnd(Kind.COMPLETE, new byte[0]);

	static final StreamEnd BROKEN = new StreamEnd(Kind.BROKEN, new byte[0]);

	static final StreamEnd OVERFLOW = new StreamEnd(Kind.OVERFLOW, new byte[0]);

	/**
	 * Return the end marker for a source that has failed. May run user code, because the
	 * exception is serialized.
	 */
	static StreamEnd failed(StreamTransport transport, String processId, Throwable error) {
		ProcessHubException failure = FailureCode.typed(transport.hub(), processId, error);
		WireWriter writer = new WireWriter(256);
		FailureCode.write(failure,
				(thrown) -> SentException.of(thrown, transport.payloads().codec(), transport.context().node().name()),
				writer);
		return new StreamEnd(Kind.FAILED, writer.toByteArray());
	}

	/**
	 * Return the error to signal to the subscriber. May run user code, because the
	 * exception is deserialized.
	 * @return the error, or {@code null} if the stream has completed normally
	 */
	@Nullable Throwable error(StreamTransport transport, String processId) {
		if (this.kind == Kind.OVERFLOW) {
			return new StreamOverflowException(transport.hub(), processId,
					("A subscriber of process '%s' in hub '%s' has fallen behind by more than its buffer. Take the items "
							+ "faster, or change @OnOverflow")
						.formatted(processId, transport.hub()));
		}
		if (this.kind != Kind.FAILED) {
			return null;
		}
		WireReader reader = new WireReader(this.failure);
		ProcessHubException failure = FailureCode.read(transport.hub(), processId, reader);
		return (failure instanceof ProcessCallException call && reader.remaining() > 0)
				? FailureCode.withCause(call, processId, reader.readBytes(), transport.payloads().codec()) : failure;
	}

	/**
	 * The reason why a stream ends.
	 */
	enum Kind {

		/** There are no more items. */
		COMPLETE,

		/**
		 * The instance is gone, and the subscriber must reopen the stream on the next
		 * instance of the process.
		 */
		BROKEN,

		/** The subscriber was too slow. */
		OVERFLOW,

		/** The source has failed. */
		FAILED

	}

}
