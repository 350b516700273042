/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Starts and stops processes, and adds their replicas.
 * <p>
 * A start takes these steps:
 * <ol>
 * <li>{@code lifecycle.ProcessCommands} validates the request and assigns it a token (a
 * request id), which makes retries idempotent.</li>
 * <li>{@code lifecycle.Starter} sends each node the processes that are placed on it.</li>
 * <li>On that node, {@code lifecycle.LocalStart} claims the ids in the directory before
 * anything runs.</li>
 * <li>{@code lifecycle.Activator} runs the instances, and {@code records.Synchronizer}
 * notifies the other nodes.</li>
 * <li>{@code lifecycle.InstanceRemoval} removes the records of processes that failed to
 * start.</li>
 * <li>{@code lifecycle.Replicator} adds the remaining replicas.</li>
 * <li>If a node dies during the start, {@code lifecycle.Starter} retries that node's
 * processes elsewhere with the same token.</li>
 * </ol>
 * <p>
 * A stop removes the directory record first, and then stops the instance
 * ({@code lifecycle.Stopper}).
 */
@NullMarked
package io.processhub.engine.lifecycle;

import org.jspecify.annotations.NullMarked;
