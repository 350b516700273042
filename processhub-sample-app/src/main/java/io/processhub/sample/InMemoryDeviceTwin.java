/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import org.springframework.context.annotation.Profile;

import io.processhub.annotation.Durability;
import io.processhub.annotation.HubProcess;
import io.processhub.process.ConflictAware;

/**
 * The twin of a device where there is no database. After a split, what both sides have
 * counted is added up. The twin has no backups, which a merge would count twice. Its
 * handlers validate a message before they change anything, so they need no rollback, for
 * which the hub would read the state from the device before each message.
 */
@HubProcess(value = DeviceTwin.TYPE, durable = Durability.NONE, atomic = false)
@Profile("memory")
class InMemoryDeviceTwin extends DeviceTwin implements ConflictAware<DeviceState> {

	InMemoryDeviceTwin(SampleProperties properties, LiveProcesses live) {
		super(properties, live);
	}

	@Override
	public void mergeState(DeviceState other) {
		restoreState(state().plus(other));
	}

}
