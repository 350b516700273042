/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.testguide;

interface Reservation {

	void add(int seats);

	int seats();

}
