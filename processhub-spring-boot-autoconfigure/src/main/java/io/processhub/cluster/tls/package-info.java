/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Mutual TLS between nodes, with the JDK alone and for any transport.
 * <p>
 * {@code NodeTls} makes an {@code SSLEngine} for each connection. Netty has a handler for
 * it. Open-source Hazelcast has none, so {@code TlsNodeContext} puts {@code TlsInbound}
 * and {@code TlsOutbound} between the socket and Hazelcast's own handlers. That uses
 * internals: {@code NodeContext}, {@code NodeExtension}, and the pipelines of a
 * {@code Channel}.
 * <p>
 * A version that ignored the handlers would talk in plain text. So a member takes no
 * connection unless Hazelcast has asked for them, and shakes hands with its own port
 * before it joins. {@code TlsMemberTests} plants such versions.
 * <p>
 * Nodes resume no sessions. A connection that has not finished its handshake after ten
 * seconds is closed. The port for messages has TLS in every mode, so messages to a node
 * without a bundle go through the port of the cluster. So do all messages if
 * {@code io.netty:netty-handler} is excluded from the starter.
 */
@NullMarked
package io.processhub.cluster.tls;

import org.jspecify.annotations.NullMarked;
