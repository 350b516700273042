/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Routes messages to their processes on any node, and answers to their callers.
 * <p>
 * The way of a call:
 * <ol>
 * <li>{@code routing.Router} looks up the instance in the registry; with replicas,
 * {@code placement.Replicas} chooses it.</li>
 * <li>While the process moves or is taken over, the call waits in
 * {@code routing.WaitingRoom}, behind earlier messages.</li>
 * <li>After a move between two other nodes, {@code routing.MessageSequence} sends a
 * <em>flush</em> behind the earlier messages, through the old node. The call waits until
 * it arrives, for at most three seconds.</li>
 * <li>{@code ProcessSupervisor} delivers it to an instance here; otherwise it is sent to
 * the other node.</li>
 * <li>There, {@code MessageDispatcher} gives it to {@code routing.Router}, which forwards
 * it if the process has moved.</li>
 * <li>{@code routing.CallTable} ends the call with its answer or timeout. The thread that
 * waits for the answer deserializes it, or a worker if none waits, so that a large one
 * holds up no other.</li>
 * <li>If the node that has the call leaves, {@code routing.Router} sends it again.</li>
 * </ol>
 */
@NullMarked
package io.processhub.engine.routing;

import org.jspecify.annotations.NullMarked;
