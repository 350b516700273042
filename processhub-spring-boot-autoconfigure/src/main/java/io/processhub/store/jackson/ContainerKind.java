/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store.jackson;

import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.Hashtable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Properties;
import java.util.Queue;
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
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.DelayQueue;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.PriorityBlockingQueue;
import java.util.function.Supplier;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.util.LinkedCaseInsensitiveMap;
import org.springframework.util.LinkedMultiValueMap;

import io.processhub.value.ContainerViews;
import io.processhub.value.ContainerWrapper;
import io.processhub.value.SortedContainers;

/**
 * The behavior of a collection or map, apart from its elements. All unsorted lists are of
 * one kind, as are all unsorted sets and all unsorted maps.
 *
 * @param type the class that is created when the container is read
 * @param comparator its comparator, or {@code null} if it has none or the natural one
 * @param capacity the capacity of a bounded queue, otherwise 0
 * @param wrappers the wrappers around that container, the outermost first
 */
record ContainerKind(Class<?> type, @Nullable Comparator<?> comparator, int capacity, List<ContainerWrapper> wrappers) {

	static final ContainerKind LIST = new ContainerKind(ArrayList.class, null, 0);

	static final ContainerKind SET = new ContainerKind(LinkedHashSet.class, null, 0);

	static final ContainerKind MAP = new ContainerKind(LinkedHashMap.class, null, 0);

	private static final Map<Class<?>, Factory> FACTORIES = new HashMap<>();

	private static final Map<String, Class<?>> BY_NAME = new HashMap<>();

	private static final ClassValue<ContainerKind> BY_CLASS = new ClassValue<>() {

		@Override
		protected ContainerKind computeValue(Class<?> type) {
			return classify(type);
		}

	};

	static {
		Stream
			.<Supplier<Object>>of(ArrayList::new, LinkedHashSet::new, LinkedHashMap::new, LinkedList::new,
					ArrayDeque::new, ConcurrentHashMap::new, ConcurrentHashMap::newKeySet, ConcurrentLinkedQueue::new,
					ConcurrentLinkedDeque::new, CopyOnWriteArrayList::new, CopyOnWriteArraySet::new,
					LinkedTransferQueue::new, DelayQueue::new, IdentityHashMap::new, LinkedCaseInsensitiveMap::new,
					LinkedMultiValueMap::new, Vector::new, Stack::new, Hashtable::new, Properties::new)
			.forEach((supplier) -> add((order, capacity) -> supplier.get()));
		BY_NAME.put(EnumSet.class.getName(), EnumSet.class);
		BY_NAME.put(EnumMap.class.getName(), EnumMap.class);
		add((order, capacity) -> new TreeMap<>(order));
		add((order, capacity) -> new TreeSet<>(order));
		add((order, capacity) -> new ConcurrentSkipListMap<>(order));
		add((order, capacity) -> new ConcurrentSkipListSet<>(order));
		add((order, capacity) -> new PriorityQueue<>(order));
		add((order, capacity) -> new PriorityBlockingQueue<>(1, order));
		add((order, capacity) -> new ArrayBlockingQueue<>(capacity));
		add((order, capacity) -> new LinkedBlockingQueue<>((capacity > 0) ? capacity : Integer.MAX_VALUE));
		add((order, capacity) -> new LinkedBlockingDeque<>((capacity > 0) ? capacity : Integer.MAX_VALUE));
	}

	ContainerKind(Class<?> type, @Nullable Comparator<?> comparator, int capacity) {
		this(type, comparator, capacity, List.of());
	}

	private static void add(Factory factory) {
		Class<?> type = factory.create(null, 1).getClass();
		FACTORIES.put(type, factory);
		BY_NAME.put(type.getName(), type);
	}

	/**
	 * Return the class with the given name if it is a standard container, that is, a
	 * collection or map that the codec can create itself. Otherwise return {@code null}.
	 */
	static @Nullable Class<?> standard(String name) {
		return BY_NAME.get(name);
	}

	static ContainerKind of(Object value) {
		Object container = ContainerViews.resolve(value);
		ContainerWrapper wrapper = ContainerWrapper.of(container);
		if (wrapper != null) {
			ContainerKind inner = of(wrapper.unwrap(container));
			return new ContainerKind(inner.type, inner.comparator, inner.capacity,
					Stream.concat(Stream.of(wrapper), inner.wrappers.stream()).toList());
		}
		ContainerKind kind = BY_CLASS.get(container.getClass());
		if (kind.isPlain()) {
			return kind;
		}
		long capacity = (container instanceof BlockingQueue<?> queue) ? (long) queue.remainingCapacity() + queue.size()
				: 0;
		return new ContainerKind(kind.type, SortedContainers.comparatorOf(container),
				(capacity < Integer.MAX_VALUE) ? (int) capacity : 0);
	}

	private static ContainerKind classify(Class<?> type) {
		Class<?> kind = (FACTORIES.containsKey(type) || type == EnumMap.class || isSubclass(type)) ? type
				: EnumSet.class.isAssignableFrom(type) ? EnumSet.class : standardClass(type);
		return Stream.of(LIST, SET, MAP)
			.filter((plain) -> plain.type == kind)
			.findFirst()
			.orElseGet(() -> new ContainerKind(kind, null, 0));
	}

	/**
	 * Return whether a class extends a concrete container of the JDK.
	 */
	static boolean isSubclass(Class<?> type) {
		return !NameableClasses.isJdk(type) && !FACTORIES.containsKey(type) && jdkSuperclass(type) != Object.class
				&& !Modifier.isAbstract(jdkSuperclass(type).getModifiers());
	}

	private static Class<?> jdkSuperclass(Class<?> type) {
		return NameableClasses.isJdk(type) ? type : jdkSuperclass(type.getSuperclass());
	}

	private static Class<?> standardClass(Class<?> type) {
		if (Map.class.isAssignableFrom(type)) {
			return SortedMap.class.isAssignableFrom(type) ? SortedContainers.standardClass(type) : LinkedHashMap.class;
		}
		if (Set.class.isAssignableFrom(type)) {
			return SortedSet.class.isAssignableFrom(type) ? TreeSet.class : LinkedHashSet.class;
		}
		return Queue.class.isAssignableFrom(type) ? type : ArrayList.class;
	}

	/**
	 * Return whether a container class is mutable, judging by its name.
	 */
	static boolean isMutable(Class<?> type) {
		return Stream.of("Immutable", "Unmodifiable", "Empty", "Singleton").noneMatch(type.getName()::contains);
	}

	boolean isPlain() {
		return this == LIST || this == SET || this == MAP;
	}

	/**
	 * Return the class of the outermost wrapper, or that of the container itself if it is
	 * not wrapped.
	 */
	Class<?> outerType() {
		return this.wrappers.isEmpty() ? this.type : this.wrappers.get(0).type();
	}

	/**
	 * Return whether this kind describes a container of the given class that is not
	 * wrapped.
	 */
	boolean is(Class<?> type) {
		return this.type == type && this.wrappers.isEmpty();
	}

	boolean isStandard() {
		return FACTORIES.containsKey(this.type);
	}

	boolean isOfEnums() {
		return this.type == EnumMap.class || this.type == EnumSet.class;
	}

	/**
	 * If the container class is an application's subclass of a JDK container, return the
	 * kind for that JDK container. Otherwise return this kind.
	 */
	ContainerKind withoutSubclass() {
		return isSubclass(this.type) ? new ContainerKind(classify(jdkSuperclass(this.type)).type, this.comparator,
				this.capacity, this.wrappers) : this;
	}

	/**
	 * Return whether a container of this kind behaves like one of another kind.
	 * Comparators are compared by class, because lambdas have no equality.
	 */
	boolean isLike(@Nullable ContainerKind other) {
		return other != null && this.type == other.type && this.capacity == other.capacity
				&& this.wrappers.equals(other.wrappers) && Comparators.areAlike(this.comparator, other.comparator);
	}

	/**
	 * Create a container of this kind, without its wrappers, and fill it from the given
	 * list or map. The class must be one for which the codec has a factory.
	 */
	@SuppressWarnings("unchecked")
	Object create(Object content) {
		Object container = Objects.requireNonNull(FACTORIES.get(this.type))
			.create((Comparator<Object>) this.comparator, this.capacity);
		if (content instanceof Map<?, ?> entries) {
			((Map<Object, Object>) container).putAll(entries);
		}
		else {
			((Collection<Object>) container).addAll((Collection<Object>) content);
		}
		return container;
	}

	/**
	 * Creates an empty container.
	 */
	@FunctionalInterface
	private interface Factory {

		Object create(@Nullable Comparator<Object> order, int capacity);

	}

}
