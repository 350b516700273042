/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Finds what a state loses when it is written as JSON and read again. What was empty,
 * {@code null}, 0 or {@code false} may become something else, as constructors set
 * defaults; and a list may come back in another order, for it may be a set.
 */
final class RoundTripCheck {

	private RoundTripCheck() {
	}

	/**
	 * Compare a state with itself after it was read.
	 * @param before its JSON, as maps, lists, text and numbers
	 * @param after the JSON of what was read
	 * @throws IllegalStateException if something is lost
	 */
	static void check(@Nullable Object before, @Nullable Object after) {
		String lost = lost("", before, after);
		if (lost != null) {
			throw new IllegalStateException((lost.isEmpty() ? "It" : "Its part '" + lost + "'")
					+ " is not the same when it is read again. The class needs a constructor for all its fields, "
					+ "as a record has, or annotations of Jackson");
		}
	}

	/**
	 * Return the path of the first part that is lost, or {@code null}.
	 */
	private static @Nullable String lost(String path, @Nullable Object before, @Nullable Object after) {
		if (before == null || isEmpty(before) || before.equals(after)) {
			return null;
		}
		if (before instanceof Map<?, ?> parts && after instanceof Map<?, ?> now) {
			for (Map.Entry<?, ?> part : parts.entrySet()) {
				String name = path.isEmpty() ? String.valueOf(part.getKey()) : path + "." + part.getKey();
				String lost = lost(name, part.getValue(), now.get(part.getKey()));
				if (lost != null) {
					return lost;
				}
			}
			return null;
		}
		boolean same = before instanceof List<?> elements && after instanceof List<?> now
				&& (haveSameElements(elements, now) || isKept(elements, now));
		return same ? null : path;
	}

	private static boolean isEmpty(Object value) {
		return value.equals("") || value.equals(false) || (value instanceof Number number && number.doubleValue() == 0)
				|| (value instanceof Collection<?> elements && elements.isEmpty())
				|| (value instanceof Map<?, ?> parts && parts.isEmpty());
	}

	private static boolean haveSameElements(List<?> before, List<?> after) {
		return before.size() == after.size() && count(before).equals(count(after));
	}

	private static Map<@Nullable Object, Integer> count(List<?> elements) {
		Map<@Nullable Object, Integer> counts = new HashMap<>();
		elements.forEach((element) -> counts.merge(element, 1, Integer::sum));
		return counts;
	}

	private static boolean isKept(List<?> before, List<?> after) {
		if (before.size() != after.size()) {
			return false;
		}
		for (int i = 0; i < before.size(); i++) {
			if (lost("", before.get(i), after.get(i)) != null) {
				return false;
			}
		}
		return true;
	}

}
