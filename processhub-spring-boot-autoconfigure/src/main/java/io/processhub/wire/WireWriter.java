/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.function.BiConsumer;

import org.jspecify.annotations.Nullable;

/**
 * Writes the values of a message into a growing byte array. Numbers use a variable-length
 * encoding. Not thread-safe.
 */
public final class WireWriter {

	private byte[] buffer;

	private int position;

	/**
	 * Create a writer with an initial capacity in bytes.
	 */
	public WireWriter(int expectedSize) {
		this.buffer = new byte[Math.max(16, expectedSize)];
	}

	/**
	 * Return the number of bytes written.
	 */
	public int size() {
		return this.position;
	}

	/**
	 * Discard the bytes that were written last.
	 * @param size the number of bytes to keep
	 */
	public void truncate(int size) {
		if (size < 0 || size > this.position) {
			throw new IllegalArgumentException("'size' must not be greater than " + this.position);
		}
		this.position = size;
	}

	/**
	 * Return the written bytes. If the internal buffer is exactly full, it is returned
	 * without a copy.
	 */
	public byte[] toByteArray() {
		return (this.position == this.buffer.length) ? this.buffer : Arrays.copyOf(this.buffer, this.position);
	}

	/**
	 * Return a new array with the written bytes, followed by their checksum.
	 */
	public byte[] toByteArrayWithChecksum() {
		byte[] message = Arrays.copyOf(this.buffer, this.position + Integer.BYTES);
		WireChecksum.write(message, this.position);
		return message;
	}

	/**
	 * Write the lowest eight bits of the given value.
	 */
	public WireWriter writeByte(int value) {
		ensure(1);
		this.buffer[this.position++] = (byte) value;
		return this;
	}

	public WireWriter writeBoolean(boolean value) {
		return writeByte(value ? 1 : 0);
	}

	/**
	 * Write an {@code int} in one to five bytes. Small non-negative values are the
	 * shortest.
	 */
	public WireWriter writeInt(int value) {
		ensure(5);
		int rest = value;
		while ((rest & ~0x7F) != 0) {
			this.buffer[this.position++] = (byte) (rest & 0x7F | 0x80);
			rest >>>= 7;
		}
		this.buffer[this.position++] = (byte) rest;
		return this;
	}

	/**
	 * Write a {@code long} in one to ten bytes. Small non-negative values are the
	 * shortest.
	 */
	public WireWriter writeLong(long value) {
		ensure(10);
		long rest = value;
		while ((rest & ~0x7FL) != 0) {
			this.buffer[this.position++] = (byte) (rest & 0x7F | 0x80);
			rest >>>= 7;
		}
		this.buffer[this.position++] = (byte) rest;
		return this;
	}

	/**
	 * Write a string as length-prefixed UTF-8.
	 */
	public WireWriter writeString(String value) {
		return writeBytes(value.getBytes(StandardCharsets.UTF_8));
	}

	public WireWriter writeOptionalString(@Nullable String value) {
		writeBoolean(value != null);
		return (value != null) ? writeString(value) : this;
	}

	/**
	 * Write bytes, prefixed with their length.
	 */
	public WireWriter writeBytes(byte[] value) {
		writeInt(value.length);
		ensure(value.length);
		System.arraycopy(value, 0, this.buffer, this.position, value.length);
		this.position += value.length;
		return this;
	}

	public WireWriter writeOptionalBytes(byte @Nullable [] value) {
		writeBoolean(value != null);
		return (value != null) ? writeBytes(value) : this;
	}

	/**
	 * Write a map with string keys and values.
	 */
	public WireWriter writeStrings(Map<String, String> value) {
		writeInt(value.size());
		value.forEach((key, text) -> writeString(key).writeString(text));
		return this;
	}

	/**
	 * Write the size of a collection, and then each element with the given function.
	 */
	public <T> WireWriter writeAll(Collection<T> elements, BiConsumer<WireWriter, T> element) {
		writeInt(elements.size());
		elements.forEach((each) -> element.accept(this, each));
		return this;
	}

	private void ensure(int size) {
		if (this.buffer.length - this.position < size) {
			int needed = Math.addExact(this.position, size);
			this.buffer = Arrays.copyOf(this.buffer,
					Math.max(needed, (int) Math.min(2L * this.buffer.length, Integer.MAX_VALUE - 16)));
		}
	}

}
