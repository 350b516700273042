/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.simulation;

/**
 * The parts of a simulation that draw random numbers. Each has its own
 * {@link RandomStream}, so that an additional message does not change which fault comes
 * next, or which database request fails.
 */
enum Concern {

	/** The order of simultaneous events, and the delays of threads. */
	SCHEDULING,

	/** The latency, loss and duplication of messages. */
	NETWORK,

	/** The timing of faults, of their detection and of merges. */
	MEMBERSHIP,

	/** The migration of directory slots. */
	MIGRATION,

	/** The clocks of the nodes, and the seeds of their engines. */
	NODES,

	/** The failures and outages of the process store. */
	STORE,

	/** The requests of the simulated application. */
	WORKLOAD,

	/** The behavior of message handlers. */
	HANDLERS,

	/** The occasions on which a planted bug takes effect. */
	PLANTED_BUG

}
