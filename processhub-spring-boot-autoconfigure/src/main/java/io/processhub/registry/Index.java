/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.registry;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

/**
 * A secondary index that maps a key, such as a node or a tag, to record ids.
 */
final class Index {

	private final Map<String, Map<String, Boolean>> ids = new ConcurrentHashMap<>();

	List<String> ids(String key) {
		Map<String, Boolean> found = this.ids.get(key);
		return (found != null) ? new ArrayList<>(found.keySet()) : List.of();
	}

	/**
	 * Return the ids under all keys, without duplicates.
	 */
	Set<String> allIds() {
		Set<String> all = new LinkedHashSet<>();
		this.ids.values().forEach((members) -> all.addAll(members.keySet()));
		return all;
	}

	int count(String key) {
		Map<String, Boolean> found = this.ids.get(key);
		return (found != null) ? found.size() : 0;
	}

	List<String> keys() {
		return new ArrayList<>(this.ids.keySet());
	}

	void move(String id, @Nullable String from, @Nullable String to) {
		if (from != null && !from.equals(to)) {
			this.ids.computeIfPresent(from, (key, members) -> {
				members.remove(id);
				return members.isEmpty() ? null : members;
			});
		}
		if (to != null && !to.equals(from)) {
			this.ids.compute(to, (key, members) -> {
				Map<String, Boolean> target = (members != null) ? members : new ConcurrentHashMap<>();
				target.put(id, Boolean.TRUE);
				return target;
			});
		}
	}

}
