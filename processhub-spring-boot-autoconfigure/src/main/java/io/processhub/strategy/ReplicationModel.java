/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

/**
 * Defines which instances of a replicated process are active.
 *
 * @since 0.1.0
 */
public enum ReplicationModel {

	/**
	 * All instances handle calls. A call goes to the instance on the caller's node, if
	 * there is one.
	 */
	ACTIVE_ACTIVE,

	/**
	 * One instance is active and the others stand by. If the active instance is lost, a
	 * passive one replaces it.
	 */
	ACTIVE_PASSIVE

}
