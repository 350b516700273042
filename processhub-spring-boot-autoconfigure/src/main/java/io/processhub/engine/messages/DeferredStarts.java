/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.messages;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The recipients of new messages that wait for their start, because too many processes of
 * their type are starting. The {@link MessagePoller} finds those that do not fit.
 */
final class DeferredStarts {

	private static final int MAX_PER_TYPE = 20_000;

	private final Map<String, Set<String>> idsByType = new HashMap<>();

	synchronized void add(String type, String id) {
		Set<String> ids = this.idsByType.computeIfAbsent(type, (key) -> new LinkedHashSet<>());
		if (ids.size() < MAX_PER_TYPE) {
			ids.add(id);
		}
	}

	synchronized void remove(String type, String id) {
		Set<String> ids = this.idsByType.get(type);
		if (ids != null && ids.remove(id) && ids.isEmpty()) {
			this.idsByType.remove(type);
		}
	}

	/**
	 * Remove and return the process of a type that has waited longest.
	 */
	synchronized Optional<String> poll(String type) {
		Optional<String> first = this.idsByType.getOrDefault(type, Set.of()).stream().findFirst();
		first.ifPresent((id) -> remove(type, id));
		return first;
	}

}
