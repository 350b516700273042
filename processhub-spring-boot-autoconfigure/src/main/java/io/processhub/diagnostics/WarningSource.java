/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.diagnostics;

import java.util.List;

/**
 * Reports faults of the cluster that need the attention of an operator. The warnings
 * appear in the health details, the load report and the dashboard, and do not affect the
 * health status.
 *
 * @see ClusterWarning
 */
@FunctionalInterface
public interface WarningSource {

	/**
	 * Return the current warnings of this node, without blocking.
	 * @return one text for each fault, which names the fault and its remedy
	 */
	List<String> warnings();

}
