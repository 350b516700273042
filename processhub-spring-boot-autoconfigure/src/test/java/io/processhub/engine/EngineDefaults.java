/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.processhub.supervisor.SupervisorSettings;

/**
 * The settings of a hub when nothing is configured.
 */
public final class EngineDefaults {

	/**
	 * The call timeout of the engine's tests. It is shorter than the default, so that a
	 * call that stalls for some seconds fails a test, and a test of a timeout ends soon.
	 */
	private static final Duration SHORT_CALL_TIMEOUT = Duration.ofSeconds(5);

	private EngineDefaults() {
	}

	/**
	 * Return the settings of a hub with a short call timeout.
	 * @param hubId the hub id
	 * @return settings without processes
	 */
	public static HubEngineSettings settings(String hubId) {
		return settings(hubId, SHORT_CALL_TIMEOUT);
	}

	/**
	 * Return the settings of a hub.
	 * @param hubId the hub id
	 * @param callTimeout the timeout of calls that set none
	 * @return settings without processes
	 */
	public static HubEngineSettings settings(String hubId, Duration callTimeout) {
		return new HubEngineSettings(hubId, null, Duration.ofSeconds(10), Duration.ofSeconds(15), callTimeout,
				Duration.ofSeconds(15), Duration.ofSeconds(60), 2048, SupervisorSettings.defaults(), List.of(),
				Map.of(), HubEngineDurability.DEFAULT, HubEnginePlacement.DEFAULTS);
	}

}
