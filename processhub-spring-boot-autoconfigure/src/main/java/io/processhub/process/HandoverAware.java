/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

import org.jspecify.annotations.Nullable;

/**
 * May be implemented by a process whose state moves with it to another node.
 *
 * @param <S> the type of the state, which must be serializable by Hazelcast
 * @since 0.1.0
 */
public interface HandoverAware<S> {

	/**
	 * Return the state to hand over. Called after the last message was handled, before
	 * {@link ProcessLifecycle#stopping}, on a worker thread. The instance must not change
	 * what it has returned: it may be serialized later.
	 * <p>
	 * If the state is durable, this is also called between two messages of a process that
	 * goes on, with {@code CLUSTER} and {@code STORE} after each change, and what it
	 * returns is serialized at once. So it must not end anything.
	 * @return the state, or {@code null} for none
	 */
	@Nullable S handoverState();

	/**
	 * Restore the state of the previous instance. Called before
	 * {@link ProcessLifecycle#started}, on a worker thread, and only if there is a state.
	 * @param state the state
	 */
	void restoreState(S state);

}
