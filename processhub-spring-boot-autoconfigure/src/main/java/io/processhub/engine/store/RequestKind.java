/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine.store;

/**
 * The kinds of requests to the store, ordered by how much their success proves. A
 * database that has become read-only, or whose disk is full, still answers queries.
 */
public enum RequestKind {

	/**
	 * A request that only reads.
	 */
	READ,

	/**
	 * A request that writes only if it finds something to change.
	 */
	CONDITIONAL_WRITE,

	/**
	 * A request that always writes.
	 */
	WRITE

}
