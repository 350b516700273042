/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.value;

import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.util.LinkedCaseInsensitiveMap;

/**
 * Unwraps the unmodifiable and the checked views of {@link Collections} for
 * serialization. A view is not read back as a view. Serializing the container inside it
 * preserves the behavior that the view had from that container, such as its comparator.
 */
public final class ContainerViews {

	private static final Map<Class<?>, View> VIEWS = new ConcurrentHashMap<>();

	private ContainerViews() {
	}

	/**
	 * Return the container to serialize in place of a view. An unmodifiable set or map is
	 * unwrapped only if the inner container has a special key lookup, such as a
	 * comparator.
	 * @param container any object
	 * @return the inner container, or the argument if only its elements matter
	 */
	public static Object resolve(Object container) {
		View view = viewOf(container.getClass());
		if (view != View.UNMODIFIABLE && view != View.CHECKED) {
			return container;
		}
		Object inner = resolve(ContainerProbes.delegateOf(container));
		return (view == View.CHECKED || hasOwnLookup(ContainerWrapper.innermost(inner))) ? inner : container;
	}

	/**
	 * Return whether a container is a view that accepts no new elements and does not
	 * expose its comparator. If the comparator cannot be serialized, it is enough to
	 * preserve the current order of such a view.
	 * @param container any object
	 * @return whether it is an unmodifiable set or map, or the key set of a sorted map
	 */
	public static boolean hasFixedOrder(Object container) {
		View view = viewOf(container.getClass());
		return view == View.UNMODIFIABLE || view == View.SORTED_KEYS;
	}

	/**
	 * Return the keys of a map, or the elements of a collection.
	 * @param container a map or a collection
	 * @return the keys or the elements, which are not copied
	 */
	public static Collection<?> keysOf(Object container) {
		return (container instanceof Map<?, ?> map) ? map.keySet() : (Collection<?>) container;
	}

	static boolean delegates(Object container) {
		View view = viewOf(container.getClass());
		return view == View.UNMODIFIABLE || view == View.CHECKED;
	}

	private static View viewOf(Class<?> type) {
		if (type.getClassLoader() != null) {
			return View.NONE;
		}
		View known = VIEWS.get(type);
		return (known != null) ? known : VIEWS.computeIfAbsent(type, View::of);
	}

	private static boolean hasOwnLookup(Object container) {
		return container instanceof SortedSet || container instanceof SortedMap
				|| container instanceof LinkedCaseInsensitiveMap || container instanceof IdentityHashMap
				|| ContainerWrapper.of(container) == ContainerWrapper.ACCESS_ORDER;
	}

	private enum View {

		NONE, UNMODIFIABLE, CHECKED, SORTED_KEYS;

		static View of(Class<?> type) {
			String name = type.getName();
			boolean sorted = SortedContainers.isSorted(type);
			if (sorted && name.startsWith("java.util.") && name.endsWith("$KeySet")) {
				return SORTED_KEYS;
			}
			if (type.getEnclosingClass() != Collections.class) {
				return NONE;
			}
			boolean keyed = Set.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type);
			if (name.contains("$Unmodifiable") && keyed && !sorted) {
				return UNMODIFIABLE;
			}
			return name.contains("$Checked") ? CHECKED : NONE;
		}

	}

}
