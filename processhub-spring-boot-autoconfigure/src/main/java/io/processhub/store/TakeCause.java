/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.store;

/**
 * The reason why a process is about to run on a node.
 *
 * @since 0.1.0
 */
public enum TakeCause {

	/**
	 * The process has just been started. In the store, it replaces any other process
	 * (another incarnation) with the same id.
	 */
	STARTED,

	/**
	 * A reminder has activated the passivated process, which may have migrated or failed
	 * over since. The process must not run if it was removed while it was passivated. If
	 * the store has another incarnation with the same id, the process replaces it unless
	 * the process itself has been removed.
	 */
	WOKEN,

	/**
	 * The process has migrated or is failing over. If the store has another incarnation
	 * with the same id, the process replaces it unless the process itself has been
	 * removed.
	 */
	CONTINUED

}
