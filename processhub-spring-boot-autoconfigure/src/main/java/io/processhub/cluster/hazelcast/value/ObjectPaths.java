/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import org.springframework.util.ReflectionUtils;

import io.processhub.ProcessReference;
import io.processhub.value.SortedContainers;
import io.processhub.value.ValueRefusedException;

/**
 * Finds the property paths at which objects occur in an object graph, so that warnings
 * and exceptions can name them. The search is slow, and limited in the number of objects
 * that it visits.
 */
final class ObjectPaths {

	private static final int MAX_OBJECTS = 100_000;

	private ObjectPaths() {
	}

	/**
	 * Return the shortest paths at which objects occur in a value.
	 * @param targets the objects, compared by identity
	 * @return the paths by object, which lacks the objects that were not found
	 */
	static Map<Object, List<String>> find(Object root, Collection<Object> targets) {
		Map<Object, List<String>> paths = new IdentityHashMap<>();
		targets.forEach((target) -> paths.put(target, new ArrayList<>()));
		Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		Deque<Map.Entry<Object, String>> queue = new ArrayDeque<>(List.of(Map.entry(root, "")));
		for (int i = 0; i < MAX_OBJECTS && !queue.isEmpty(); i++) {
			Object value = queue.getFirst().getKey();
			String path = queue.removeFirst().getValue();
			List<String> found = paths.get(value);
			if (found != null) {
				found.add(path.startsWith(".") ? path.substring(1) : path);
			}
			if (seen.add(value) && !(value instanceof ProcessReference)) {
				children(value, (segment, child) -> {
					if (child != null && queue.size() < MAX_OBJECTS) {
						queue.add(Map.entry(child, path + segment));
					}
				});
			}
		}
		paths.values().removeIf(List::isEmpty);
		return paths;
	}

	/**
	 * Return the path of the innermost object that matches a condition. Starting at the
	 * root, the search repeatedly descends into the first field or element that matches.
	 */
	static String findInnermost(Object root, Predicate<Object> condition) {
		Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		Deque<Object> next = new ArrayDeque<>(List.of(root));
		StringBuilder path = new StringBuilder();
		seen.add(root);
		while (!next.isEmpty()) {
			children(next.removeFirst(), (segment, child) -> {
				if (next.isEmpty() && child != null && seen.add(child) && condition.test(child)) {
					next.add(child);
					path.append(segment);
				}
			});
		}
		return path.toString();
	}

	/**
	 * Return the objects in a graph that match a condition, without searching inside a
	 * matching object.
	 */
	static List<Object> findAll(Object root, Predicate<Object> condition) {
		List<Object> found = new ArrayList<>();
		Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
		Deque<Object> queue = new ArrayDeque<>(List.of(root));
		while (!queue.isEmpty()) {
			children(queue.removeFirst(), (segment, child) -> {
				if (child != null && !(child instanceof ProcessReference) && seen.add(child)) {
					(condition.test(child) ? found : queue).add(child);
				}
			});
		}
		return found;
	}

	private static void children(Object value, BiConsumer<String, @Nullable Object> child) {
		ClassTraits.ownFields(value.getClass())
			.filter((field) -> !Modifier.isTransient(field.getModifiers()) && field.trySetAccessible())
			.forEach((field) -> child.accept("." + field.getName(), ReflectionUtils.getField(field, value)));
		if (ClassTraits.isOfHibernate(value.getClass())) {
			// Skip the elements of a Hibernate collection, because iterating would load a
			// lazy association
			return;
		}
		child.accept(".comparator", SortedContainers.comparatorOf(value));
		if (value instanceof Map<?, ?> map) {
			map.forEach((key, each) -> {
				String segment = ValueRefusedException.entrySegment(key);
				child.accept(segment, key);
				child.accept(segment, each);
			});
		}
		else if (value instanceof Collection || value instanceof Object[]) {
			Object[] elements = (value instanceof Collection<?> collection) ? collection.toArray() : (Object[]) value;
			for (int i = 0; i < elements.length; i++) {
				child.accept("[" + i + "]", elements[i]);
			}
		}
		else if (value instanceof Optional<?> optional) {
			child.accept("", optional.orElse(null));
		}
		else if (value instanceof AtomicReference<?> reference) {
			child.accept("", reference.get());
		}
	}

}
