/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

/**
 * The methods through which a ticket is called.
 */
interface Ticket {

	int pay(int cents);

	void discard();

}
