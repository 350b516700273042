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
 * How a stream from one instance ends.
 *
 * @param kind what has happened
 * @param failure the failure as it is sent, if there is one
 */
record StreamEnd(Kind kind, byte[] failure) {

	static final StreamEnd COMPLETE = new StreamEnd(Kind.COMPLETE, new byte[0]);

	static final StreamEnd BROKEN = new StreamEnd(Kind.BROKEN, new byte[0]);

	static final StreamEnd OVERFLOW = new StreamEnd(Kind.OVERFLOW, new byte[0]);

	/**
	 * Return the end of a stream whose source has failed. May run code of the exception.
	 */
	static StreamEnd failed(StreamLine line, String processId, Throwable error) {
		ProcessHubException failure = FailureCode.typed(line.hub(), processId, error);
		WireWriter writer = new WireWriter(256);
		FailureCode.write(failure,
				(thrown) -> SentException.of(thrown, line.payloads().codec(), line.context().node().name()), writer);
		return new StreamEnd(Kind.FAILED, writer.toByteArray());
	}

	/**
	 * Return what the subscriber is told. May run code of the exception.
	 * @return the error, or {@code null} if the stream is complete
	 */
	@Nullable Throwable error(StreamLine line, String processId) {
		if (this.kind == Kind.OVERFLOW) {
			return new StreamOverflowException(line.hub(), processId,
					("A subscriber of process '%s' in hub '%s' has fallen behind by more than its buffer. Take the items "
							+ "faster, or change @OnOverflow")
						.formatted(processId, line.hub()));
		}
		if (this.kind != Kind.FAILED) {
			return null;
		}
		WireReader reader = new WireReader(this.failure);
		ProcessHubException failure = FailureCode.read(line.hub(), processId, reader);
		return (failure instanceof ProcessCallException call && reader.remaining() > 0)
				? FailureCode.withCause(call, processId, reader.readBytes(), line.payloads().codec()) : failure;
	}

	/**
	 * What can happen.
	 */
	enum Kind {

		/** There are no more items. */
		COMPLETE,

		/** The instance is gone, and the next one goes on. */
		BROKEN,

		/** The subscriber was too slow. */
		OVERFLOW,

		/** The source has failed. */
		FAILED

	}

}
