/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Compares the processes that should run with those that do, and takes over the processes
 * of lost nodes (failover).
 * <p>
 * A takeover has the following steps:
 * <ol>
 * <li>On each surviving node, {@code view.Nodes} detects the loss, which triggers
 * {@code reconcile.Reconciler}.</li>
 * <li>{@code reconcile.Takeover} selects the processes that now belong on this node
 * ({@code placement.Replicas}).</li>
 * <li>{@code reconcile.Takeover} assigns them to this node in the directory, which lets
 * only one node succeed.</li>
 * <li>{@code lifecycle.Activator} starts them. If this node cannot read the state of a
 * process, {@code lifecycle.ProcessRedirector} tries another node.</li>
 * <li>{@code reconcile.Sweep} finds any processes that were missed, on the node that is
 * responsible for their slot.</li>
 * <li><em>Fencing</em>: {@code reconcile.InstanceReview} stops an instance if its process
 * has a newer epoch on another node or has no record.</li>
 * </ol>
 */
@NullMarked
package io.processhub.engine.reconcile;

import org.jspecify.annotations.NullMarked;
