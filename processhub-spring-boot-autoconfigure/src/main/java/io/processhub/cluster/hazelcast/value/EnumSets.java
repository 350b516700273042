/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Caches the serialized forms of {@link EnumSet EnumSets}, for both writing and reading.
 * Enum sets are written with Java serialization, the only format from which every release
 * restores their class. Caching pays off because that format is slow, and an application
 * has few distinct sets.
 */
final class EnumSets {

	private static final int MAX_ENTRIES = 1024;

	private static final byte[] PROXY = "java.util.EnumSet$SerializationProxy".getBytes(StandardCharsets.US_ASCII);

	/**
	 * The offset of the class name in a serialized value. The name follows Hazelcast's
	 * header and the header of the Java serialization stream.
	 */
	private static final int NAME_OFFSET = 16;

	private final Map<Key, byte[]> written = new ConcurrentHashMap<>();

	private final Map<ByteBuffer, EnumSet<?>> read = new ConcurrentHashMap<>();

	byte @Nullable [] bytesOf(EnumSet<?> set) {
		return this.written.get(Key.of(set));
	}

	void remember(EnumSet<?> set, byte[] bytes) {
		makeRoom(this.written).put(Key.of(set.clone()), bytes);
	}

	/**
	 * Deserialize bytes that are in Hazelcast's format with the given reader. If they
	 * represent an enum set that was read before, return a copy of the cached set
	 * instead.
	 */
	Object read(byte[] bytes, Function<byte[], Object> reader) {
		int end = NAME_OFFSET + PROXY.length;
		if (bytes.length < end || !Arrays.equals(bytes, NAME_OFFSET, end, PROXY, 0, PROXY.length)) {
			return reader.apply(bytes);
		}
		EnumSet<?> known = this.read.get(ByteBuffer.wrap(bytes));
		if (known != null) {
			return known.clone();
		}
		Object value = reader.apply(bytes);
		if (value instanceof EnumSet<?> set) {
			makeRoom(this.read).put(ByteBuffer.wrap(bytes), set.clone());
		}
		return value;
	}

	private static <K, V> Map<K, V> makeRoom(Map<K, V> cache) {
		if (cache.size() >= MAX_ENTRIES) {
			cache.clear();
		}
		return cache;
	}

	/**
	 * The cache key of a set. Empty sets of different enums are equal to each other, so
	 * an empty set is identified by its complement instead.
	 */
	private record Key(EnumSet<?> constants, boolean complement) {

		static Key of(EnumSet<?> set) {
			return set.isEmpty() ? new Key(EnumSet.complementOf(set), true) : new Key(set, false);
		}

	}

}
