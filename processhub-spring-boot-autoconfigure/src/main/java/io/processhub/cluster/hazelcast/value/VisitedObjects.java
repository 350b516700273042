/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

import io.processhub.memory.SizeLimitException;

/**
 * Records the mutable objects that are visited while one value is written, to find those
 * that it refers to more than once. Not thread-safe.
 */
final class VisitedObjects {

	private static final int MAX_PAIRWISE = 12;

	private final List<Object> mutable = new ArrayList<>(0);

	private final int limit;

	private int count;

	private long contentSize;

	VisitedObjects(int limit) {
		this.limit = limit;
	}

	void add(Object value, ValueType type) {
		// Fail early if there are more objects than the size limit has bytes. An object
		// is written once per reference to it, so a small graph with shared objects can
		// expand exponentially.
		if (++this.count > this.limit) {
			throw new SizeLimitException(this.limit);
		}
		if (type.mutable()) {
			this.mutable.add(value);
		}
	}

	/**
	 * Add bytes to the estimated minimum size of the current object in Compact
	 * serialization, and fail if the estimate exceeds the limit. Compact serialization
	 * has no size limit of its own.
	 */
	void addContent(long bytes) {
		this.contentSize += bytes;
		if (this.contentSize > this.limit) {
			throw new SizeLimitException(this.limit);
		}
	}

	void resetContentSize() {
		this.contentSize = 0;
	}

	int mark() {
		return this.mutable.size();
	}

	/**
	 * Forget the objects that were added since a {@link #mark()}, because they will be
	 * visited again.
	 */
	void reset(int mark) {
		if (mark < this.mutable.size()) {
			this.mutable.subList(mark, this.mutable.size()).clear();
		}
	}

	/**
	 * Return the mutable objects that were visited more than once.
	 */
	List<Object> shared() {
		if (this.mutable.size() <= MAX_PAIRWISE && !hasPair()) {
			return List.of();
		}
		Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>(this.mutable.size()));
		List<Object> shared = new ArrayList<>(0);
		for (Object each : this.mutable) {
			if (!seen.add(each) && !(each.getClass().isArray() && Array.getLength(each) == 0)) {
				shared.add(each);
			}
		}
		return shared;
	}

	private boolean hasPair() {
		for (int i = 1; i < this.mutable.size(); i++) {
			for (int j = 0; j < i; j++) {
				if (this.mutable.get(i) == this.mutable.get(j)) {
					return true;
				}
			}
		}
		return false;
	}

}
