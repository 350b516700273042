/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.strategy;

import org.springframework.util.Assert;

/**
 * The load of a node at one moment.
 *
 * @param cpu the fraction of the machine's processors that the node used, from 0 to 1
 * @param heap the fraction of the node's heap that was in use, from 0 to 1
 * @param queue the number of messages queued in the mailboxes of the hub's processes
 * @param processes the number of the hub's processes that ran on the node
 * @since 0.1.0
 */
public record LoadSample(double cpu, double heap, int queue, int processes) {

	public LoadSample {
		Assert.isTrue(cpu >= 0 && cpu <= 1, "'cpu' must be within 0 and 1");
		Assert.isTrue(heap >= 0 && heap <= 1, "'heap' must be within 0 and 1");
		Assert.isTrue(queue >= 0 && processes >= 0, "Numbers must not be negative");
	}

}
