/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

/**
 * The hardware of the garages.
 */
interface Devices {

	void powerOn(String id);

	void powerOff(String id);

	void ping(String id);

	void measure(String id);

	void open(String id);

	void close(String id);

	String awaitPlate(String id) throws InterruptedException;

}
