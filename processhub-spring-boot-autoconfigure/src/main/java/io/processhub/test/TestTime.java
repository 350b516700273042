/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.test;

/**
 * The source of time for the hubs of a test.
 *
 * @since 0.1.0
 */
public enum TestTime {

	/**
	 * Time stands still until the test advances it with {@link ManualTime}.
	 */
	MANUAL,

	/**
	 * The hubs use the system clock.
	 */
	SYSTEM

}
