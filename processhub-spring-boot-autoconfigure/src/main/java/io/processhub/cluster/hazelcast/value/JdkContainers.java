/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedList;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * The JDK collections and maps whose exact class must be preserved, because they are
 * sorted, are queues, or are thread-safe.
 */
final class JdkContainers {

	private static final Map<String, Function<@Nullable Comparator<Object>, Object>> FACTORIES = new HashMap<>();

	static {
		add(LinkedList.class, (order) -> new LinkedList<>());
		add(ArrayDeque.class, (order) -> new ArrayDeque<>());
		add(PriorityQueue.class, (order) -> new PriorityQueue<>(order));
		add(TreeSet.class, (order) -> new TreeSet<>(order));
		add(TreeMap.class, (order) -> new TreeMap<>(order));
		add(ConcurrentHashMap.class, (order) -> new ConcurrentHashMap<>());
		add(ConcurrentLinkedQueue.class, (order) -> new ConcurrentLinkedQueue<>());
		add(ConcurrentSkipListSet.class, (order) -> new ConcurrentSkipListSet<>(order));
		add(ConcurrentSkipListMap.class, (order) -> new ConcurrentSkipListMap<>(order));
		add(CopyOnWriteArrayList.class, (order) -> new CopyOnWriteArrayList<>());
		add(CopyOnWriteArraySet.class, (order) -> new CopyOnWriteArraySet<>());
	}

	private JdkContainers() {
	}

	private static void add(Class<?> type, Function<@Nullable Comparator<Object>, Object> factory) {
		FACTORIES.put(type.getName(), factory);
	}

	static boolean contains(Class<?> type) {
		return FACTORIES.containsKey(type.getName());
	}

	/**
	 * Return the comparator of a collection or map, or {@code null} if it has none.
	 */
	static @Nullable Comparator<?> comparator(Object container) {
		if (container instanceof SortedSet<?> set) {
			return set.comparator();
		}
		if (container instanceof SortedMap<?, ?> map) {
			return map.comparator();
		}
		return (container instanceof PriorityQueue<?> queue) ? queue.comparator() : null;
	}

	/**
	 * Create an empty collection or map.
	 * @param type the name of its class
	 * @param comparator its comparator, or {@code null}
	 */
	@SuppressWarnings("unchecked")
	static Object create(String type, @Nullable Object comparator) {
		Function<@Nullable Comparator<Object>, Object> factory = FACTORIES.get(type);
		if (factory == null || !(comparator == null || comparator instanceof Comparator)) {
			throw new UnreadableValueException(type + " is not a collection type that this node knows", null);
		}
		return factory.apply((Comparator<Object>) comparator);
	}

}
