/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.wire;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Reads the values of a message that a {@link WireWriter} wrote. Every length is checked
 * against the remaining bytes, so that malformed input cannot make the reader read past
 * the end, or allocate more than a small multiple of the message size. Not thread-safe.
 */
public final class WireReader {

	private final byte[] buffer;

	private final int end;

	private int position;

	public WireReader(byte[] message) {
		this(message, message.length);
	}

	private WireReader(byte[] message, int end) {
		this.buffer = message;
		this.end = end;
	}

	/**
	 * Verify the checksum at the end of a message, and create a reader for the bytes
	 * before it.
	 * @throws WireException if the checksum does not match
	 */
	public static WireReader withChecksum(byte[] message) {
		int end = message.length - Integer.BYTES;
		if (end < 0 || WireChecksum.read(message, end) != WireChecksum.of(message, end)) {
			throw new WireException("Message of " + message.length + " bytes has an invalid checksum");
		}
		return new WireReader(message, end);
	}

	/**
	 * Return the number of unread bytes.
	 */
	public int remaining() {
		return this.end - this.position;
	}

	/**
	 * Read an unsigned byte, from 0 to 255.
	 */
	public int readByte() {
		if (this.position >= this.end) {
			throw new WireException("Message is cut off at byte " + this.position);
		}
		return this.buffer[this.position++] & 0xFF;
	}

	public boolean readBoolean() {
		int value = readByte();
		if (value > 1) {
			throw new WireException("Not a boolean: " + value);
		}
		return value == 1;
	}

	/**
	 * Read a variable-length {@code int}.
	 */
	public int readInt() {
		int value = 0;
		for (int shift = 0; shift < 35; shift += 7) {
			int next = readByte();
			value |= (next & 0x7F) << shift;
			if ((next & 0x80) == 0) {
				return value;
			}
		}
		throw new WireException("Integer is too long");
	}

	/**
	 * Read a variable-length {@code long}.
	 */
	public long readLong() {
		long value = 0;
		for (int shift = 0; shift < 70; shift += 7) {
			int next = readByte();
			value |= (next & 0x7FL) << shift;
			if ((next & 0x80) == 0) {
				return value;
			}
		}
		throw new WireException("Long integer is too long");
	}

	/**
	 * Read the number of elements that follow. Each element takes at least one byte, so
	 * the number is checked against the remaining bytes.
	 */
	public int readCount() {
		int count = readInt();
		if (count < 0 || count > remaining()) {
			throw new WireException("Count of " + count + " does not fit into " + remaining() + " bytes");
		}
		return count;
	}

	public String readString() {
		int length = readCount();
		String value = new String(this.buffer, this.position, length, StandardCharsets.UTF_8);
		this.position += length;
		return value;
	}

	public @Nullable String readOptionalString() {
		return readBoolean() ? readString() : null;
	}

	/**
	 * Read length-prefixed bytes into a new array.
	 */
	public byte[] readBytes() {
		int length = readCount();
		byte[] value = Arrays.copyOfRange(this.buffer, this.position, this.position + length);
		this.position += length;
		return value;
	}

	public byte @Nullable [] readOptionalBytes() {
		return readBoolean() ? readBytes() : null;
	}

	/**
	 * Read a map with string keys and values.
	 */
	public Map<String, String> readStrings() {
		int count = readCount();
		if (count == 0) {
			return Map.of();
		}
		Map<String, String> value = new LinkedHashMap<>();
		for (int i = 0; i < count; i++) {
			value.put(readString(), readString());
		}
		return value;
	}

	/**
	 * Read a list, using the given function for each element.
	 */
	public <T> List<T> readAll(Function<WireReader, T> element) {
		int count = readCount();
		List<T> elements = new ArrayList<>(Math.min(count, 1024));
		for (int i = 0; i < count; i++) {
			elements.add(element.apply(this));
		}
		return elements;
	}

	/**
	 * Read an enum constant by its ordinal.
	 * @param values all constants of the enum, in declaration order
	 */
	public <E extends Enum<E>> E readEnum(E[] values) {
		int ordinal = readByte();
		if (ordinal >= values.length) {
			throw new WireException(
					"No value " + ordinal + " in " + values.getClass().getComponentType().getSimpleName());
		}
		return values[ordinal];
	}

}
