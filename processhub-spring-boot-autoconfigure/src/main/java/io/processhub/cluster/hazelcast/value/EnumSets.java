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
 * Caches the serialized forms of {@link EnumSet EnumSets} in both directions. Java
 * serialization is the only form in which every release reads their class, but it is
 * slow, and an application has few distinct sets.
 */
final class EnumSets {

	private static final int MAX_ENTRIES = 1024;

	private static final byte[] PROXY = "java.util.EnumSet$SerializationProxy".getBytes(StandardCharsets.US_ASCII);

	/**
	 * The position of the class name, after the headers of Hazelcast and of the stream.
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
	 * Read bytes in the format of Hazelcast, from the cache if they are a known set.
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
	 * Identifies a set together with its enum. All empty sets are equal, so these are
	 * identified by their complements.
	 */
	private record Key(EnumSet<?> constants, boolean complement) {

		static Key of(EnumSet<?> set) {
			return set.isEmpty() ? new Key(EnumSet.complementOf(set), true) : new Key(set, false);
		}

	}

}
