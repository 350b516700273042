/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.state;

/**
 * Whether the instance that took a snapshot had work, which means a timer or a
 * subscriber. A failover reads this status to decide, without loading the state, whether
 * the process has to stay active.
 */
public enum WorkStatus {

	/**
	 * The snapshot does not say, for example because an earlier release has written it.
	 */
	UNKNOWN,

	/**
	 * The instance had started, and had no work.
	 */
	NONE,

	/**
	 * The instance had work.
	 */
	PRESENT

}
