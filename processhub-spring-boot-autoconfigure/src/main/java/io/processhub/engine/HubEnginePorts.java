/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;

import org.jspecify.annotations.Nullable;

import io.processhub.cluster.Broadcast;
import io.processhub.cluster.Directory;
import io.processhub.cluster.LoadSource;
import io.processhub.cluster.Membership;
import io.processhub.cluster.Messaging;
import io.processhub.cluster.PayloadCodec;
import io.processhub.memory.MemoryBudget;
import io.processhub.observation.HubMonitor;
import io.processhub.observation.HubObservations;
import io.processhub.propagation.Propagation;
import io.processhub.time.HubScheduler;

/**
 * The ports through which a hub engine uses the cluster, threads, time and monitoring.
 *
 * @param membership the members of the cluster
 * @param directory the directory of the hub
 * @param messaging messages to the hub on other members
 * @param broadcast registry changes for the hub on all other members
 * @param codec serializes messages, answers and states of processes
 * @param scheduler the source of time
 * @param workers runs user code, which may block
 * @param background runs the hub's own work, which does not block
 * @param loopThreads creates the threads of processes that are loops
 * @param random the source of random numbers, thread-safe
 * @param load measures the load of this node
 * @param monitor records what the hub does here
 * @param observations creates the observations of messages and moves
 * @param propagation carries the context of senders to handlers
 * @param continuations runs user code that continues with an answer. It may block, too,
 * and does not wait for handlers that block all workers
 * @param store the store of processes, or {@code null} if there is none
 * @param memory the budget that the queues of all hubs of this node share
 * @since 0.1.0
 */
public record HubEnginePorts(Membership membership, Directory directory, Messaging messaging, Broadcast broadcast,
		PayloadCodec codec, HubScheduler scheduler, Executor workers, Executor background, ThreadFactory loopThreads,
		RandomGenerator random, LoadSource load, HubMonitor monitor, HubObservations observations,
		Propagation propagation, Executor continuations, @Nullable HubEngineStore store, MemoryBudget memory) {

}
