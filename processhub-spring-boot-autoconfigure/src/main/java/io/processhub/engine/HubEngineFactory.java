/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.Map;

import io.processhub.supervisor.definition.ProcessType;

/**
 * Creates hub engines and supplies their infrastructure ({@link HubEnginePorts}).
 */
@FunctionalInterface
public interface HubEngineFactory {

	/**
	 * Create a hub without starting it.
	 * @param types the process types by name
	 */
	HubEngine create(HubEngineSettings settings, HubEngineStrategies strategies, Map<String, ProcessType> types);

}
