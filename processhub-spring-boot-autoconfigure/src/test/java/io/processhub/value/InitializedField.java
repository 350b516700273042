/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;

import org.jspecify.annotations.Nullable;

import org.springframework.test.util.ReflectionTestUtils;

import io.processhub.value.Draw.Codec;

/**
 * A field named {@code items} whose initializer creates its container.
 *
 * @param source the declaration of the field
 * @param key the shape of its keys or elements
 * @param value the shape of its values, if it is a map
 */
record InitializedField(String source, Shape key, Shape value) {

	static final InitializedField NONE = new InitializedField("", LeafShapes.STRING, LeafShapes.STRING);

	private static final String LAMBDA = "(a, b) -> b.compareTo(java.util.Objects.requireNonNull(a))";

	private static final List<String> UNSORTED = List.of("List<%1$s> items = new ArrayList<>()",
			"Set<%1$s> items = new HashSet<>()", "Set<%1$s> items = new LinkedHashSet<>()",
			"Deque<%1$s> items = new ArrayDeque<>()",
			"Set<%1$s> items = java.util.concurrent.ConcurrentHashMap.newKeySet()",
			"Map<%1$s, %2$s> items = new HashMap<>()", "Map<%1$s, %2$s> items = new LinkedHashMap<>()",
			"Map<%1$s, %2$s> items = new LinkedHashMap<>(16, 0.75f, true)",
			"Map<%1$s, %2$s> items = new java.util.concurrent.ConcurrentHashMap<>()",
			"Map<%1$s, %2$s> items = Collections.synchronizedMap(new LinkedHashMap<>(16, 0.75f, true))");

	private static final List<String> SORTED = List.of("Set<%1$s> items = new TreeSet<>()",
			"Set<%1$s> items = new TreeSet<%1$s>(%3$s)", "Queue<%1$s> items = new PriorityQueue<%1$s>(%3$s)",
			"Map<%1$s, %2$s> items = new TreeMap<>(Comparator.reverseOrder())",
			"SortedMap<%1$s, %2$s> items = new TreeMap<%1$s, %2$s>(%3$s)",
			"Map<%1$s, %2$s> items = Collections.synchronizedMap(new TreeMap<%1$s, %2$s>(%3$s))");

	static InitializedField of(Random random, Shape key, Shape value) {
		List<String> options = (key.sortable() && random.nextBoolean()) ? SORTED : UNSORTED;
		String declaration = options.get(random.nextInt(options.size()))
			.formatted(key.source(), value.source(), LAMBDA);
		return new InitializedField((random.nextBoolean() ? "final " : "") + declaration + ";", key, value);
	}

	int height() {
		return Math.max(this.key.height(), this.value.height()) + 2;
	}

	@SuppressWarnings("unchecked")
	Object fill(Draw draw, Object owner) {
		Object items = ReflectionTestUtils.getField(owner, "items");
		if (items instanceof Map) {
			ContainerShapes.fill((Map<@Nullable Object, @Nullable Object>) items,
					ContainerShapes.entries(draw, this.key, this.value));
		}
		else if (items != null) {
			ContainerShapes.fill((Collection<@Nullable Object>) items, ContainerShapes.elements(draw, this.key));
		}
		return this.source.contains(LAMBDA) ? draw.refusable(owner, Codec.BETWEEN_NODES) : owner;
	}

}
