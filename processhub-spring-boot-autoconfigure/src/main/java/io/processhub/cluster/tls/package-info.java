/*
 * Copyright 2026 the ProcessHub authors
 * SPDX-License-Identifier: Apache-2.0
 */

/**
 * Mutual TLS between nodes. This package uses the JDK's TLS support and works with any
 * transport.
 * <p>
 * The credentials come from an SSL bundle, or are generated at startup and published in
 * the node table. A published certificate is checked after the handshake, because its
 * lookup may have to wait for the database. Each transport must therefore hold back
 * application data in both directions until {@code NodeTls.authenticate} has accepted the
 * peer.
 * <p>
 * {@code NodeTls} creates an {@code SSLEngine} for each connection. Netty provides a
 * handler for such an engine. Open-source Hazelcast does not, so {@code TlsNodeContext}
 * inserts {@code TlsInbound} and {@code TlsOutbound} between the socket and Hazelcast's
 * own handlers. That relies on Hazelcast internals: {@code NodeContext},
 * {@code NodeExtension}, and the pipelines of a {@code Channel}.
 * <p>
 * A Hazelcast version that ignored these handlers would communicate in plain text. A
 * member therefore accepts no connection unless Hazelcast has requested the handlers, and
 * it performs a TLS handshake with its own port before it joins. {@code TlsMemberTests}
 * simulates such versions.
 * <p>
 * Nodes do not resume TLS sessions. A connection that has not completed its handshake
 * after ten seconds is closed. The port for direct messages uses TLS in every mode except
 * {@code off}, so messages to a node without TLS are sent through the cluster port. All
 * messages are sent that way if {@code io.netty:netty-handler} is excluded from the
 * starter.
 */
@NullMarked
package io.processhub.cluster.tls;

import org.jspecify.annotations.NullMarked;
