/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.util.Comparator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.PriorityBlockingQueue;

import org.jspecify.annotations.Nullable;

/**
 * Finds the comparators of the JDK's sorted collections and maps.
 */
public final class SortedContainers {

	private SortedContainers() {
	}

	/**
	 * Return the comparator of a container, or of the container inside its wrappers.
	 * @param value any object
	 * @return the comparator, or {@code null} if there is none or it is the natural order
	 */
	public static @Nullable Comparator<?> comparatorOf(@Nullable Object value) {
		Object container = (value != null) ? ContainerWrapper.innermost(value) : null;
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

	/**
	 * Return whether a class is a sorted set or a sorted map.
	 */
	public static boolean isSorted(Class<?> type) {
		return SortedSet.class.isAssignableFrom(type) || SortedMap.class.isAssignableFrom(type);
	}

	/**
	 * Return the class that a sorted view, such as the result of {@code subMap}, is
	 * deserialized as.
	 * @param type the class of a sorted set or map
	 * @return a public class that implements the same interfaces of the JDK
	 */
	public static Class<?> standardClass(Class<?> type) {
		if (ConcurrentMap.class.isAssignableFrom(type)) {
			return ConcurrentSkipListMap.class;
		}
		return Map.class.isAssignableFrom(type) ? TreeMap.class : TreeSet.class;
	}

}
