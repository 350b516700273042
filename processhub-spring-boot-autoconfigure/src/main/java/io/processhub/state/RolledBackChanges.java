/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * Detects whether a state still contains changes that a rolled-back transaction has made.
 * States are compared as JSON, that is, as maps, lists, strings and numbers. A value that
 * may have been computed from a rolled-back value counts as such a change too.
 */
final class RolledBackChanges {

	private RolledBackChanges() {
	}

	/**
	 * Return whether each value that was changed has since been restored or overwritten.
	 * @param before the value before the transaction
	 * @param changed the value at the rollback
	 * @param now the current value
	 */
	static boolean areSuperseded(@Nullable Object before, @Nullable Object changed, @Nullable Object now) {
		if (Objects.equals(before, changed) || Objects.equals(before, now)) {
			return true;
		}
		if (changed instanceof Map<?, ?> changedMap && now instanceof Map<?, ?> map) {
			return areSupersededInMap((before instanceof Map<?, ?> earlier) ? earlier : new HashMap<>(), changedMap,
					map);
		}
		if (changed instanceof List<?> changedList && now instanceof List<?> list) {
			return areSupersededInList((before instanceof List<?> earlier) ? earlier : List.of(), changedList, list);
		}
		if (changed instanceof Number && now instanceof Number) {
			return before instanceof Number
					&& new BigDecimal(before.toString()).compareTo(new BigDecimal(now.toString())) == 0;
		}
		if (changed instanceof String changedText && !changedText.isEmpty() && now instanceof String text) {
			return !text.contains(changedText);
		}
		return !Objects.equals(changed, now);
	}

	private static boolean areSupersededInMap(Map<?, ?> before, Map<?, ?> changed, Map<?, ?> now) {
		return Stream.concat(before.keySet().stream(), changed.keySet().stream())
			.allMatch((key) -> areSuperseded(before.get(key), changed.get(key), now.get(key)));
	}

	private static boolean areSupersededInList(List<?> before, List<?> changed, List<?> now) {
		int size = before.size();
		if (changed.size() == size && now.size() == size) {
			return IntStream.range(0, size).allMatch((i) -> areSuperseded(before.get(i), changed.get(i), now.get(i)));
		}
		return now.size() >= size && now.subList(0, size).equals(before)
				&& Collections.disjoint(now.subList(size, now.size()), changed);
	}

}
