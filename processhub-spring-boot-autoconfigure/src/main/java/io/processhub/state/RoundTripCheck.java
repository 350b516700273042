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
 * Detects data that is lost when state is written as JSON and read back. A value that was
 * empty, {@code null}, 0 or {@code false} may change, because constructors set defaults.
 * The elements of a list may change their order, because the list may represent a set.
 */
final class RoundTripCheck {

	private RoundTripCheck() {
	}

	/**
	 * Compare the JSON of a state before and after a round trip.
	 * @param before the original JSON, as maps, lists, strings and numbers
	 * @param after the JSON of the object that was read back
	 * @throws IllegalStateException if any data is lost
	 */
	static void check(@Nullable Object before, @Nullable Object after) {
		String lost = lost("", before, after);
		if (lost != null) {
			throw new IllegalStateException((lost.isEmpty() ? "It" : "Its part '" + lost + "'")
					+ " is not the same when it is read back. The class needs a constructor for all its fields, "
					+ "as a record has, or Jackson annotations");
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
