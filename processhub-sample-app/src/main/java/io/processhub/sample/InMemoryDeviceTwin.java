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
 * counted is added up.
 */
@HubProcess(value = DeviceTwin.TYPE, durable = Durability.NONE)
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
