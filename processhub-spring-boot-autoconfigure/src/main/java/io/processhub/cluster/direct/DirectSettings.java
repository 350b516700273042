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
 * What it takes to send messages over connections of our own.
 *
 * @param links makes connections
 * @param port the port to listen on, or 0 for one that follows from the port of the
 * cluster
 * @param scheduler the source of the time
 * @param control what handles coordination messages, which may block for a short while
 * @param random tells hubs from each other that run on a member one after the other
 * @param memory the budget for the messages that wait to be sent
 * @since 0.1.0
 */
public record DirectSettings(Links links, int port, HubScheduler scheduler, Executor control, RandomGenerator random,
		MemoryBudget memory) {

}
