/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.propagation;

import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import org.jspecify.annotations.Nullable;

import io.processhub.propagation.ThreadPropagation.ThreadValue;

/**
 * A thread-local value that is read and written through a {@link ThreadLocalAccessor}.
 */
record AccessorValue(ThreadLocalAccessor<Object> accessor) implements ThreadValue {

	/**
	 * Find the accessor for a key. The result is not cached, because accessors can be
	 * registered at any time.
	 */
	@SuppressWarnings("unchecked")
	static @Nullable ThreadValue find(String key) {
		for (ThreadLocalAccessor<?> accessor : ContextRegistry.getInstance().getThreadLocalAccessors()) {
			if (accessor.key().equals(key)) {
				return new AccessorValue((ThreadLocalAccessor<Object>) accessor);
			}
		}
		return null;
	}

	@Override
	public @Nullable Object get() {
		return this.accessor.getValue();
	}

	@Override
	public void set(@Nullable Object value) {
		if (value != null) {
			this.accessor.setValue(value);
		}
		else {
			this.accessor.restore();
		}
	}

}
