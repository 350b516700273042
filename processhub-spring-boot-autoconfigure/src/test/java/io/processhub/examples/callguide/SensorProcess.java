/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.examples.callguide;

import java.util.ArrayList;
import java.util.List;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;

import io.processhub.annotation.HubProcess;
import io.processhub.annotation.ProcessState;

@HubProcess(value = "sensor", onDemand = "sensor-*")
class SensorProcess implements Sensor {

	@ProcessState
	private final List<Integer> readings = new ArrayList<>();

	private final Sinks.Many<Integer> live = Sinks.many().multicast().directBestEffort();

	@Override
	public void measure(int degrees) {
		this.readings.add(degrees);
		this.live.tryEmitNext(degrees);
	}

	@Override
	public Flux<Integer> temperature() {
		return this.live.asFlux();
	}

	@Override
	public Flux<Integer> history() {
		return Flux.fromIterable(List.copyOf(this.readings));
	}

}
