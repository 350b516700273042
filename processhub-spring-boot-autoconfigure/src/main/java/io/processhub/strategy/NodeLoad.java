/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

import org.springframework.util.Assert;

/**
 * The load of a node, as input for placement decisions.
 *
 * @param capacity the capacity of the node relative to an idle one: greater than 0, and
 * at most 1
 * @param processes the number of the hub's processes on the node
 * @since 0.1.0
 */
public record NodeLoad(double capacity, int processes) {

	public NodeLoad {
		Assert.isTrue(capacity > 0 && capacity <= 1, "'capacity' must be more than 0, and 1 at most");
		Assert.isTrue(processes >= 0, "'processes' must not be negative");
	}

}
