/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.PriorityBlockingQueue;

import org.jspecify.annotations.Nullable;

/**
 * Finds the comparators of the JDK's sorted collections and maps.
 *
 * @since 0.1.0
 */
public final class SortedContainers {

	private SortedContainers() {
	}

	/**
	 * Return the comparator of a container.
	 * @param container any object
	 * @return the comparator, or {@code null} if there is none or it is the natural order
	 */
	public static @Nullable Comparator<?> comparatorOf(@Nullable Object container) {
		Comparator<?> order = null;
		if (container instanceof SortedMap<?, ?> map) {
			order = map.comparator();
		}
		else if (container instanceof SortedSet<?> set) {
			order = set.comparator();
		}
		else if (container instanceof PriorityQueue<?> queue) {
			order = queue.comparator();
		}
		else if (container instanceof PriorityBlockingQueue<?> queue) {
			order = queue.comparator();
		}
		return (order != Comparator.naturalOrder()) ? order : null;
	}

}
