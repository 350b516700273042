/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.metrics;

import java.util.function.Function;

import io.micrometer.common.docs.KeyName;
import io.micrometer.core.instrument.Meter;
import org.jspecify.annotations.Nullable;

import io.processhub.observation.HubFigures.TaskFigures;

/**
 * The gauges of each task. They are not constants of {@link HubMeter}, because a new
 * constant would break an exhaustive {@code switch} in an application.
 */
enum TaskMeter implements DescribedMeter {

	RUNNING("processhub.task.running", null, "Attempts of a task that are running on this node", TaskFigures::running),

	HUNG("processhub.task.hung", null,
			"Attempts on this node that have run for more than a minute and for longer than the timeouts of their task, or have been abandoned",
			TaskFigures::hung),

	WAITING("processhub.task.waiting", null,
			"Tasks that are due or running, up to 20,000. Only the oldest node with the task counts them, and the others report 0",
			TaskFigures::waiting),

	OLDEST("processhub.task.oldest", "seconds", "How long the oldest of the counted waiting tasks has been due",
			(task) -> task.longestWait().toMillis() / 1e3);

	private final String meterName;

	private final @Nullable String unit;

	private final String text;

	private final Function<TaskFigures, Number> reading;

	TaskMeter(String meterName, @Nullable String unit, String text, Function<TaskFigures, Number> reading) {
		this.meterName = meterName;
		this.unit = unit;
		this.text = text;
		this.reading = reading;
	}

	static void registerAll(RegisteredMeters meters, TaskFigures task) {
		for (TaskMeter meter : values()) {
			meters.gauge(meter, () -> meter.reading.apply(task), task.name());
		}
	}

	@Override
	public String getName() {
		return this.meterName;
	}

	@Override
	public Meter.Type getType() {
		return Meter.Type.GAUGE;
	}

	@Override
	public @Nullable String getBaseUnit() {
		return this.unit;
	}

	@Override
	public KeyName[] getKeyNames() {
		return new KeyName[] { HubTag.HUB, () -> "task" };
	}

	@Override
	public String description() {
		return this.text;
	}

}
