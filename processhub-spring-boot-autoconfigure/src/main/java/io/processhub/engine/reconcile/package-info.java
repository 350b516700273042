/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Compares the processes that should run with those that do, and takes over from lost
 * nodes.
 * <p>
 * The steps of a takeover:
 * <ol>
 * <li>On each survivor, {@code view.Nodes} notices the loss, which wakes
 * {@code reconcile.Reconciler}.</li>
 * <li>{@code reconcile.Takeover} picks the processes that now belong here
 * ({@code placement.Replicas}).</li>
 * <li>It assigns them to this node in the directory, where only one node succeeds.</li>
 * <li>{@code lifecycle.Activator} runs them. If a state cannot be read here,
 * {@code lifecycle.ProcessRedirector} tries another node.</li>
 * <li>What was missed is found by {@code reconcile.Sweep} on the node that looks after
 * the slot.</li>
 * <li><em>Fencing</em>: {@code reconcile.InstanceReview} stops an instance that has a
 * newer epoch elsewhere, or no record.</li>
 * </ol>
 */
@NullMarked
package io.processhub.engine.reconcile;

import org.jspecify.annotations.NullMarked;
