/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.PriorityBlockingQueue;

import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.JsonGeneratorDelegate;

/**
 * A generator that records the collections and maps whose ordering JSON cannot represent:
 * those that are sorted by a comparator, and priority queues.
 */
final class OrderRecorder extends JsonGeneratorDelegate {

	private final Set<String> paths = new LinkedHashSet<>();

	OrderRecorder(JsonGenerator target) {
		super(target, false);
	}

	/**
	 * Return the paths of the recorded containers.
	 */
	Set<String> paths() {
		return this.paths;
	}

	@Override
	public JsonGenerator writeStartArray(@Nullable Object value) {
		record(value);
		return super.writeStartArray(value);
	}

	@Override
	public JsonGenerator writeStartArray(@Nullable Object value, int size) {
		record(value);
		return super.writeStartArray(value, size);
	}

	@Override
	public JsonGenerator writeStartObject(@Nullable Object value) {
		record(value);
		return super.writeStartObject(value);
	}

	@Override
	public JsonGenerator writeStartObject(@Nullable Object value, int size) {
		record(value);
		return super.writeStartObject(value, size);
	}

	private void record(@Nullable Object value) {
		if (value instanceof PriorityQueue || value instanceof PriorityBlockingQueue
				|| (value instanceof SortedSet<?> set && isCustom(set.comparator()))
				|| (value instanceof SortedMap<?, ?> map && isCustom(map.comparator()))) {
			String place = streamWriteContext().pathAsPointer().toString();
			this.paths.add(place.isEmpty() ? place : place.substring(1).replace('/', '.'));
		}
	}

	private static boolean isCustom(@Nullable Comparator<?> order) {
		return order != null && order != Comparator.naturalOrder();
	}

}
