/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.registry;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.processhub.directory.ProcessRecord;

/**
 * Indexes processes by their metadata. The index for a key is created on its first
 * lookup, so keys that are never queried use no memory.
 */
final class MetadataIndex {

	/**
	 * The index for each metadata key, including one that is still being built. Every
	 * change of a process record is applied to all of them.
	 */
	private final Map<String, Index> byKey = new ConcurrentHashMap<>();

	/**
	 * The indexes that have been fully built, and can serve lookups.
	 */
	private final Map<String, Index> complete = new ConcurrentHashMap<>();

	/**
	 * Return the index that maps the values of a metadata key to process ids.
	 * @param current iterates over all records to build a new index, and must prevent
	 * each record from changing while it is visited
	 */
	Index of(String key, Consumer<Consumer<ProcessRecord>> current) {
		Index index = this.complete.get(key);
		return (index != null) ? index : create(key, current);
	}

	private synchronized Index create(String key, Consumer<Consumer<ProcessRecord>> current) {
		Index index = this.complete.get(key);
		if (index == null) {
			Index created = this.byKey.computeIfAbsent(key, (name) -> new Index());
			current.accept((record) -> created.move(record.id(), null, value(record, key)));
			this.complete.put(key, created);
			index = created;
		}
		return index;
	}

	void changed(String id, @Nullable ProcessRecord before, @Nullable ProcessRecord after) {
		if (!this.byKey.isEmpty()) {
			this.byKey.forEach((key, index) -> index.move(id, value(before, key), value(after, key)));
		}
	}

	private static @Nullable String value(@Nullable ProcessRecord record, String key) {
		return (record != null) ? record.spec().metadata().get(key) : null;
	}

}
