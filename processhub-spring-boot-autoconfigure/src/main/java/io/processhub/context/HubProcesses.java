/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.context;

import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;

import io.processhub.ProcessSpec;
import io.processhub.supervisor.definition.ProcessType;

/**
 * The result of scanning the process beans for one hub.
 *
 * @param types the process types by name
 * @param arguments the argument class by type name, which is {@code Object} if any
 * argument is accepted
 * @param states the state type by type name, for the process types whose state type is
 * known
 * @param processes the processes to start with the hub
 */
public record HubProcesses(Map<String, ProcessType> types, Map<String, Class<?>> arguments, Map<String, Type> states,
		List<ProcessSpec> processes) {

	/**
	 * The result for a hub without process beans.
	 */
	public static final HubProcesses NONE = new HubProcesses(Map.of(), Map.of(), Map.of(), List.of());

	public HubProcesses {
		types = Map.copyOf(types);
		arguments = Map.copyOf(arguments);
		states = Map.copyOf(states);
		processes = List.copyOf(processes);
	}

}
