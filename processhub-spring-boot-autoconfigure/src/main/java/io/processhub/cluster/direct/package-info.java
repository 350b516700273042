/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Messaging over direct TCP connections between nodes, with the cluster library as a
 * fallback.
 * <p>
 * {@code DirectMessaging} chooses the transport for each message: a direct connection, or
 * the <em>fallback</em>, which sends it as a task of a Hazelcast executor
 * ({@code ExecutorMessaging}).
 * <ul>
 * <li>A node requests the port and a secret of the other node through Hazelcast, and
 * proves on the connection that it knows the secret ({@code ClientHandshake},
 * {@code ServerHandshake}). One connection carries both directions, so it is enough if
 * one of the two nodes can reach the other.</li>
 * <li>Once a connection has been established, messages get sequence numbers and are kept
 * until the other node acknowledges them. If the connection breaks, they are
 * retransmitted on the next connection, or through the fallback after 200 ms. The
 * receiver restores their order and drops duplicates ({@code Peer},
 * {@code InboundSequencer}).</li>
 * <li>A connection is closed if nothing arrives on it for 1 to 3 seconds while messages
 * are unacknowledged, or if it is idle while the other node uses the fallback. Messages
 * that the fallback loses are retransmitted ({@code StallDetector}).</li>
 * <li>Messages that were sent without a sequence number must not be overtaken, so the
 * first numbered messages are held until the earlier ones have been delivered
 * ({@code OutboundWindow.hold}). Whenever the fallback makes no progress for 200 ms, for
 * example because it has lost a batch, the held messages are sent through the fallback as
 * well, so that heartbeats and other keys are not blocked.</li>
 * <li>While at most two messages are unacknowledged, the sending thread writes a short
 * message to the socket itself. Otherwise, and always with TLS, Netty's event loop writes
 * the queued messages as one batch ({@code LinkWriter}). This requires the JDK's NIO
 * transport. With Netty's native transport, a sending thread could write to a file
 * descriptor that was just closed and reused for another file.</li>
 * </ul>
 * <p>
 * {@code DirectMessagingTests} breaks connections at random, and the simulation runs the
 * whole engine over them.
 */
@NullMarked
package io.processhub.cluster.direct;

import org.jspecify.annotations.NullMarked;
