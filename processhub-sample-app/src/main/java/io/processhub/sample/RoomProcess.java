/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.util.ArrayList;
import java.util.List;

import org.springframework.context.annotation.Profile;

import io.processhub.ProcessHubOperations;
import io.processhub.SendOptions;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

/**
 * Sleeps when nobody has asked for a while. A reminder wakes it when a guest has waited
 * too long.
 */
@HubProcess(value = "room", onDemand = "room-*", idle = "${sample.room.idle}", stateVersion = 2)
@Profile("!memory")
class RoomProcess implements Room {

	static final int SEATS = 10;

	private final SampleProperties.Room properties;

	private final ProcessContext context;

	private final ProcessHubOperations hub;

	@ProcessState
	private final List<String> guests = new ArrayList<>();

	RoomProcess(SampleProperties properties, ProcessContext context, ProcessHubOperations hub) {
		this.properties = properties.room();
		this.context = context;
		this.hub = hub;
	}

	@Override
	public List<String> enter(String name) {
		if (!this.guests.contains(name)) {
			if (this.guests.size() == SEATS) {
				throw new RoomFullException(SEATS);
			}
			this.guests.add(name);
		}
		this.context.remind(name, this.properties.patience(), new Leave(name));
		return guests();
	}

	@Override
	public boolean refer(String name, String room) {
		if (!this.guests.remove(name)) {
			return false;
		}
		this.context.cancelReminder(name);
		// Committed with the state, so no crash loses the guest between the rooms
		this.hub.send(room, new Arrive(name), SendOptions.durable());
		return true;
	}

	@OnMessage
	void arrive(Arrive guest) {
		enter(guest.name());
	}

	@OnMessage
	void leave(Leave reminder) {
		this.guests.remove(reminder.name());
	}

	@Override
	@OnMessage(readOnly = true)
	public List<String> guests() {
		return List.copyOf(this.guests);
	}

}
