/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.cluster.direct;

import java.util.concurrent.Executor;
import java.util.random.RandomGenerator;

import io.processhub.memory.MemoryBudget;
import io.processhub.time.HubScheduler;

/**
 * The settings and collaborators for messaging over direct connections.
 *
 * @param links the factory for connections
 * @param port the port to listen on, or 0 to derive it from the cluster port
 * @param scheduler the clock and scheduler
 * @param control the executor for coordination messages, whose handlers may block briefly
 * @param random the source of incarnation ids, which distinguish hubs that run on the
 * same member one after the other
 * @param memory the budget for the messages that wait to be sent
 */
public record DirectSettings(Links links, int port, HubScheduler scheduler, Executor control, RandomGenerator random,
		MemoryBudget memory) {

}
