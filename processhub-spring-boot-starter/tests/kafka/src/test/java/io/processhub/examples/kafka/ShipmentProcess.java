/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.kafka;

import java.util.ArrayList;
import java.util.List;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "shipment", onDemand = "shipment-*")
class ShipmentProcess implements Shipment {

	@ProcessState
	private final List<String> route = new ArrayList<>();

	@Override
	public void scanned(String location) {
		this.route.add(location);
	}

	@Override
	public List<String> route() {
		return List.copyOf(this.route);
	}

}
