/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.dashboard;

/**
 * The connection to a dashboard page that is open in a browser and receives server-sent
 * events. No method blocks.
 */
interface Viewer {

	/**
	 * The number of events that may be queued before a slow viewer is disconnected.
	 */
	int MAX_QUEUED_EVENTS = 32;

	String hub();

	boolean isClosed();

	/**
	 * Send an event.
	 * @param message the event in UTF-8; the array may be shared between viewers
	 */
	void send(byte[] message);

	void end();

}
