/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.database;

import java.util.List;
import java.util.function.Consumer;

/**
 * Sends batches of entries to the store without blocking the caller.
 *
 * @param <E> the type of the entries
 * @param <T> the type of the results
 */
@FunctionalInterface
public interface BatchSender<E, T> {

	/**
	 * Send a batch.
	 * @param outcomes receives each entry in exactly one part, on a thread of the store
	 */
	void send(List<E> entries, StoreAccess.EntryRequest<E, T> operation, Consumer<BatchPart<E, T>> outcomes);

}
