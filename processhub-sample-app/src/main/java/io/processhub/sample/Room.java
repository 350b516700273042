/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.util.List;

/**
 * A waiting room, which is there when somebody comes.
 */
interface Room {

	/**
	 * Let a guest in, or go on waiting.
	 * @param name the name of the guest
	 * @return who is there now
	 * @throws RoomFullException if all seats are taken
	 */
	List<String> enter(String name);

	/**
	 * Send a guest on to another room, to enter it once a seat is free.
	 * @param name the name of the guest
	 * @param room the id of the other room
	 * @return whether the guest was here
	 */
	boolean refer(String name, String room);

	/**
	 * Return who is there.
	 */
	List<String> guests();

	/**
	 * Durable message: a guest comes from another room.
	 *
	 * @param name the name of the guest
	 */
	record Arrive(String name) {
	}

	/**
	 * Reminder: a guest has waited too long.
	 *
	 * @param name the name of the guest
	 */
	record Leave(String name) {
	}

}
