/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

import org.jspecify.annotations.Nullable;

/**
 * Implemented by a process whose state moves with it to another node.
 *
 * @param <S> the type of the state, which must be serializable by Hazelcast
 * @since 0.1.0
 */
public interface HandoverAware<S> {

	/**
	 * Return the state to hand over. Invoked on a worker thread after the last message
	 * has been handled, and before {@link ProcessLifecycle#stopping}. The instance must
	 * not modify the returned object afterwards, because it may be serialized later.
	 * <p>
	 * If the state is durable, this method is also invoked between two messages to take a
	 * snapshot, which is serialized immediately. With {@code CLUSTER} and {@code STORE},
	 * that happens after every change. Because the process keeps running, the method must
	 * not release resources or stop any work.
	 * @return the state, or {@code null} if there is none
	 */
	@Nullable S handoverState();

	/**
	 * Restore the state of the previous instance. Called before
	 * {@link ProcessLifecycle#started}, on a worker thread, and only if there is a state.
	 * @param state the state
	 */
	void restoreState(S state);

}
