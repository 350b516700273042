/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.memory;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/**
 * A buffer that throws a {@link SizeLimitException} instead of growing beyond a limit.
 */
public class LimitedOutputStream extends ByteArrayOutputStream {

	private static final byte[] EMPTY = {};

	private final int limit;

	private boolean exceeded;

	/**
	 * Create a new {@code LimitedOutputStream}.
	 * @param limit the limit in bytes
	 */
	public LimitedOutputStream(int limit) {
		super(256);
		this.limit = limit;
	}

	@Override
	public final void write(int value) {
		makeRoom(1);
		this.buf[this.count++] = (byte) value;
	}

	@Override
	public final void write(byte[] bytes, int offset, int length) {
		makeRoom(length);
		System.arraycopy(bytes, offset, this.buf, this.count, length);
		this.count += length;
	}

	private void makeRoom(int length) {
		long needed = (long) this.count + length;
		this.exceeded |= needed > this.limit;
		checkLimit();
		if (needed > this.buf.length) {
			this.buf = Arrays.copyOf(this.buf, (int) Math.min(this.limit, Math.max(needed, 2L * this.buf.length)));
		}
	}

	/**
	 * Return the content and release the buffer.
	 * @return the bytes that have been written
	 */
	public final byte[] takeBytes() {
		byte[] bytes = toByteArray();
		this.buf = EMPTY;
		this.count = 0;
		return bytes;
	}

	/**
	 * Throw a {@link SizeLimitException} if any write has exceeded the limit. Call this
	 * after serializing, because the serializer may have wrapped or swallowed the
	 * original exception.
	 * @throws SizeLimitException if a write has exceeded the limit
	 */
	public final void checkLimit() {
		if (this.exceeded) {
			throw new SizeLimitException(this.limit);
		}
	}

}
