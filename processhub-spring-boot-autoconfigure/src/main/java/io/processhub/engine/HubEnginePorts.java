/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

package io.processhub.engine;

import java.util.concurrent.Executor;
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
import io.processhub.work.UserThreads;

/**
 * The ports of a hub engine: the interfaces through which it accesses the cluster,
 * threads, time and monitoring.
 *
 * @param membership provides the members of the cluster
 * @param directory the directory of the hub
 * @param messaging sends messages to this hub on other members
 * @param broadcast broadcasts registry changes to this hub on all other members
 * @param codec serializes messages, replies and process state
 * @param scheduler provides the clock and timers
 * @param workers runs user code, which may block
 * @param background runs the hub's internal tasks, which do not block
 * @param userThreads creates the threads of background processes ({@code HubRunnable}),
 * and interrupts user code
 * @param random a thread-safe source of random numbers
 * @param load measures the load of this node
 * @param monitor records the activity of the hub on this node
 * @param observations creates the observations of messages and migrations
 * @param propagation propagates the thread context of senders to handlers
 * @param continuations runs the callbacks that user code attaches to replies. They may
 * block too, and still run when handlers have blocked all workers
 * @param store the process store, or {@code null} if there is none
 * @param memory the memory budget that the queues of all hubs on this node share
 */
public record HubEnginePorts(Membership membership, Directory directory, Messaging messaging, Broadcast broadcast,
		PayloadCodec codec, HubScheduler scheduler, Executor workers, Executor background, UserThreads userThreads,
		RandomGenerator random, LoadSource load, HubMonitor monitor, HubObservations observations,
		Propagation propagation, Executor continuations, @Nullable HubEngineStore store, MemoryBudget memory) {

}
