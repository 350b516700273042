/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.Stack;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.Vector;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.data.domain.PageImpl;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.SliceImpl;
import org.springframework.util.Assert;
import org.springframework.util.LinkedCaseInsensitiveMap;

import io.processhub.value.Draw.Codec;

/**
 * The shapes that contain other shapes: each declared type of a collection or a map, with
 * every implementation, view and wrapper of the JDK that fits it.
 */
final class ContainerShapes {

	private static final List<Class<?>> COLLECTIONS = List.of(List.class, List.class, List.class, Set.class, Set.class,
			Set.class, Collection.class, Iterable.class, Queue.class, Deque.class, BlockingQueue.class, ArrayList.class,
			LinkedList.class, HashSet.class, LinkedHashSet.class, ArrayDeque.class, CopyOnWriteArrayList.class);

	private static final List<Class<?>> SORTED_COLLECTIONS = List.of(Set.class, Queue.class, SortedSet.class,
			NavigableSet.class, TreeSet.class, PriorityQueue.class, ConcurrentSkipListSet.class);

	private static final List<Class<?>> MAPS = List.of(Map.class, Map.class, Map.class, Map.class, HashMap.class,
			LinkedHashMap.class, ConcurrentMap.class, ConcurrentHashMap.class);

	private static final List<Class<?>> SORTED_MAPS = List.of(Map.class, SortedMap.class, NavigableMap.class,
			TreeMap.class, ConcurrentSkipListMap.class);

	private ContainerShapes() {
	}

	static Shape collection(Random random, Shape element) {
		List<Class<?>> types = (element.sortable() && random.nextInt(3) == 0) ? SORTED_COLLECTIONS : COLLECTIONS;
		Class<?> declared = (element.constants() != null && random.nextInt(5) == 0) ? EnumSet.class
				: types.get(random.nextInt(types.size()));
		return Shape.of(declared.getName() + "<" + element.source() + ">", element.height() + 1, (draw) -> {
			List<@Nullable Object> elements = elements(draw, element);
			return fitting(declared, draw,
					() -> (declared == Set.class && draw.oneIn(20)) ? keySet(draw, element, elements)
							: collectionView(draw, fill(emptyCollection(draw, element), elements)));
		});
	}

	static Shape map(Random random, Shape key, Shape value) {
		List<Class<?>> types = (key.sortable() && random.nextInt(3) == 0) ? SORTED_MAPS : MAPS;
		Class<?> declared = (key.constants() != null && random.nextInt(5) == 0) ? EnumMap.class
				: types.get(random.nextInt(types.size()));
		return Shape.of("%s<%s, %s>".formatted(declared.getName(), key.source(), value.source()),
				Math.max(key.height(), value.height()) + 1, (draw) -> {
					Map<@Nullable Object, @Nullable Object> entries = entries(draw, key, value);
					return fitting(declared, draw, () -> mapView(draw, fill(emptyMap(draw, key), entries)));
				});
	}

	static Shape holder(Random random, Shape content) {
		BiFunction<String, Function<Draw, Object>, Shape> shape = (type, values) -> Shape
			.of(type + "<" + content.source() + ">", content.height() + 1, values);
		return switch (random.nextInt(5)) {
			case 0 -> shape.apply("org.springframework.data.domain.Page",
					(draw) -> new PageImpl<>(elements(draw, content), PageRequest.of(1, 40), 500));
			case 1 -> shape.apply("org.springframework.data.domain.Slice",
					(draw) -> new SliceImpl<>(elements(draw, content), PageRequest.of(0, 40), true));
			case 2 ->
				shape.apply(AtomicReference.class.getName(), (draw) -> new AtomicReference<>(draw.nullable(content)));
			default -> shape.apply(Optional.class.getName(), (draw) -> Optional.ofNullable(draw.nullable(content)));
		};
	}

	static Shape array(Shape element, Function<Draw, Class<?>> component) {
		return Shape.of(element.source() + "[]", element.height() + 1,
				(draw) -> elements(draw, element).toArray((Object[]) Array.newInstance(component.apply(draw), 0)));
	}

	static List<@Nullable Object> elements(Draw draw, Shape element) {
		List<@Nullable Object> elements = new ArrayList<>();
		for (int i = draw.size(); i > 0; i--) {
			elements.add(draw.nullable(element));
		}
		return elements;
	}

	static Map<@Nullable Object, @Nullable Object> entries(Draw draw, Shape key, Shape value) {
		Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
		elements(draw, key).forEach((each) -> entries.put(each, draw.nullable(value)));
		return entries;
	}

	private static Object fitting(Class<?> declared, Draw draw, Supplier<Object> candidates) {
		Object container = Stream.generate(candidates).filter(declared::isInstance).findFirst().orElseThrow();
		return draw.isSortedByLambda(container) ? draw.refusable(container, Codec.values()) : container;
	}

	static Collection<@Nullable Object> fill(Collection<@Nullable Object> collection, List<@Nullable Object> elements) {
		// An identity set with equal elements would be refused
		((collection instanceof Set) ? new LinkedHashSet<>(elements) : elements)
			.forEach((element) -> unlessNullIsRejected(collection, element, element, () -> collection.add(element)));
		return collection;
	}

	static Map<@Nullable Object, @Nullable Object> fill(Map<@Nullable Object, @Nullable Object> map,
			Map<@Nullable Object, @Nullable Object> entries) {
		entries.forEach((key, value) -> unlessNullIsRejected(map, key, value, () -> map.put(key, value)));
		return map;
	}

	private static void unlessNullIsRejected(Object container, @Nullable Object key, @Nullable Object value,
			Runnable addition) {
		try {
			addition.run();
		}
		catch (NullPointerException ex) {
			Assert.state(key == null || value == null, () -> container.getClass() + " has failed: " + ex);
		}
	}

	@SuppressWarnings({ "unchecked", "rawtypes" })
	private static Collection<@Nullable Object> emptyCollection(Draw draw, Shape element) {
		if (element.constants() != null && draw.oneIn(4)) {
			return EnumSet.noneOf((Class) element.constants().apply(draw));
		}
		if (element.sortable() && draw.oneIn(3)) {
			Comparator<Object> order = order(draw, element);
			return draw.sortedBy(order,
					draw.<Collection<@Nullable Object>>oneOf(new TreeSet<>(order), new TreeSet<>(order),
							new PriorityQueue<>(order), new PriorityBlockingQueue<>(1, order),
							new ConcurrentSkipListSet<>(order)));
		}
		if (draw.oneIn(12)) {
			Map map = emptyMap(draw, element);
			return draw.viewOf(map, Collections.newSetFromMap(map));
		}
		return draw
			.<Supplier<Collection<@Nullable Object>>>oneOf(ArrayList::new, ArrayList::new, ArrayList::new, HashSet::new,
					LinkedHashSet::new, LinkedHashSet::new, LinkedList::new, Vector::new, Stack::new, ArrayDeque::new,
					CopyOnWriteArrayList::new, CopyOnWriteArraySet::new, ConcurrentHashMap::newKeySet,
					ConcurrentLinkedQueue::new, ConcurrentLinkedDeque::new, LinkedTransferQueue::new,
					LinkedBlockingQueue::new, () -> new LinkedBlockingQueue<>(50), () -> new LinkedBlockingDeque<>(60),
					() -> new ArrayBlockingQueue<>(40), () -> Collections.asLifoQueue(new ArrayDeque<>()))
			.get();
	}

	@SuppressWarnings({ "unchecked", "rawtypes" })
	private static Map<@Nullable Object, @Nullable Object> emptyMap(Draw draw, Shape key) {
		if (key.constants() != null && draw.oneIn(4)) {
			return new EnumMap(key.constants().apply(draw));
		}
		if (key.isString() && draw.oneIn(8)) {
			return (Map) new LinkedCaseInsensitiveMap<>();
		}
		if (key.sortable() && draw.oneIn(3)) {
			Comparator<Object> order = order(draw, key);
			return draw.sortedBy(order, draw.oneIn(3) ? new ConcurrentSkipListMap<>(order) : new TreeMap<>(order));
		}
		return draw
			.<Supplier<Map<@Nullable Object, @Nullable Object>>>oneOf(HashMap::new, HashMap::new, LinkedHashMap::new,
					LinkedHashMap::new, () -> new HashMap<>(256), () -> new LinkedHashMap<>(16, 0.75f, true),
					ConcurrentHashMap::new, Hashtable::new, IdentityHashMap::new)
			.get();
	}

	@SuppressWarnings({ "unchecked", "rawtypes" })
	private static @Nullable Comparator<Object> order(Draw draw, Shape element) {
		if (draw.oneIn(25)) {
			return (one, other) -> ((Comparable) other).compareTo(Objects.requireNonNull(one));
		}
		if (element.isString() && draw.oneIn(3)) {
			return (Comparator) draw.oneOf(String.CASE_INSENSITIVE_ORDER, String.CASE_INSENSITIVE_ORDER.reversed());
		}
		return draw.<@Nullable Comparator>oneOf(null, null, Comparator.naturalOrder(), Comparator.reverseOrder(),
				Descending.INSTANCE, new Ascending());
	}

	private static Object keySet(Draw draw, Shape key, List<@Nullable Object> keys) {
		Map<@Nullable Object, @Nullable Object> map = (key.sortable() && draw.oneIn(2))
				? new TreeMap<>(order(draw, key)) : new LinkedHashMap<>();
		keys.stream().filter(Objects::nonNull).forEach((each) -> map.put(each, true));
		return map.keySet();
	}

	private static Object collectionView(Draw draw, Collection<@Nullable Object> inner) {
		if (!draw.oneIn(3)) {
			return inner;
		}
		List<Supplier<Collection<@Nullable Object>>> views = new ArrayList<>();
		views.add(() -> Collections.synchronizedCollection(inner));
		views.add(() -> Collections.unmodifiableCollection(inner));
		if (inner instanceof List<@Nullable Object> list) {
			views.addAll(List.of(() -> Collections.synchronizedList(list), () -> Collections.unmodifiableList(list),
					() -> Collections.checkedList(list, Object.class), () -> list.subList(0, list.size() / 2),
					() -> list.stream().toList(), () -> Arrays.asList(list.toArray()),
					() -> list.isEmpty() ? Collections.emptyList() : Collections.singletonList(list.get(0))));
		}
		if (inner instanceof Set<@Nullable Object> set) {
			views.addAll(List.of(() -> Collections.synchronizedSet(set), () -> Collections.unmodifiableSet(set),
					() -> Collections.checkedSet(set, Object.class),
					() -> set.stream().filter(Objects::nonNull).collect(Collectors.toUnmodifiableSet())));
		}
		if (inner instanceof NavigableSet<@Nullable Object> set) {
			views.addAll(List.of(() -> Collections.synchronizedNavigableSet(set),
					() -> Collections.synchronizedSortedSet(set), () -> Collections.unmodifiableSortedSet(set),
					() -> set.isEmpty() ? set : set.headSet(set.last(), true)));
		}
		return collectionView(draw, draw.viewOf(inner, draw.oneOf(views).get()));
	}

	private static Object mapView(Draw draw, Map<@Nullable Object, @Nullable Object> inner) {
		if (!draw.oneIn(3)) {
			return inner;
		}
		List<Supplier<Map<@Nullable Object, @Nullable Object>>> views = new ArrayList<>(
				List.of(() -> Collections.synchronizedMap(inner), () -> Collections.unmodifiableMap(inner),
						() -> Collections.checkedMap(inner, Object.class, Object.class),
						() -> inner.entrySet()
							.stream()
							.filter((entry) -> entry.getKey() != null && entry.getValue() != null)
							.collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue))));
		if (inner instanceof NavigableMap<@Nullable Object, @Nullable Object> map) {
			views.addAll(List.of(() -> Collections.synchronizedNavigableMap(map),
					() -> Collections.synchronizedSortedMap(map), () -> Collections.unmodifiableSortedMap(map),
					() -> map.isEmpty() ? map : map.headMap(map.lastKey(), true)));
		}
		return mapView(draw, draw.viewOf(inner, draw.oneOf(views).get()));
	}

	enum Descending implements Comparator<Comparable<Object>> {

		INSTANCE;

		@Override
		public int compare(Comparable<Object> one, Comparable<Object> other) {
			return other.compareTo(Objects.requireNonNull(one));
		}

	}

	static final class Ascending implements Comparator<Comparable<Object>> {

		@Override
		public int compare(Comparable<Object> one, Comparable<Object> other) {
			return one.compareTo(Objects.requireNonNull(other));
		}

	}

}
