/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

/**
 * The methods through which a garage is called.
 */
interface Garage {

	int enter(String plate);

	void leave(String plate);

}
