/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import reactor.core.publisher.Flux;

/**
 * A process whose state is a list, which it exposes in every possible way.
 */
interface Shelf {

	/**
	 * Add an item, and return the list itself.
	 */
	CompletableFuture<List<Object>> add(Object item);

	/**
	 * Add an item without returning the list.
	 */
	CompletableFuture<Void> put(Object item);

	/**
	 * Add an item, and throw an exception that refers to the list itself.
	 */
	CompletableFuture<Void> addAndFail(Object item);

	/**
	 * Pass the list itself to another shelf in a call, and add an item afterwards.
	 */
	CompletableFuture<Void> callAndAdd(String other, Object item);

	/**
	 * Add an item that no codec accepts, or remove it again.
	 */
	CompletableFuture<Void> spoil(boolean spoilt);

	/**
	 * Add an item every second.
	 */
	CompletableFuture<Void> fill();

	CompletableFuture<Integer> size();

	/**
	 * Emit the list itself after each change.
	 */
	Flux<List<Object>> changes();

	/**
	 * An exception that refers to the state.
	 */
	final class FullException extends RuntimeException {

		private static final long serialVersionUID = 1L;

		final ArrayList<Object> items;

		FullException(ArrayList<Object> items) {
			this.items = items;
		}

	}

}
