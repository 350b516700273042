/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the stored fields that a process class does not declare, from the restore of an
 * instance to its saves. Another release of the application may need them.
 */
final class UnknownFields {

	private static final Log logger = LogFactory.getLog(UnknownFields.class);

	private static final int MAX_REPORTED = 100;

	private final Map<InstanceKey, Map<String, ?>> values = new ConcurrentHashMap<>();

	private final ReferenceQueue<Object> collected = new ReferenceQueue<>();

	private final Set<String> reported = ConcurrentHashMap.newKeySet();

	private final Class<?> userClass;

	private final List<String> dropped;

	UnknownFields(Class<?> userClass, List<String> dropped) {
		this.userClass = userClass;
		this.dropped = dropped;
	}

	Map<String, ?> get(Object instance) {
		if (this.values.isEmpty()) {
			return Map.of();
		}
		removeCollected();
		return this.values.getOrDefault(new InstanceKey(instance, null), Map.of());
	}

	void set(Object instance, Map<String, ?> stored) {
		removeCollected();
		Map<String, ?> kept = new LinkedHashMap<>(stored);
		this.dropped.forEach(kept::remove);
		if (kept.isEmpty()) {
			this.values.remove(new InstanceKey(instance, null));
		}
		else {
			this.values.put(new InstanceKey(instance, this.collected), kept);
			kept.keySet().forEach(this::report);
		}
	}

	private void removeCollected() {
		for (Object key = this.collected.poll(); key != null; key = this.collected.poll()) {
			this.values.remove(key);
		}
	}

	private void report(String name) {
		if (this.reported.size() < MAX_REPORTED && this.reported.add(name)) {
			logger
				.warn(("The saved state of a %1$s has the field '%2$s', which the class lacks. The value is kept, in case "
						+ "another release needs it. If the field was renamed, annotate it with @FormerNames(\"%2$s\"). To "
						+ "delete the value, add droppedFields = \"%2$s\" to @HubProcess")
					.formatted(this.userClass.getName(), name));
		}
	}

	/**
	 * A weak key that compares by identity, because a process class may derive
	 * {@code equals} from its mutable state.
	 */
	private static final class InstanceKey extends WeakReference<Object> {

		private final int hash;

		InstanceKey(Object instance, @Nullable ReferenceQueue<Object> queue) {
			super(instance, queue);
			this.hash = System.identityHashCode(instance);
		}

		@Override
		public boolean equals(@Nullable Object other) {
			Object instance = get();
			return this == other || (instance != null && other instanceof InstanceKey key && key.refersTo(instance));
		}

		@Override
		public int hashCode() {
			return this.hash;
		}

	}

}
