/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.util.function.SingletonSupplier;

/**
 * Thrown by a {@link MessageStore} if it is unknown whether messages were added. The
 * messages may have been handled and deleted in the meantime, so only those with an
 * idempotency key are added again. Because a deletion frees the key, a store should also
 * provide a way to {@linkplain #wasCommitted() look up the outcome}.
 *
 * @since 0.1.0
 */
public class UncertainCommitException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final transient @Nullable Supplier<Boolean> outcome;

	/**
	 * Create a new {@code UncertainCommitException}.
	 * @param cause the failure of the commit
	 */
	public UncertainCommitException(Throwable cause) {
		this(cause, () -> false);
	}

	/**
	 * Create a new {@code UncertainCommitException} whose outcome can be looked up later.
	 * @param cause the failure of the commit
	 * @param outcome returns whether the commit has succeeded. It may block, and must
	 * throw an exception while the store is unavailable or the commit can still succeed
	 */
	public UncertainCommitException(Throwable cause, BooleanSupplier outcome) {
		super("The database did not confirm the commit", cause);
		this.outcome = SingletonSupplier.<Boolean>of(outcome::getAsBoolean);
	}

	/**
	 * Look up the outcome of the commit, unless an earlier call has done so. Blocks and
	 * fails like a method of the store.
	 * @return {@code true} if the messages were added; {@code false} if they were not, or
	 * if the store does not support the lookup
	 */
	public boolean wasCommitted() {
		return this.outcome != null && this.outcome.get();
	}

}
