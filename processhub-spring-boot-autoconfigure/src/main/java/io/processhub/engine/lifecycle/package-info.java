/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Starts and stops processes, and adds their replicas.
 * <p>
 * The steps of a start:
 * <ol>
 * <li>{@code lifecycle.ProcessCommands} checks the request and gives it a token.</li>
 * <li>{@code lifecycle.Starter} sends each node the processes that belong there.</li>
 * <li>There, {@code lifecycle.LocalStart} claims the ids in the directory before anything
 * runs.</li>
 * <li>{@code lifecycle.Activator} runs the instances, and {@code records.Synchronizer}
 * tells the other nodes.</li>
 * <li>{@code lifecycle.Stopper} removes the records of those that did not come up.</li>
 * <li>{@code lifecycle.Replicator} adds the further replicas.</li>
 * <li>If a node dies meanwhile, {@code lifecycle.Starter} repeats its part elsewhere,
 * with the same token.</li>
 * </ol>
 * <p>
 * A stop removes the record first, then the instance ({@code lifecycle.Stopper}).
 */
@NullMarked
package io.processhub.engine.lifecycle;

import org.jspecify.annotations.NullMarked;
