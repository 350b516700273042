/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.hazelcast.value;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.processhub.value.ContainerViews;
import io.processhub.value.ContainerWrapper;
import io.processhub.value.SortedContainers;
import io.processhub.value.ValueRefusedException;

/**
 * Writes the containers whose behavior comes from another object: wrappers, views, and
 * the sorted components that the constructor of a record creates.
 *
 * @param values the writer for the inner containers
 * @param out the output
 * @param collections the writer for plain collections
 * @param warnings logs the comparators that are left out
 */
record WrapperWriter(ValueWriter values, ValueOutput out, CollectionWriter collections, ValueWarnings warnings) {

	static boolean isWrapped(Object container) {
		return ContainerWrapper.of(container) != null || ContainerViews.resolve(container) != container;
	}

	void writeWrapped(Object container) {
		ContainerWrapper wrapper = ContainerWrapper.of(container);
		if (wrapper == null) {
			writeView(container, () -> this.values.write(ContainerViews.resolve(container)));
			return;
		}
		if (wrapper == ContainerWrapper.UNMODIFIABLE_COLLECTION && !this.out.isInKey()) {
			this.collections.writePlain(container);
			return;
		}
		this.out.begin(ValueKind.WRAPPED, container).writeString(wrapper.name());
		// Lock the wrapper, because a synchronized wrapper guards its inner container
		// with its own monitor
		synchronized (container) {
			this.out.inside(container, true, () -> this.values.write(wrapper.unwrap(container)));
		}
	}

	/**
	 * Write a view with the given callback, which preserves its comparator. If the
	 * comparator cannot be serialized and the order of the view cannot change, write the
	 * view as a plain collection in its current order instead.
	 */
	void writeView(Object view, Runnable exactly) {
		int start = this.out.writer().size();
		int mark = this.out.visited().mark();
		try {
			exactly.run();
		}
		catch (ValueRefusedException ex) {
			if (!isAboutComparator(ex) || !ContainerViews.hasFixedOrder(view)) {
				throw ex;
			}
			this.out.writer().truncate(start);
			this.out.visited().reset(mark);
			this.collections.writePlain(view);
			this.warnings.withoutComparator(view, ex);
		}
	}

	/**
	 * Write a field or record component of an object. If it is a sorted collection whose
	 * comparator cannot be serialized, it is written without the comparator, provided
	 * that the constructor of the record sorts the elements in the same way again.
	 */
	void writePart(Object owner, ClassParts parts, int index, @Nullable Object content) {
		int start = this.out.writer().size();
		int mark = this.out.visited().mark();
		try {
			if (content != null && ContainerViews.hasFixedOrder(content)
					&& SortedContainers.isSorted(ReceivedValueConverter.raw(parts.parts().get(index).type()))) {
				// Write the comparator too, because the declared type exposes it, so
				// preserving only the order is not enough
				this.collections.writeSubstitute(content);
			}
			else {
				this.values.write(content);
			}
		}
		catch (ValueRefusedException ex) {
			if (content == null || !isAboutComparator(ex) || !isSortedByConstructor(owner, parts, index, content)) {
				throw ex;
			}
			this.out.writer().truncate(start);
			this.out.visited().reset(mark);
			this.collections.writePlain(content);
		}
	}

	private static boolean isAboutComparator(ValueRefusedException refusal) {
		return refusal.getPath().equals("comparator") || refusal.getPath().startsWith("comparator.");
	}

	private static boolean isSortedByConstructor(Object owner, ClassParts parts, int index, Object content) {
		Comparator<?> order = SortedContainers.comparatorOf(content);
		if (order == null || !owner.getClass().isRecord()) {
			return false;
		}
		try {
			@Nullable Object[] arguments = parts.parts().stream().map((part) -> part.of(owner)).toArray();
			arguments[index] = parts.fit(index, () -> plainCopy(content));
			Object created = parts.parts().get(index).of(parts.create(arguments, (each) -> true));
			Comparator<?> restored = SortedContainers.comparatorOf(created);
			return created != null && restored != null && created.getClass() == content.getClass()
					&& restored.getClass() == order.getClass() && keys(created).equals(keys(content));
		}
		catch (RuntimeException ex) {
			return false;
		}
	}

	private static Object plainCopy(Object container) {
		if (container instanceof Map<?, ?> map) {
			return new LinkedHashMap<>(map);
		}
		return (container instanceof Set<?> set) ? new LinkedHashSet<>(set) : keys(container);
	}

	private static List<?> keys(Object container) {
		return new ArrayList<>(ContainerViews.keysOf(container));
	}

}
