/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.observation;

/**
 * Creates a {@link HubMonitor} for each hub of an application.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface HubMonitorFactory {

	/**
	 * Create the monitor for a hub. Called before the hub starts.
	 * @param hubId the hub id
	 * @return the monitor
	 */
	HubMonitor create(String hubId);

}
