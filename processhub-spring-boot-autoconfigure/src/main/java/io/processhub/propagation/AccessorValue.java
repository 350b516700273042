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
	public void set(Object value) {
		this.accessor.setValue(value);
	}

	@Override
	public void restore(@Nullable Object previous) {
		if (previous != null) {
			this.accessor.restore(previous);
		}
		else {
			this.accessor.restore();
		}
	}

	@Override
	public void checkClearable() {
		try {
			// An accessor may keep a stack, so each restore needs a preceding setValue
			this.accessor.setValue();
		}
		catch (IllegalStateException ex) {
			// The default implementation has thrown. Overriding restore() is sufficient
		}
		this.accessor.restore();
	}

}
