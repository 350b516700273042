/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.time.Duration;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * The settings of this node that affect process placement, in addition to the strategies.
 *
 * @param zone the zone of this node, or {@code null} to use the zone that the cluster
 * library reports
 * @param labels the labels of this node, by name
 * @param maxMoveDelay how long a process may postpone its migration, or {@code null} for
 * no limit
 */
public record HubEnginePlacement(@Nullable String zone, Map<String, String> labels, @Nullable Duration maxMoveDelay) {

	/**
	 * The default settings.
	 */
	public static final HubEnginePlacement DEFAULTS = new HubEnginePlacement(null, Map.of(), null);

	public HubEnginePlacement {
		labels = Map.copyOf(labels);
	}

}
