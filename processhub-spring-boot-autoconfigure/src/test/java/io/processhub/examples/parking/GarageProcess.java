/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.parking;

import java.util.HashSet;
import java.util.Set;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;
import io.processhub.process.ProcessContext;

/**
 * Tracks the cars in one garage.
 */
@HubProcess("garage")
class GarageProcess implements Garage {

	@ProcessState
	private final Set<String> plates = new HashSet<>();

	private final ProcessContext context;

	GarageProcess(ProcessContext context) {
		this.context = context;
	}

	@Override
	public int enter(String plate) {
		int capacity = this.context.argument(Integer.class);
		if (this.plates.size() >= capacity) {
			throw new IllegalStateException(this.context.id() + " is full");
		}
		this.plates.add(plate);
		return capacity - this.plates.size();
	}

	@Override
	public void leave(String plate) {
		this.plates.remove(plate);
	}

}
