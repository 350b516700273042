/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.sample;

import java.time.Instant;

import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.context.annotation.Profile;
import org.springframework.util.Assert;

import io.processhub.ProcessRole;
import io.processhub.StopReason;
import io.processhub.annotation.HubProcess;
import io.processhub.annotation.OnMessage;
import io.processhub.process.HandoverAware;
import io.processhub.process.ProcessContext;
import io.processhub.process.ProcessLifecycle;
import io.processhub.process.RoleAware;

/**
 * The twin of a device: takes its readings, counts, and guesses its battery. It is in the
 * database before it answers.
 */
@HubProcess(DeviceTwin.TYPE)
@Profile("!memory")
class DeviceTwin implements ProcessLifecycle, RoleAware, HandoverAware<DeviceState> {

	static final String TYPE = "device";

	private static final Log logger = LogFactory.getLog(DeviceTwin.class);

	private static final double ABSOLUTE_ZERO = -273.15;

	private static final double PRECISION = 10_000;

	private final SampleProperties.Device properties;

	private final LiveProcesses live;

	private @Nullable Reading lastReading;

	private long readings;

	private long counter;

	private double battery = 100;

	private @Nullable Instant lastCounted;

	DeviceTwin(SampleProperties properties, LiveProcesses live) {
		this.properties = properties.device();
		this.live = live;
	}

	@Override
	public void started(ProcessContext context) {
		reach();
		context.scheduleAtFixedRate(this.properties.tick(), this.properties.tick(), new Drain(this.properties.drain()));
		this.live.add(this, context);
	}

	@Override
	public void roleChanged(ProcessRole role) {
		this.live.told(this, role);
	}

	@Override
	public void stopping(StopReason reason) {
		this.live.remove(this);
	}

	@OnMessage
	DeviceState reading(Reading reading) {
		Assert.isTrue(reading.temperature() >= ABSOLUTE_ZERO,
				() -> "A temperature of %s is below absolute zero".formatted(reading.temperature()));
		Assert.isTrue(reading.humidity() >= 0 && reading.humidity() <= 100,
				() -> "A humidity of %s is not within 0 and 100".formatted(reading.humidity()));
		this.lastReading = reading;
		this.readings++;
		logger.debug("Took " + reading);
		return state();
	}

	@OnMessage
	long increment(Increment increment) {
		this.counter += increment.amount();
		this.lastCounted = DeviceState.later(this.lastCounted, increment.time());
		return this.counter;
	}

	@OnMessage(readOnly = true)
	DeviceState state(GetState query) {
		return state();
	}

	/**
	 * This changes the state, but a guess is not worth a save every few seconds: the next
	 * reading or increment saves it, too.
	 */
	@OnMessage(readOnly = true)
	void drain(Drain drain) {
		// Rounded, or the fractions that a double cannot hold would add up
		this.battery = Math.max(0, Math.round((this.battery - drain.percent()) * PRECISION) / PRECISION);
	}

	@Override
	public DeviceState handoverState() {
		reach();
		return state();
	}

	@Override
	public void restoreState(DeviceState state) {
		this.lastReading = state.lastReading();
		this.readings = state.readings();
		this.counter = state.counter();
		this.battery = state.battery();
		this.lastCounted = state.lastCounted();
	}

	private void reach() {
		try {
			Thread.sleep(this.properties.latency().toMillis());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("The device was not reached", ex);
		}
	}

	final DeviceState state() {
		return new DeviceState(this.lastReading, this.readings, this.counter, this.battery, this.lastCounted);
	}

}
