/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Spliterator;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

import org.springframework.util.ReflectionUtils;
import org.springframework.util.SerializationUtils;

/**
 * Compares a value with its copy in class, content and ordering. It uses neither
 * {@code equals} of the values nor any code of the codecs, and finds hidden behavior by
 * trying it, which modifies both.
 */
public final class ValueComparison {

	/**
	 * The classes of which the manual promises only the kind and the iteration order.
	 */
	private static final Pattern KIND_ONLY = Pattern
		.compile("java\\.util\\.(ArrayList|(Linked)?Hash(Map|Set)|Arrays\\$.*|.*\\$.*SubList"
				+ "|ImmutableCollections\\$.*|Collections\\$(Empty|Singleton|Unmodifiable(RandomAccess)?(List|Collection)).*)");

	/**
	 * The views that may be replaced by a container with the same behavior.
	 */
	private static final Pattern VIEW = Pattern
		.compile("java\\.util\\.(Collections\\$(Unmodifiable|Checked).*|.*SubMap|.*Map\\$(Linked)?KeySet)");

	private final List<Pair> keyed = new ArrayList<>();

	private final Map<Object, Object> enclosing = new IdentityHashMap<>();

	private ValueComparison() {
	}

	/**
	 * Return the first difference, or {@code null} if there is none.
	 */
	public static @Nullable String difference(@Nullable Object value, @Nullable Object copy) {
		ValueComparison comparison = new ValueComparison();
		try {
			comparison.compare("", value, copy);
			comparison.keyed.forEach(Pair::compareBehavior);
			return null;
		}
		catch (Difference ex) {
			return ex.getMessage();
		}
	}

	private void compare(String path, @Nullable Object value, @Nullable Object copy) {
		if (value == null || copy == null) {
			expect(path, "class", className(value), className(copy));
		}
		else if (this.enclosing.containsKey(value)) {
			expect(path, "cycle", "closed", (this.enclosing.get(value) == copy) ? "closed" : "open");
		}
		else {
			this.enclosing.put(value, copy);
			try {
				compareObjects(path, value, copy);
			}
			finally {
				this.enclosing.remove(value);
			}
		}
	}

	private void compareObjects(String path, Object value, Object copy) {
		if (value instanceof Collection || value instanceof Map) {
			try {
				compareContainers(path, value, copy);
			}
			catch (Difference ex) {
				throw new Difference(ex.getMessage() + ", within a " + className(value));
			}
			return;
		}
		expect(path, "class", className(value), className(copy));
		if (value.getClass().isArray()) {
			compareInOrder(path, arrayElements(value).toList(), arrayElements(copy).toList());
		}
		else if (value instanceof Optional<?> optional) {
			compare(path, optional.orElse(null), ((Optional<?>) copy).orElse(null));
		}
		else if (value instanceof AtomicReference<?> reference) {
			compare(path, reference.get(), ((AtomicReference<?>) copy).get());
		}
		else if (value instanceof Enum || value.getClass().getModule().isNamed()) {
			expect(path, "content", describe(value), describe(copy));
		}
		else {
			ReflectionUtils.doWithFields(value.getClass(),
					(field) -> compare(path + "." + field.getName(), read(field, value), read(field, copy)),
					(field) -> !Modifier.isStatic(field.getModifiers()) && !Modifier.isTransient(field.getModifiers())
							&& !(value instanceof JsonNode && field.getName().equals("_nodeFactory")));
		}
	}

	private void compareContainers(String path, Object value, Object copy) {
		String type = className(value);
		if (KIND_ONLY.matcher(type).matches()) {
			boolean plain = KIND_ONLY.matcher(className(copy)).matches() || className(copy).equals(type);
			expect(path, "class", kind(value), plain ? kind(copy) : className(copy));
		}
		else if (VIEW.matcher(type).matches()) {
			expect(path, "kind", kind(value), kind(copy));
		}
		else {
			// The JDK has a subclass of each list wrapper that only adds a marker
			expect(path, "class", type.replace("RandomAccess", ""), className(copy).replace("RandomAccess", ""));
		}
		// The key set of a map with a lambda only keeps its present order
		if (isSorted(value) && !(type.endsWith("$KeySet") && comparator(value).contains("Lambda"))) {
			expect(path, "comparator", comparator(value), comparator(copy));
		}
		if (value instanceof BlockingQueue<?> queue) {
			expect(path, "capacity", "" + queue.remainingCapacity(),
					"" + ((BlockingQueue<?>) copy).remainingCapacity());
		}
		if (hasOrder(value) || hasOrder(copy)) {
			compareInOrder(path, content(value), content(copy));
		}
		else {
			compareInAnyOrder(path, content(value), content(copy));
		}
		if (value instanceof Set || value instanceof Map) {
			this.keyed.add(new Pair(path, value, copy));
		}
	}

	private void compareInOrder(String path, List<?> elements, List<?> copies) {
		expect(path, "size", "" + elements.size(), "" + copies.size());
		for (int i = 0; i < elements.size(); i++) {
			compare(path + "[" + i + "]", elements.get(i), copies.get(i));
		}
	}

	private void compareInAnyOrder(String path, List<?> elements, List<?> copies) {
		expect(path, "size", "" + elements.size(), "" + copies.size());
		List<?> candidates = new ArrayList<>(copies);
		for (Object element : elements) {
			int index = IntStream.range(0, candidates.size())
				.filter((i) -> matches(path, element, candidates.get(i)))
				.findFirst()
				.orElse(0);
			compare(path + "[*]", element, candidates.remove(index));
		}
	}

	private boolean matches(String path, @Nullable Object value, @Nullable Object copy) {
		int size = this.keyed.size();
		try {
			compare(path, value, copy);
			return true;
		}
		catch (Difference ex) {
			return false;
		}
		finally {
			this.keyed.subList(size, this.keyed.size()).clear();
		}
	}

	/**
	 * Return whether a container specifies its iteration order, in contrast to hash
	 * tables and heaps.
	 */
	private static boolean hasOrder(Object container) {
		return keys(container).spliterator().hasCharacteristics(Spliterator.ORDERED)
				|| className(container).matches(".*(Enum(Set|Map)|CopyOnWriteArraySet)");
	}

	private static boolean isSorted(Object container) {
		return container instanceof SortedSet || container instanceof SortedMap || container instanceof PriorityQueue
				|| container instanceof PriorityBlockingQueue;
	}

	private static String comparator(Object container) {
		if (!isSorted(container)) {
			return "none";
		}
		Comparator<?> order = (container instanceof SortedSet<?> set) ? set.comparator()
				: (container instanceof SortedMap<?, ?> map) ? map.comparator()
						: (container instanceof PriorityQueue<?> queue) ? queue.comparator()
								: ((PriorityBlockingQueue<?>) container).comparator();
		return (order == null || order == Comparator.naturalOrder()) ? "natural" : className(order);
	}

	private static String kind(Object container) {
		return (container instanceof Map) ? "a map" : (container instanceof Set) ? "a set" : "a list";
	}

	private static Collection<?> keys(Object container) {
		return (container instanceof Map<?, ?> map) ? map.keySet() : (Collection<?>) container;
	}

	private static List<?> content(Object container) {
		return (container instanceof Map<?, ?> map)
				? map.entrySet().stream().map((entry) -> new Entry(entry.getKey(), entry.getValue())).toList()
				: new ArrayList<>((Collection<?>) container);
	}

	private static Stream<?> arrayElements(Object array) {
		return IntStream.range(0, Array.getLength(array)).mapToObj((i) -> Array.get(array, i));
	}

	private static String describe(Object value) {
		if (value instanceof Enum<?> constant) {
			return constant.name();
		}
		if (value instanceof Date date) {
			return date.getTime() + " " + date;
		}
		if (value instanceof Calendar calendar) {
			return "%d %s %d %d".formatted(calendar.getTimeInMillis(), calendar.getTimeZone().getID(),
					calendar.getFirstDayOfWeek(), calendar.getMinimalDaysInFirstWeek());
		}
		if (value instanceof Random random) {
			Random clone = SerializationUtils.clone(random);
			return clone.nextGaussian() + " " + clone.nextLong();
		}
		if (value instanceof Pattern pattern) {
			// A deserialized pattern has all its flags only after its first use
			return "%s %s %s %d".formatted(pattern, pattern.matcher("aB").matches(), pattern.matcher("AB").matches(),
					pattern.flags());
		}
		return (value instanceof ZonedDateTime time) ? time.toOffsetDateTime() + " " + time.getZone()
				: value.toString();
	}

	private static @Nullable Object read(Field field, Object owner) {
		field.setAccessible(true);
		return ReflectionUtils.getField(field, owner);
	}

	private static String className(@Nullable Object value) {
		return (value != null) ? value.getClass().getName() : "null";
	}

	private static void expect(String path, String aspect, String expected, String actual) {
		if (!expected.equals(actual)) {
			throw new Difference("the %s of '%s' was <%s>, but is <%s>".formatted(aspect, path, expected, actual));
		}
	}

	private record Entry(@Nullable Object key, @Nullable Object value) {

	}

	/**
	 * A set or a map with its copy.
	 */
	private record Pair(String path, Object value, Object copy) {

		void compareBehavior() {
			String name = " of a %s that is now a %s".formatted(className(this.value), className(this.copy));
			for (Object key : keys(this.value)) {
				if (key instanceof String text && !text.equals(text.toUpperCase(Locale.ROOT))) {
					String other = text.toUpperCase(Locale.ROOT);
					expect(this.path, "lookup" + name, "" + finds(this.value, other), "" + finds(this.copy, other));
				}
			}
			if (hasOrder(this.value) && keys(this.value).size() > 1) {
				compareOrderAfter("order after a read" + name, Pair::readFirst);
				compareOrderAfter("order after an insertion" + name, Pair::reinsertFirst);
			}
		}

		private static boolean finds(Object container, String key) {
			return keys(container).contains(key);
		}

		private void compareOrderAfter(String aspect, Consumer<Object> action) {
			String expected = positionOfFirstAfter(action, this.value);
			if (expected != null) {
				expect(this.path, aspect, expected, String.valueOf(positionOfFirstAfter(action, this.copy)));
			}
		}

		private static @Nullable String positionOfFirstAfter(Consumer<Object> action, Object container) {
			Object first = keys(container).iterator().next();
			try {
				action.accept(container);
			}
			catch (UnsupportedOperationException ex) {
				return null;
			}
			return (keys(container).iterator().next() == first) ? "unchanged" : "changed";
		}

		private static void readFirst(Object container) {
			if (container instanceof Map<?, ?> map) {
				map.get(map.keySet().iterator().next());
			}
		}

		@SuppressWarnings("unchecked")
		private static void reinsertFirst(Object container) {
			Object first = keys(container).iterator().next();
			if (container instanceof Map) {
				((Map<Object, Object>) container).put(first, ((Map<?, ?>) container).remove(first));
			}
			else {
				// Fails before anything is removed if the set does not support additions
				((Set<Object>) container).add(first);
				((Set<?>) container).remove(first);
				((Set<Object>) container).add(first);
			}
		}

	}

	private static final class Difference extends RuntimeException {

		private static final long serialVersionUID = 1L;

		Difference(String message) {
			super(message, null, false, false);
		}

	}

}
