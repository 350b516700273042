/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

import org.springframework.core.Ordered;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The writes of one transaction to an {@link InMemoryProcessStore}. They are applied
 * atomically after the commit, so that no recipient reads a message that a later write of
 * the same transaction replaces.
 */
final class DeferredWrites implements TransactionSynchronization {

	private final InMemoryProcessStore store;

	private final List<InMemoryTransaction> parts = new ArrayList<>();

	private final Map<Object, Integer> sizeAtSavepoint = new IdentityHashMap<>();

	private DeferredWrites(InMemoryProcessStore store) {
		this.store = store;
	}

	/**
	 * Return the writes of the transaction that is open on the calling thread.
	 */
	static DeferredWrites of(InMemoryProcessStore store) {
		for (TransactionSynchronization each : TransactionSynchronizationManager.getSynchronizations()) {
			if (each instanceof DeferredWrites writes && writes.store == store) {
				return writes;
			}
		}
		DeferredWrites writes = new DeferredWrites(store);
		TransactionSynchronizationManager.registerSynchronization(writes);
		return writes;
	}

	void add(InMemoryTransaction part) {
		this.parts.add(part);
	}

	List<InMemoryTransaction> parts() {
		return List.copyOf(this.parts);
	}

	/**
	 * Run before the outcome of any write is reported. The synchronizations that report
	 * it have the same order, but are registered later.
	 */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void savepoint(Object savepoint) {
		this.sizeAtSavepoint.put(savepoint, this.parts.size());
	}

	@Override
	public void savepointRollback(Object savepoint) {
		// An unknown savepoint was set before the first write
		int kept = Math.min(this.sizeAtSavepoint.getOrDefault(savepoint, 0), this.parts.size());
		this.parts.subList(kept, this.parts.size()).clear();
	}

	@Override
	public void afterCompletion(int status) {
		if (status == STATUS_COMMITTED) {
			synchronized (this.store) {
				synchronized (this.store.messageStore()) {
					this.parts.forEach(InMemoryTransaction::apply);
				}
			}
		}
	}

}
