/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * What decides on this node where processes run, besides the strategies.
 *
 * @param zone the zone of this node, or {@code null} for what the cluster says
 * @param labels the labels of this node, by name
 * @param maxMoveDelay how long a process may put off a move, or {@code null} for as long
 * as it wants
 * @since 0.1.0
 */
public record HubEnginePlacement(@Nullable String zone, Map<String, String> labels, @Nullable Duration maxMoveDelay) {

	/**
	 * What holds if nothing is configured.
	 */
	public static final HubEnginePlacement DEFAULTS = new HubEnginePlacement(null, Map.of(), null);

	public HubEnginePlacement {
		labels = Map.copyOf(labels);
	}

}
