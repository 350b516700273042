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
	 * The process has just been started. It replaces any other incarnation with the same
	 * id.
	 */
	STARTED,

	/**
	 * A reminder has activated the passivated process, which may have migrated or failed
	 * over since. The process must not run if it was removed while it was passivated. It
	 * replaces another incarnation only if it has not been removed itself.
	 */
	WOKEN,

	/**
	 * The process has migrated or is failing over. It replaces another incarnation only
	 * if it has not been removed itself.
	 */
	CONTINUED

}
