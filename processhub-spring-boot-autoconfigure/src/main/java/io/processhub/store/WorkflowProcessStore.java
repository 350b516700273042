/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

import java.util.Collection;
import java.util.List;
import java.util.function.BiPredicate;

/**
 * A {@link ProcessStore} that also supports projections and expiry. Projections also need
 * {@link #transaction()}, and both need {@link #list} and {@link #state}.
 *
 * @since 0.1.0
 */
public interface WorkflowProcessStore extends ProcessStore {

	/**
	 * Atomically {@linkplain #remove remove} those of the given processes that meet a
	 * condition. If the calling thread has a {@linkplain #transaction() transaction}, the
	 * removal is part of it.
	 * @param hub the hub id
	 * @param ids the process ids
	 * @param condition receives each process that has not been removed yet, and whether
	 * the process is passivated
	 * @return the processes that this call has removed
	 */
	List<StoredProcess> removeIf(String hub, Collection<String> ids, BiPredicate<StoredProcess, Boolean> condition);

	/**
	 * Read the state of a process, and keep others from changing the state until the
	 * transaction of the calling thread ends.
	 * @param hub the hub id
	 * @param id the process id
	 * @return the state, or {@link StoredState#NONE} if there is no such process
	 * @throws IllegalStateException if there is no {@linkplain #transaction()
	 * transaction}
	 */
	StoredState lockState(String hub, String id);

}
