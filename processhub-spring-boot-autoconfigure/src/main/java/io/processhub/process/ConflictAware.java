/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.process;

/**
 * Implemented by a process that can merge its state with that of a duplicate instance. If
 * both sides of a network partition ran the process, one instance survives when the
 * partition heals. The other instance stops, and its state is passed to the survivor.
 *
 * @param <S> the type of the state, which must be serializable by Hazelcast
 * @since 0.1.0
 */
public interface ConflictAware<S> extends HandoverAware<S> {

	/**
	 * Merge the state of a duplicate instance that was stopped in favor of this one.
	 * Invoked once for each duplicate, between two messages, on a handler thread. This
	 * happens some time after the partition has healed, so further messages may have been
	 * handled in the meantime. The method can be invoked again if its changes have been
	 * lost, for example with the node of this instance.
	 * <p>
	 * If the method throws an exception, this instance continues unless
	 * {@link io.processhub.annotation.HubProcess#onError()} specifies otherwise. The
	 * other state is then lost, which is logged.
	 * @param other the result of {@link #handoverState()} of the other instance, obtained
	 * before its {@link ProcessLifecycle#stopping}; never {@code null}
	 */
	void mergeState(S other);

}
