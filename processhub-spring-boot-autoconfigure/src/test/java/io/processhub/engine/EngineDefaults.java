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

	private EngineDefaults() {
	}

	/**
	 * Return the settings of a hub.
	 * @param hubId the hub id
	 * @return settings without processes
	 */
	public static HubEngineSettings settings(String hubId) {
		return new HubEngineSettings(hubId, null, Duration.ofSeconds(10), Duration.ofSeconds(15), Duration.ofSeconds(5),
				Duration.ofSeconds(15), Duration.ofSeconds(60), 2048, SupervisorSettings.defaults(), List.of(),
				Map.of(), HubEngineDurability.DEFAULT, HubEnginePlacement.DEFAULTS);
	}

}
