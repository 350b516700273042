/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Routes messages to their processes on any node, and replies back to their callers.
 * <p>
 * A call takes these steps:
 * <ol>
 * <li>{@code routing.Router} looks up the instance in the registry. If the process has
 * replicas, {@code placement.Replicas} chooses one of them.</li>
 * <li>While the process is moving or failing over, the call waits in
 * {@code routing.MessageBuffer}, behind earlier messages.</li>
 * <li>After a move between two other nodes, {@code routing.RouteFlushes} sends a
 * <em>flush</em> marker behind the earlier messages, through the old node. The call waits
 * until the marker has arrived, for at most three seconds.</li>
 * <li>If the instance is local, {@code ProcessSupervisor} delivers the call. Otherwise
 * the call is sent to the node of the instance.</li>
 * <li>On that node, {@code MessageDispatcher} passes the call to {@code routing.Router},
 * which forwards it if the process has moved.</li>
 * <li>{@code routing.CallTable} completes the call with its reply or a timeout. The reply
 * is deserialized by the thread that waits for it, or by a worker if no thread waits, so
 * that a large reply does not delay other replies.</li>
 * <li>If the node that holds the call leaves the cluster, {@code routing.Router} on the
 * caller's node redelivers the call.</li>
 * </ol>
 */
@NullMarked
package io.processhub.engine.routing;

import org.jspecify.annotations.NullMarked;
