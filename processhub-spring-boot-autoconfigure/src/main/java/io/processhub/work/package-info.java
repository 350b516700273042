/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * The threads that run user code.
 * <ul>
 * <li>No lock is held while user code runs, and no user code runs on a thread of
 * Hazelcast.</li>
 * <li>Workers that wait for a hub are replaced ({@code WorkerPool}). If something else
 * blocks them all, the hub's own work continues, up to the start of instances.</li>
 * <li>If one process type blocks all workers, other types get additional threads
 * ({@code ReserveThreads}).</li>
 * <li>Whatever can queue up has a limit.</li>
 * <li>A caller, and one idle worker, yield a few times before they sleep, as long as what
 * they wait for tends to come in that time and no other thread keeps the processor
 * ({@code Lookout}).</li>
 * <li>The thread that reads from a connection runs no handler, however quick it has been:
 * one that blocks once would hold up all messages and answers, the one that it waits for
 * among them.</li>
 * </ul>
 */
@NullMarked
package io.processhub.work;

import org.jspecify.annotations.NullMarked;
