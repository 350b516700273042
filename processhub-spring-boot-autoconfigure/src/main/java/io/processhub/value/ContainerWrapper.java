/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

import org.jspecify.annotations.Nullable;

/**
 * A behavior that the JDK adds to another collection or map, such as synchronization.
 * Such a container is serialized as the name of the constant plus the inner container,
 * both between nodes and in the store. The constants must therefore not be renamed.
 */
public enum ContainerWrapper {

	/**
	 * The result of {@link Collections#synchronizedCollection}.
	 */
	SYNCHRONIZED_COLLECTION(List.of(), (inner) -> Collections.synchronizedCollection((Collection<?>) inner)),

	/**
	 * The result of {@link Collections#synchronizedList}.
	 */
	SYNCHRONIZED_LIST(new LinkedList<>(), (inner) -> Collections.synchronizedList((List<?>) inner)),

	/**
	 * The result of {@link Collections#synchronizedSet}.
	 */
	SYNCHRONIZED_SET(Set.of(), (inner) -> Collections.synchronizedSet((Set<?>) inner)),

	/**
	 * The result of {@link Collections#synchronizedSortedSet}.
	 */
	SYNCHRONIZED_SORTED_SET(new TreeSet<>(), (inner) -> Collections.synchronizedSortedSet((SortedSet<?>) inner)),

	/**
	 * The result of {@link Collections#synchronizedNavigableSet}.
	 */
	SYNCHRONIZED_NAVIGABLE_SET(new TreeSet<>(),
			(inner) -> Collections.synchronizedNavigableSet((NavigableSet<?>) inner)),

	/**
	 * The result of {@link Collections#synchronizedMap}.
	 */
	SYNCHRONIZED_MAP(Map.of(), (inner) -> Collections.synchronizedMap((Map<?, ?>) inner)),

	/**
	 * The result of {@link Collections#synchronizedSortedMap}.
	 */
	SYNCHRONIZED_SORTED_MAP(new TreeMap<>(), (inner) -> Collections.synchronizedSortedMap((SortedMap<?, ?>) inner)),

	/**
	 * The result of {@link Collections#synchronizedNavigableMap}.
	 */
	SYNCHRONIZED_NAVIGABLE_MAP(new TreeMap<>(),
			(inner) -> Collections.synchronizedNavigableMap((NavigableMap<?, ?>) inner)),

	/**
	 * The result of {@link Collections#newSetFromMap}.
	 */
	SET_FROM_MAP(new HashMap<>(), ContainerWrapper::setFromMap),

	/**
	 * The result of {@link Collections#asLifoQueue}.
	 */
	LIFO_QUEUE(new ArrayDeque<>(), (inner) -> Collections.asLifoQueue((Deque<?>) inner)),

	/**
	 * The result of {@link Collections#unmodifiableCollection}. It must not be read back
	 * as a plain list: it compares by identity rather than by its elements, which matters
	 * if it is part of a map key.
	 */
	UNMODIFIABLE_COLLECTION(new ArrayList<>(), (inner) -> Collections.unmodifiableCollection((Collection<?>) inner)),

	/**
	 * A {@link LinkedHashMap} in access order.
	 */
	ACCESS_ORDER(Map.of(), ContainerWrapper::inAccessOrder);

	private static final Map<Class<?>, ContainerWrapper> BY_CLASS = new IdentityHashMap<>();

	static {
		for (ContainerWrapper wrapper : values()) {
			BY_CLASS.put(wrapper.type, wrapper);
		}
		BY_CLASS.put(Collections.synchronizedList(new ArrayList<>()).getClass(), SYNCHRONIZED_LIST);
	}

	private final UnaryOperator<Object> factory;

	private final Class<?> type;

	ContainerWrapper(Object sample, UnaryOperator<Object> factory) {
		this.factory = factory;
		this.type = factory.apply(sample).getClass();
	}

	/**
	 * Return the outermost wrapper of a container.
	 * @param container any object
	 * @return the wrapper, or {@code null} if there is none
	 */
	public static @Nullable ContainerWrapper of(Object container) {
		ContainerWrapper wrapper = BY_CLASS.get(container.getClass());
		return (wrapper != ACCESS_ORDER || ContainerProbes.isAccessOrdered((LinkedHashMap<?, ?>) container)) ? wrapper
				: null;
	}

	/**
	 * Return the wrapper with the given name, or {@code null} if there is none.
	 */
	public static @Nullable ContainerWrapper named(String name) {
		for (ContainerWrapper wrapper : values()) {
			if (wrapper.name().equals(name)) {
				return wrapper;
			}
		}
		return null;
	}

	/**
	 * Return the container inside all wrappers that delegate to another object.
	 */
	static Object innermost(Object container) {
		ContainerWrapper wrapper = BY_CLASS.get(container.getClass());
		boolean delegates = (wrapper != null && wrapper != ACCESS_ORDER && wrapper != UNMODIFIABLE_COLLECTION)
				|| ContainerViews.delegates(container);
		return delegates ? innermost(ContainerProbes.delegateOf(container)) : container;
	}

	/**
	 * Return the class of the containers that have this wrapper.
	 */
	public Class<?> type() {
		return this.type;
	}

	/**
	 * Return the container inside this wrapper, which must not be modified.
	 * @param container a container that has this wrapper
	 * @return the inner container
	 */
	public Object unwrap(Object container) {
		return switch (this) {
			case ACCESS_ORDER -> new LinkedHashMap<>((Map<?, ?>) container);
			case UNMODIFIABLE_COLLECTION -> new ArrayList<>((Collection<?>) container);
			default -> ContainerProbes.delegateOf(container);
		};
	}

	/**
	 * Add this wrapper to a container.
	 * @param inner a container that is not used elsewhere
	 * @return the wrapped container
	 */
	public Object wrap(Object inner) {
		return this.factory.apply(inner);
	}

	@SuppressWarnings("unchecked")
	private static Object setFromMap(Object inner) {
		Map<Object, Boolean> map = (Map<Object, Boolean>) inner;
		List<Object> keys = new ArrayList<>(map.keySet());
		map.clear();
		Set<Object> set = Collections.newSetFromMap(map);
		set.addAll(keys);
		return set;
	}

	private static Object inAccessOrder(Object inner) {
		Map<Object, Object> map = new LinkedHashMap<>(16, 0.75f, true);
		map.putAll((Map<?, ?>) inner);
		return map;
	}

}
